package io.nextval.wire;

/** A liveness check. Answered by {@link Pong}. */
public record Ping() implements Frame {
    @Override
    public int type() {
        return FrameType.PING;
    }
}
