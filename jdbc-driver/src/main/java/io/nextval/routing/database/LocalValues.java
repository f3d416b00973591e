package io.nextval.routing.database;

import io.nextval.routing.text.NamedSequence;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Asks PostgreSQL whether its session has drawn, and keeps the transaction. Stateless. */
public final class LocalValues {
    private static final String NOT_YET_DEFINED = "55000";

    private static final String CURRENT_OF_RANGE =
            "SELECT pg_catalog.currval(s.oid) FROM pg_catalog.pg_class s WHERE s.oid = pg_catalog.to_regclass(?) AND "
                    + LocalRanges.CONDITION;

    private LocalValues() {}

    /** Returns whether the session has drawn from any sequence of the database. */
    public static boolean hasLast(Connection database) throws SQLException {
        return isDefined(database, "SELECT pg_catalog.lastval()");
    }

    /** Returns whether the session has drawn from the database's range of a global sequence. */
    public static boolean hasCurrentOfRange(Connection database, NamedSequence name)
            throws SQLException {
        return isDefined(database, CURRENT_OF_RANGE, LocalSequence.inPostgres(name));
    }

    private static boolean isDefined(Connection database, String sql, String... values)
            throws SQLException {
        try {
            return Boolean.TRUE.equals(
                    Savepoints.around(database, () -> hasRow(database, sql, values)));
        } catch (SQLException e) {
            if (NOT_YET_DEFINED.equals(e.getSQLState())) {
                return false;
            }
            throw e;
        }
    }

    private static boolean hasRow(Connection database, String sql, String... values)
            throws SQLException {
        try (PreparedStatement query = database.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                query.setString(i + 1, values[i]);
            }
            try (ResultSet rows = query.executeQuery()) {
                return rows.next();
            }
        }
    }
}
