package io.nextval.server.instruments;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The audit log: one line for each login, DDL statement, change of users and grants, and for the
 * settings at the start; written to the logger {@value #LOGGER} at level INFO. Thread-safe. No line
 * holds a password, a verifier or an idempotency key.
 */
public final class AuditLog {
    /** The name of the audit logger, for the logging configuration. */
    public static final String LOGGER = "io.nextval.audit";

    /** The outcome of a successful operation. */
    public static final String OK = "ok";

    private static final int VALUE_CHARS_MAX = 512;
    private static final Logger LOG = LoggerFactory.getLogger(LOGGER);

    /** The kind of an audit event. */
    public enum Event {
        /** A node started; the object holds its settings. */
        START,
        /** A client logged in or was refused; the object is the authentication method. */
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
     * Writes one line, after the outcome is known and before the client gets its reply.
     *
     * @param user the requesting user; empty without a login
     * @param address the client's {@code HOST:PORT}; empty for the node itself
     * @param object the action and its object, such as {@code CREATE SEQUENCE public.orders}
     * @param outcome {@link #OK}, or the SQLSTATE of the error or of the warning that the statement
     *     was skipped, optionally followed by a word
     */
    public static void write(
            Event event, String user, String address, String object, String outcome) {
        if (LOG.isInfoEnabled()) {
            LOG.info("{}", line(event, user, address, object, outcome));
        }
    }

    /**
     * Writes the line of a login, as {@link #write}. For a refused login, call it only if {@link
     * RefusedLogins} admits the line.
     *
     * @param application the unverified application name from the client; may be empty
     * @param way the authentication method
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
