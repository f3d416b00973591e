package io.nextval.wire;

/** The number of a new client session, which the request ids for its group carry. */
public record Registered(long registration) implements Frame {
    @Override
    public int type() {
        return FrameType.REGISTERED;
    }
}
