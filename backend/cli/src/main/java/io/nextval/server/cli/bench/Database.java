package io.nextval.server.cli.bench;

import io.nextval.jdbc.queries.Jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.Supplier;

/**
 * A database under load.
 *
 * @param name its name in the report
 * @param connections opens a connection to it
 * @param query SQL of one call; {@code {sequence}} and {@code {rows}} are placeholders
 * @param usage reads the work that its nodes have done so far
 */
public record Database(
        String name, Connections connections, String query, Supplier<ClusterUsage> usage) {
    /** Nextval's query with an idempotency key. Each call passes a new key. */
    public static final String WITH_KEY = "SELECT number_for('{sequence}', ?)";

    /** The query for one number per call, on Nextval and PostgreSQL. */
    public static final String ONE_ROW = "SELECT NEXTVAL('{sequence}')";

    /** The query for several numbers per call, on Nextval and PostgreSQL. */
    public static final String ROWS = ONE_ROW + " FROM generate_series(1, {rows})";

    /** A database whose nodes cannot be observed. */
    public Database(String name, Connections connections, String query) {
        this(name, connections, query, () -> ClusterUsage.NONE);
    }

    /** Opens connections. Implementations must be thread-safe. */
    public interface Connections {
        Connection open() throws SQLException;
    }

    boolean usesKeys() {
        return query.equals(WITH_KEY);
    }

    /** Returns the number of sequencer groups of a Nextval cluster. */
    public int groups() throws SQLException {
        try (Connection connection = connections.open()) {
            String sql = "SELECT count(*) FROM nextval.groups WHERE slots > 0";
            return Jdbc.one(connection, sql, count -> count.getInt(1));
        }
    }

    /** The SQL of a call. */
    String sql(String sequence, int rows) {
        return query.replace("{sequence}", sequence).replace("{rows}", Integer.toString(rows));
    }

    public void createSequences(Iterable<String> names) throws SQLException {
        execute("CREATE SEQUENCE ", names);
    }

    public void dropSequences(Iterable<String> names) throws SQLException {
        execute("DROP SEQUENCE ", names);
    }

    private void execute(String command, Iterable<String> names) throws SQLException {
        try (Connection connection = connections.open();
                Statement statement = connection.createStatement()) {
            for (String sequence : names) {
                statement.execute(command + sequence);
            }
        }
    }
}
