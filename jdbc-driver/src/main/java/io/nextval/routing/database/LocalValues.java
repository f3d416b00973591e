package io.nextval.routing.database;

import io.nextval.routing.text.NamedSequence;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Asks PostgreSQL whether its session can have a value of its own for {@code lastval} or {@code
 * currval}. No answer is an error, because that would abort the application's transaction.
 * Stateless.
 */
public final class LocalValues {
    /** An identity column draws without the privilege that reading the value needs. */
    private static final String HAS_LAST =
            """
            DO $$BEGIN
                PERFORM pg_catalog.lastval();
                RAISE INFO 'the session has drawn';
            EXCEPTION
                WHEN insufficient_privilege THEN RAISE INFO 'the session has drawn';
                WHEN object_not_in_prerequisite_state THEN NULL;
            END$$""";

    private static final String HAS_RANGE =
            "SELECT 1 FROM pg_catalog.pg_class s WHERE s.oid = pg_catalog.to_regclass(?) AND "
                    + LocalRanges.CONDITION;

    private LocalValues() {}

    /** Returns whether the session has drawn from any sequence of the database. */
    public static boolean hasLast(Connection database) throws SQLException {
        try (Statement statement = database.createStatement()) {
            statement.execute(HAS_LAST);
            return statement.getWarnings() != null;
        }
    }

    /** Returns whether the database has a range of a global sequence. */
    public static boolean hasRange(Connection database, NamedSequence name) throws SQLException {
        try (PreparedStatement query = database.prepareStatement(HAS_RANGE)) {
            query.setString(1, LocalSequence.inPostgres(name));
            try (ResultSet rows = query.executeQuery()) {
                return rows.next();
            }
        }
    }
}
