package io.nextval.wire;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Runs a statement as text: a command at its group's leader with a request id, a query at any node
 * with group {@code -1} and no request id. Parameters are null, Long, String, Boolean, BigDecimal,
 * Double or Instant. Answered by {@link Result}, {@link Redirect} or {@link Failure}.
 *
 * @param timeZone the session's time zone as a {@link java.time.ZoneId}
 */
public record Execute(
        int group,
        @Nullable Ticket ticket,
        String schema,
        String sql,
        List<@Nullable Object> parameters,
        String timeZone)
        implements Frame {
    /**
     * In place of a text: the parameters are CREATE SEQUENCE statements, to be executed by the
     * catalog group one after the other up to the first one that cannot be done without an error or
     * a notice. The update count is how many were.
     */
    public static final String EACH = "CREATE EACH SEQUENCE";

    /**
     * In place of a text, as a query: the only parameter is the name of a sequence in the frame's
     * schema. The result is one row with the id of that sequence, or 0 if there is none, and the
     * number of ids that the name's slot has assigned.
     */
    public static final String IDENTIFY = "IDENTIFY SEQUENCE";

    /**
     * As the column label of a draw with a key and named arguments: the result has {@link #NEW_KEY}
     * if this request has drawn the number.
     */
    public static final String NEW_KEY_LABEL = "nextval_new_key";

    /** See {@link #NEW_KEY_LABEL}. */
    public static final Notice NEW_KEY = new Notice("00000", "the key is new");

    /** The time zone of a frame that names none. */
    public static final String UTC = "UTC";

    /** A statement in UTC. */
    public Execute(
            int group,
            @Nullable Ticket ticket,
            String schema,
            String sql,
            List<@Nullable Object> parameters) {
        this(group, ticket, schema, sql, parameters, UTC);
    }

    /** Whether the frame names a time zone. */
    public boolean hasTimeZone() {
        return !timeZone.equals(UTC);
    }

    @Override
    public int type() {
        return FrameType.EXECUTE;
    }
}
