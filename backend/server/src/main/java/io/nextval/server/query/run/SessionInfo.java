package io.nextval.server.query.run;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * What a query knows of the session that sent it.
 *
 * @param schema the session's schema: where names without a schema are looked up after pg_catalog
 * @param user value of {@code current_user}
 * @param database value of {@code current_catalog}
 * @param actor the user that the query runs as
 * @param zone the time zone in which dates are read and computed
 */
public record SessionInfo(String schema, String user, String database, Actor actor, ZoneId zone) {
    /** The name of the only database, and the default user name. */
    public static final String DATABASE = "nextval";

    /** A session in UTC. */
    public SessionInfo(String schema, String user, String database, Actor actor) {
        this(schema, user, database, actor, ZoneOffset.UTC);
    }

    /** An anonymous session, which may read everything. */
    public SessionInfo(String schema, String user, String database) {
        this(schema, user, database, Actor.ANYBODY);
    }

    /** The same session in the time zone that a client names. */
    public SessionInfo in(String timeZone) throws SqlException {
        return new SessionInfo(schema, user, database, actor, zone(timeZone));
    }

    /** Returns the time zone that a client names. */
    public static ZoneId zone(String timeZone) throws SqlException {
        try {
            return ZoneId.of(timeZone);
        } catch (DateTimeException e) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "the Java runtime of this node lacks the session's time zone \""
                            + Errors.shorten(timeZone)
                            + '"',
                    "The node runs Java " + Runtime.version() + ".",
                    "Update Java on every node, or use SET TIME ZONE with a name such as UTC or Europe/Berlin.",
                    0);
        }
    }
}
