package io.nextval.wire;

/**
 * Requests the number of an idempotency key from the leader of the group that owns the sequence.
 * The key makes a retry safe, so the frame has no request id. Answered by {@link Granted}, by a
 * {@link Result} if there are warnings, or by {@link Redirect} or {@link Failure}.
 */
public record NumberFor(int group, String schema, String name, String key) implements Frame {
    @Override
    public int type() {
        return FrameType.NUMBER_FOR;
    }
}
