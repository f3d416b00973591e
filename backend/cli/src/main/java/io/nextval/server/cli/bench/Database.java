package io.nextval.server.cli.bench;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.sql.model.Strictness;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A database under load.
 *
 * @param name its name in the report
 * @param connections opens a connection to it
 * @param query SQL of one call; {@code {sequence}} and {@code {rows}} are placeholders
 * @param usage reads the work that its nodes have done so far
 * @param kind the kind of its sequences; a strict one is created without options
 */
public record Database(
        String name,
        Connections connections,
        String query,
        Supplier<ClusterUsage> usage,
        Strictness kind) {
    /** The names of one DROP must fit into 16 KiB. */
    private static final int NAMES_PER_DROP = 500;

    /** Nextval's query with an idempotency key. Each call passes a new key. */
    public static final String WITH_KEY = "SELECT number_for('{sequence}', ?)";

    /** The query for one number per call, on Nextval and PostgreSQL. */
    public static final String ONE_ROW = "SELECT NEXTVAL('{sequence}')";

    /** The query for several numbers per call, on Nextval and PostgreSQL. */
    public static final String ROWS = ONE_ROW + " FROM generate_series(1, {rows})";

    /** A database whose nodes cannot be observed. */
    public Database(String name, Connections connections, String query) {
        this(name, connections, query, () -> ClusterUsage.NONE, Strictness.STRICT);
    }

    /** Opens connections. Implementations must be thread-safe. */
    public interface Connections {
        Connection open() throws SQLException;
    }

    boolean usesKeys() {
        return query.equals(WITH_KEY);
    }

    /** Whether it is another way to draw from the cluster, rather than another database. */
    boolean isVariant() {
        return usesKeys() || kind != Strictness.STRICT;
    }

    /** Whether the cluster creates this kind. One with an older node creates a strict sequence. */
    public boolean hasItsKind() throws SQLException {
        List<String> probe = newNames(1);
        createSequences(probe);
        try (Connection connection = connections.open()) {
            String sql = "SELECT strictness FROM nextval.sequences WHERE name = ?";
            return kind.toString()
                    .equals(Jdbc.one(connection, sql, row -> row.getString(1), probe.get(0)));
        } finally {
            dropSequences(probe);
        }
    }

    /** Returns names that no other run uses. */
    static List<String> newNames(int count) {
        String run = UUID.randomUUID().toString().substring(0, 8);
        return IntStream.range(0, count).mapToObj(i -> "bench_" + run + "_" + i).toList();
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

    public void createSequences(List<String> names) throws SQLException {
        String options =
                switch (kind) {
                    case STRICT -> "";
                    case ORDERED -> " CACHE 1000 ORDER";
                    case CACHED -> " CACHE 1000";
                };
        execute(names.stream().map(name -> "CREATE SEQUENCE " + name + options).toList());
    }

    public void dropSequences(List<String> names) throws SQLException {
        // Each DROP of cached sequences waits for their leases. Not every database takes a list.
        int step = kind == Strictness.CACHED ? NAMES_PER_DROP : 1;
        List<String> drops = new ArrayList<>();
        for (int from = 0; from < names.size(); from += step) {
            List<String> some = names.subList(from, Math.min(names.size(), from + step));
            drops.add("DROP SEQUENCE " + String.join(", ", some));
        }
        execute(drops);
    }

    private void execute(List<String> statements) throws SQLException {
        try (Connection connection = connections.open();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }
}
