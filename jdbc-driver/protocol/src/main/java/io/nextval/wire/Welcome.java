package io.nextval.wire;

import java.util.UUID;

/**
 * Accepts a {@link Hello}: the version spoken from here on and the server's identity.
 *
 * @param incarnation drawn at random when the server's process started, so that no other process
 *     has the same, not even one that runs from a copy of its files
 */
public record Welcome(
        int version,
        UUID clusterId,
        String nodeId,
        String serverVersion,
        int frameBytesMax,
        UUID incarnation)
        implements Frame {
    @Override
    public int type() {
        return FrameType.WELCOME;
    }
}
