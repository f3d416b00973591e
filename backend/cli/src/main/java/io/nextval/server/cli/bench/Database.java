package io.nextval.server.cli.bench;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.Supplier;

/**
 * A database under load.
 *
 * @param name how the table calls it
 * @param connections opens a connection to it
 * @param query SQL of one call; {@code {sequence}} and {@code {rows}} stand for what they say
 * @param usage reads the work that its nodes have done so far
 */
public record Database(
        String name, Connections connections, String query, Supplier<ClusterUsage> usage) {
    /** The query of Nextval for the number of a key. Each call passes a new key. */
    public static final String WITH_KEY = "SELECT number_for('{sequence}', ?)";

    /** The query of Nextval and PostgreSQL for one number a call. */
    public static final String ONE_ROW = "SELECT NEXTVAL('{sequence}')";

    /** The query of both for several numbers a call. */
    public static final String ROWS = ONE_ROW + " FROM generate_series(1, {rows})";

    /** A database whose nodes cannot be observed. */
    public Database(String name, Connections connections, String query) {
        this(name, connections, query, () -> ClusterUsage.NONE);
    }

    /** Opens connections; may be called by any thread. */
    public interface Connections {
        Connection open() throws SQLException;
    }

    boolean usesKeys() {
        return query.equals(WITH_KEY);
    }

    /** Returns the number of sequencer groups of a Nextval cluster. */
    public int groups() throws SQLException {
        try (Connection connection = connections.open();
                Statement statement = connection.createStatement();
                ResultSet count =
                        statement.executeQuery(
                                "SELECT count(*) FROM nextval.groups WHERE slots > 0")) {
            count.next();
            return count.getInt(1);
        }
    }

    /** The SQL of a call. */
    String sql(String sequence, int rows) {
        return query.replace("{sequence}", sequence).replace("{rows}", Integer.toString(rows));
    }

    /** Makes the sequences of a run. */
    public void createSequences(Iterable<String> names) throws SQLException {
        execute("CREATE SEQUENCE ", names);
    }

    /** Takes them away again. */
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
