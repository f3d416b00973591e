package io.nextval.wire;

/**
 * Sets a sequence's last value; with {@code called} the next one follows it, else it is the next
 * one. Answered by {@link Granted} with the value itself, {@link Redirect} or {@link Failure}. In
 * version 5, a server with notices answers with a {@link Result} instead of Granted: one row with
 * the value in one int8 column.
 */
public record SetValue(
        int group, Ticket ticket, String schema, String name, long value, boolean called)
        implements Frame {
    /** The protocol version in which a {@link Result} may answer. */
    public static final int RESULT_VERSION = 5;

    @Override
    public int type() {
        return FrameType.SET_VALUE;
    }
}
