package io.nextval.wire;

/**
 * The failure of a request that did not reach the log. It says nothing about an earlier attempt
 * with the same ticket. Only a client that has sent {@link Hello#MARK_REFUSALS} gets this frame.
 */
public record Refused(Failure failure) implements Frame {
    @Override
    public int type() {
        return FrameType.REFUSED;
    }
}
