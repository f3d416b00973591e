package io.nextval.server.cli.importing;

import io.nextval.server.cli.backup.Definitions;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.SequenceDefinition;
import io.nextval.sql.SqlState;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** The cluster: reads, makes and moves on the sequences of one schema. */
final class TargetCluster {
    private static final BigInteger LEAST = BigInteger.valueOf(Long.MIN_VALUE);
    private static final BigInteger GREATEST = BigInteger.valueOf(Long.MAX_VALUE);

    private final Connection connection;
    private final String schema;

    /** The sequences of the connection's schema. */
    TargetCluster(Connection connection) throws SQLException {
        this.connection = connection;
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT current_schema()")) {
            row.next();
            schema = row.getString(1);
        }
    }

    /** The sequences of a schema. */
    TargetCluster(Connection connection, String schema) {
        this.connection = connection;
        this.schema = schema;
    }

    Connection connection() {
        return connection;
    }

    String schema() {
        return schema;
    }

    /** Where a sequence is; null if there is none. */
    @Nullable Place place(String name) throws SQLException {
        String definition =
                "SELECT start_value, increment, min_value, max_value, cycle, strictness, cache,"
                        + " last_value FROM nextval.sequences WHERE schema = ? AND name = ?";
        try (PreparedStatement statement = connection.prepareStatement(definition)) {
            statement.setString(1, schema);
            statement.setString(2, name);
            try (ResultSet row = statement.executeQuery()) {
                if (!row.next()) {
                    return null;
                }
                long drawn = row.getLong("last_value");
                if (!row.wasNull()) {
                    return place(row, drawn, true);
                }
                // Nothing was drawn since it was made or set, or this user may not know.
                try (Statement position = connection.createStatement();
                        ResultSet value =
                                position.executeQuery(
                                        "SELECT last_value, is_called FROM " + quoted(name))) {
                    value.next();
                    return place(row, value.getLong("last_value"), value.getBoolean("is_called"));
                }
            }
        }
    }

    private static Place place(ResultSet row, long value, boolean called) throws SQLException {
        return new Place(
                row.getLong("start_value"),
                row.getLong("increment"),
                row.getLong("min_value"),
                row.getLong("max_value"),
                row.getBoolean("cycle"),
                "cached".equals(row.getString("strictness")),
                row.getLong("cache"),
                value,
                called);
    }

    /**
     * Makes a sequence as it is there, beginning at a value. Bounds that 64 bits do not hold are
     * those of 64 bits.
     *
     * @param cache of how many values drivers may reserve blocks; 1 for none, 0 if not said
     */
    void create(SourceSequence sequence, BigInteger start, int cache) throws SQLException {
        execute(creation(sequence, start, cache));
    }

    /** All options of a sequence; null if there is none. */
    @Nullable SequenceDefinition definition(String name) throws SQLException {
        return Definitions.of(connection, new QualifiedName(schema, name));
    }

    private String creation(SourceSequence sequence, BigInteger start, int cache) {
        return "CREATE SEQUENCE "
                + quoted(sequence.name())
                + " AS "
                + sequence.type()
                + " INCREMENT BY "
                + sequence.increment()
                + " MINVALUE "
                + sequence.minimum().max(LEAST)
                + " MAXVALUE "
                + sequence.maximum().min(GREATEST)
                + " START WITH "
                + start
                + (sequence.cycle() ? " CYCLE" : "")
                + (cache > 1 ? " CACHE " + cache : "");
    }

    /**
     * Makes RESTART begin where it does there. The next value stays; bounds that 64 bits do not
     * hold are those of 64 bits.
     */
    void startAt(String name, BigInteger start) throws SQLException {
        execute("ALTER SEQUENCE " + quoted(name) + " START WITH " + start.max(LEAST).min(GREATEST));
    }

    /**
     * Passes the values before a target in one step, all or none. Accounts record them as one
     * skipped range; without accounts they are drawn, which every version and USAGE alone allow,
     * unless the sequence is LOADING.
     */
    void skip(String name, Place from, BigInteger target) throws SQLException {
        SequenceDefinition definition = definition(name);
        BigInteger count = from.drawsTo(target);
        if (definition == null || !(definition.accounts() || definition.loading())) {
            draw(name, count.longValueExact());
            return;
        }
        BigInteger last =
                from.next()
                        .add(
                                count.subtract(BigInteger.ONE)
                                        .multiply(BigInteger.valueOf(from.increment())));
        try (PreparedStatement statement =
                connection.prepareStatement("SELECT advance(?, ?, 'margin of an import')")) {
            statement.setString(1, quoted(name));
            statement.setLong(2, last.longValueExact());
            statement.executeQuery().close();
        }
    }

    private void draw(String name, long count) throws SQLException {
        try (PreparedStatement statement =
                connection.prepareStatement("SELECT nextval(?) FROM generate_series(1, ?)")) {
            statement.setString(1, quoted(name));
            statement.setLong(2, count);
            statement.executeQuery().close();
        }
    }

    /** When it returns, no driver serves from a block that it reserved before. */
    void endBlocks(String name, long cache) throws SQLException {
        execute("ALTER SEQUENCE " + quoted(name) + " CACHE " + cache);
    }

    private void execute(String sql) throws SQLException {
        execute(connection, sql);
    }

    static void execute(Connection cluster, String sql) throws SQLException {
        try (Statement statement = cluster.createStatement()) {
            statement.execute(sql);
        }
    }

    /**
     * Whether the cluster is unreachable, so that each further statement would wait for a timeout.
     */
    static boolean isLost(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        return state.startsWith("08") || SqlState.NO_ANSWER.equals(state);
    }

    /** An error as the report shows it. */
    static String shown(SQLException e) {
        return SourceReader.reason(e) + " (" + e.getSQLState() + ")";
    }

    /** The same for a statement that the cluster has refused; throws if the cluster is lost. */
    static String refusal(SQLException e) throws SQLException {
        if (isLost(e)) {
            throw e;
        }
        return shown(e);
    }

    private String quoted(String name) {
        return quote(schema) + "." + quote(name);
    }

    static String quote(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
