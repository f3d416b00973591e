package io.nextval.wire;

import java.util.UUID;

/**
 * Registers a client session with a group; repeated unchanged while it is retried. Answered by
 * {@link Registered}, {@link Redirect} or {@link Failure}.
 */
public record Register(int group, UUID clientId) implements Frame {
    @Override
    public int type() {
        return FrameType.REGISTER;
    }
}
