package io.nextval.server.cli.importing;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.rules.SqlQuotes;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.importing.source.SourceReader;
import io.nextval.server.cli.importing.source.SourceSequence;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Reads, creates and advances the sequences of one schema in the cluster. */
final class TargetCluster {
    private static final int ORDERED_CACHE = 1_000;
    private static final BigInteger LEAST = BigInteger.valueOf(Long.MIN_VALUE);
    private static final BigInteger GREATEST = BigInteger.valueOf(Long.MAX_VALUE);

    private final Connection connection;
    private final String schema;

    /** The sequences of the connection's schema. */
    TargetCluster(Connection connection) throws SQLException {
        this.connection = connection;
        schema = Jdbc.one(connection, "SELECT current_schema()", row -> row.getString(1));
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

    /** The position of a sequence; null if it does not exist. */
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
                // The sequence is unused since it was created or set, or this user lacks the
                // privilege.
                return Jdbc.one(
                        connection,
                        "SELECT last_value, is_called FROM " + quoted(name),
                        value ->
                                place(
                                        row,
                                        value.getLong("last_value"),
                                        value.getBoolean("is_called")));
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
     * Creates a sequence with the source's options and the given start. Clamps its bounds to {@code
     * bigint}.
     *
     * @param cache the size of the blocks that drivers may reserve; 1 for a strict sequence, 0 for
     *     the kind that suits the source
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
                + kind(sequence, cache);
    }

    /** A cluster that is still being upgraded makes the ordered kind strict. */
    private static String kind(SourceSequence sequence, int cache) {
        if (cache == 0 && sequence.toleratesGaps()) {
            return " CACHE " + ORDERED_CACHE + " ORDER";
        }
        return cache > 1 ? " CACHE " + cache : "";
    }

    /** Sets the value at which RESTART begins, clamped to {@code bigint}. Keeps the next value. */
    void startAt(String name, BigInteger start) throws SQLException {
        execute("ALTER SEQUENCE " + quoted(name) + " START WITH " + start.max(LEAST).min(GREATEST));
    }

    /** Atomically sets the next value and the MAXVALUE. */
    void restart(String name, BigInteger next, long maximum) throws SQLException {
        execute(
                "ALTER SEQUENCE "
                        + quoted(name)
                        + " MAXVALUE "
                        + maximum
                        + " RESTART WITH "
                        + next);
    }

    /**
     * Atomically skips the values before a target. A sequence that has accounts or is LOADING needs
     * {@code advance}, which records one skipped range in the accounts. Otherwise this draws the
     * values, which works in every version and needs only USAGE.
     */
    void skip(String name, Place from, BigInteger target, String reason) throws SQLException {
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
        try (PreparedStatement statement = connection.prepareStatement("SELECT advance(?, ?, ?)")) {
            statement.setString(1, quoted(name));
            statement.setLong(2, last.longValueExact());
            statement.setString(3, reason);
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
        Jdbc.execute(connection, sql);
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

    /** Formats an error for the report, or rethrows it if the cluster is unreachable. */
    static String refusal(SQLException e) throws SQLException {
        if (isLost(e)) {
            throw e;
        }
        return shown(e);
    }

    private String quoted(String name) {
        return SqlQuotes.identifier(schema) + "." + SqlQuotes.identifier(name);
    }
}
