package io.nextval.wire;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Runs a statement as text: a command at its group's leader with a request id, a query at any node
 * with group {@code -1} and no request id. Parameters are null, Long, String, Boolean, and from
 * version 2 on BigDecimal, Double or Instant. Answered by {@link Result}, {@link Redirect} or
 * {@link Failure}.
 *
 * @param timeZone the session's time zone as a {@link java.time.ZoneId}; from version 5 on it may
 *     be other than {@link #UTC}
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
     * a notice. The update count is how many were. Older servers answer 42601, and servers whose
     * cluster has older nodes answer NV007.
     */
    public static final String EACH = "CREATE EACH SEQUENCE";

    /**
     * In place of a text, as a query: the only parameter is the name of a sequence in the frame's
     * schema. The result is one row with the id of that sequence, or 0 if there is none, and the
     * number of ids that the name's slot has assigned. Older servers answer 42601.
     */
    public static final String IDENTIFY = "IDENTIFY SEQUENCE";

    /**
     * As the column label of a draw with a key and named arguments: the result has {@link #NEW_KEY}
     * if this request has drawn the number. Older servers never send that notice.
     */
    public static final String NEW_KEY_LABEL = "nextval_new_key";

    /** See {@link #NEW_KEY_LABEL}. */
    public static final Notice NEW_KEY = new Notice("00000", "the key is new");

    /** The time zone of a frame that names none. */
    public static final String UTC = "UTC";

    /** The first protocol version whose Execute can name a time zone. */
    public static final int TIME_ZONE_VERSION = 5;

    /** A statement in UTC. */
    public Execute(
            int group,
            @Nullable Ticket ticket,
            String schema,
            String sql,
            List<@Nullable Object> parameters) {
        this(group, ticket, schema, sql, parameters, UTC);
    }

    /** Whether the frame names a time zone, which requires version 5. */
    public boolean hasTimeZone() {
        return !timeZone.equals(UTC);
    }

    /** The frame as a server of this protocol version can read it. */
    public Execute forVersion(int version) {
        return version < TIME_ZONE_VERSION && hasTimeZone()
                ? new Execute(group, ticket, schema, sql, parameters)
                : this;
    }

    @Override
    public int type() {
        return FrameType.EXECUTE;
    }
}
