package io.nextval.server.instruments;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The audit log: one line for each login, DDL statement, change of users and grants, and for the
 * settings at the start; written to the logger {@value #LOGGER} at level INFO. Thread-safe. No line
 * holds a password, a verifier or an idempotency key.
 */
public final class AuditLog {
    /** The name of its logger, for the configuration of the log. */
    public static final String LOGGER = "io.nextval.audit";

    /** The outcome of what was done. */
    public static final String OK = "ok";

    private static final int VALUE_CHARS_MAX = 512;
    private static final Logger LOG = LoggerFactory.getLogger(LOGGER);

    /** What happened. */
    public enum Event {
        /** A node started; the object holds its settings. */
        START,
        /** A client logged in, or was refused; the object is the way it tried. */
        LOGIN,
        /** A sequence or a schema was created, altered, commented on or dropped. */
        DDL,
        /** A user was created, altered or dropped. */
        USER,
        /** A privilege or an owner changed. */
        GRANT
    }

    private AuditLog() {}

    /**
     * Writes one line, once the outcome is known and before the client is told.
     *
     * @param user who asked, empty if nobody logged in
     * @param address where from, {@code HOST:PORT}, empty for the node itself
     * @param object what it was about, for example {@code CREATE SEQUENCE public.orders}
     * @param outcome {@link #OK}, or the SQLSTATE of the refusal or of the warning that it was not
     *     done, with a word if there is one
     */
    public static void write(
            Event event, String user, String address, String object, String outcome) {
        if (LOG.isInfoEnabled()) {
            LOG.info("{}", line(event, user, address, object, outcome));
        }
    }

    /**
     * Writes the line of a login, as {@link #write}. Of those that were refused, only where {@link
     * RefusedLogins} says so.
     *
     * @param application what the client calls its program, which nobody checks; empty if it does
     *     not
     * @param way how it tried
     */
    public static void login(
            String user, String address, String application, String way, String outcome) {
        if (LOG.isInfoEnabled()) {
            LOG.info("{}", line(Event.LOGIN, user, address, application, way, outcome));
        }
    }

    /**
     * Writes the line of an ALTER statement, as {@link #write}.
     *
     * @param change the clauses of the statement; they must hold no secret
     */
    public static void alter(
            String user, String address, String object, String outcome, String change) {
        if (LOG.isInfoEnabled()) {
            StringBuilder line = new StringBuilder(line(Event.DDL, user, address, object, outcome));
            append(line, " change=", change);
            LOG.info("{}", line);
        }
    }

    static String line(Event event, String user, String address, String object, String outcome) {
        return line(event, user, address, "", object, outcome);
    }

    static String line(
            Event event,
            String user,
            String address,
            String application,
            String object,
            String outcome) {
        StringBuilder line = new StringBuilder(160);
        line.append("event=").append(event);
        append(line, " user=", user);
        append(line, " address=", address);
        if (!application.isEmpty()) {
            append(line, " application=", application);
        }
        append(line, " object=", object);
        append(line, " outcome=", outcome);
        return line.toString();
    }

    private static void append(StringBuilder line, String key, String value) {
        line.append(key);
        LogText.append(line, value, VALUE_CHARS_MAX);
    }
}
