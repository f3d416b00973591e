package io.nextval.server.cli.ranges;

import io.nextval.jdbc.connection.NextvalConnection;
import io.nextval.jdbc.queries.Jdbc;
import io.nextval.rules.SqlQuotes;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.backup.live.LiveSequence;
import io.nextval.server.cli.ids.ClusterMark;
import io.nextval.server.cli.ranges.Reading.Issuer;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.wire.optimizers.RangeMark;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;

/** The statements that read the cluster's sequences and draw ranges from them. One thread. */
record Cluster(Connection connection) {
    String id() throws SQLException {
        return connection.unwrap(NextvalConnection.class).client().clusterId();
    }

    @Nullable RangeMark mark(QualifiedName name) throws SQLException {
        return ClusterMark.of(connection, name);
    }

    boolean has(QualifiedName name) throws SQLException {
        String sql = "SELECT 1 FROM nextval.sequences WHERE schema = ? AND name = ?";
        return Jdbc.hasRow(connection, sql, name.schema(), name.name());
    }

    Issuer read(QualifiedName name, @Nullable RangeMark mark) throws SQLException {
        SequenceDefinition definition = Definitions.of(connection, name);
        if (definition == null) {
            return new Issuer(id(), null, 0, null);
        } else if (definition.numbering().hasCounters()) {
            return new Issuer(id(), definition, 0, mark);
        }
        AdvanceCounters.Position at = new LiveSequence(connection, name, definition).ownPosition();
        return new Issuer(id(), definition, at.called() ? at.value() : at.value() - 1, mark);
    }

    /** Returns the statements that would let the user create a sequence; null if it needs none. */
    @Nullable String grantsToCreate(QualifiedName name) throws SQLException {
        String schema = Objects.requireNonNull(name.schema());
        String user = connection.getMetaData().getUserName();
        String grant =
                "GRANT CREATE ON SCHEMA %s TO %s"
                        .formatted(SqlQuotes.identifier(schema), SqlQuotes.identifier(user));
        if (hasSchema(schema)) {
            String sql = "SELECT has_schema_privilege(?, 'CREATE')";
            return Jdbc.one(connection, sql, row -> row.getBoolean(1), schema) ? null : grant;
        }
        String ordinary = "SELECT 1 FROM pg_roles WHERE rolname = ? AND NOT rolsuper";
        return Jdbc.hasRow(connection, ordinary, user)
                ? "CREATE SCHEMA " + SqlQuotes.identifier(schema) + "; " + grant
                : null;
    }

    private boolean hasSchema(String schema) throws SQLException {
        return Jdbc.hasRow(connection, "SELECT 1 FROM pg_namespace WHERE nspname = ?", schema);
    }

    /**
     * Creates a sequence if it is missing, moves it above the floor, and then marks it.
     *
     * @param increment of a new sequence; Hibernate requires the one that it has in the database
     */
    void prepare(QualifiedName name, long increment, long floor, RangeMark mark)
            throws SQLException {
        try (Statement statement = connection.createStatement()) {
            if (Definitions.of(connection, name) == null) {
                String schema = Objects.requireNonNull(name.schema());
                if (!hasSchema(schema)) { // IF NOT EXISTS alone would require a superuser.
                    statement.execute(
                            "CREATE SCHEMA IF NOT EXISTS " + SqlQuotes.identifier(schema));
                }
                statement.execute(
                        "CREATE SEQUENCE IF NOT EXISTS %s INCREMENT %s START %s"
                                .formatted(name.toSql(), increment, Sizes.plus(floor, 1)));
            }
            Issuer now = read(name, null);
            if (now.definition() != null && now.last() < floor) {
                // advance stops at the last step of the sequence that does not exceed its argument.
                long past = Sizes.plus(floor, now.definition().increment() - 1);
                statement.execute("SELECT advance(%s, %s)".formatted(literal(name), past));
            }
        }
        ClusterMark.set(connection, name, mark);
    }

    /**
     * Draws a range. It lies between the first and the last value of one draw, so no block that
     * another client makes of its own values can reach into it.
     */
    Span draw(QualifiedName name, long size, long floor) throws SQLException {
        SequenceDefinition definition = Definitions.of(connection, name);
        long step = definition == null ? 1 : Math.max(1, definition.increment());
        long count = (size - 2) / step + 2;
        try (Statement statement = connection.createStatement()) {
            long first;
            try (ResultSet values =
                    statement.executeQuery(
                            "SELECT nextval(%s) FROM generate_series(1, %s)"
                                    .formatted(literal(name), count))) {
                values.next();
                first = values.getLong(1);
            }
            long last =
                    Database.one(
                            statement, "SELECT currval(" + literal(name) + ")", r -> r.getLong(1));
            if (first <= floor || last - first != (count - 1) * step) {
                throw new SQLException("the cluster's sequence was altered during the draw");
            }
            return new Span(first, first + size - 1);
        }
    }

    static boolean isOutage(SQLException e) {
        return String.valueOf(e.getSQLState()).matches("(08|57|40|NV).*");
    }

    /** Describes the failure of a statement about a sequence. */
    static String failure(QualifiedName name, SQLException e) {
        String message = String.valueOf(e.getMessage()).replaceAll("\\s*\\R\\s*", " ");
        String text =
                "the cluster has failed for %s: %s (%s)".formatted(name, message, e.getSQLState());
        return "42501".equals(e.getSQLState())
                ? "%s; as a superuser of the cluster, run ALTER SEQUENCE %s OWNER TO the command's user"
                        .formatted(text, name.toSql())
                : text;
    }

    private static String literal(QualifiedName name) {
        return SqlQuotes.literal(name.toSql());
    }
}
