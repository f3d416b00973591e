package io.nextval.wire;

/**
 * Takes the place of {@link Welcome} for a client that has sent {@link Hello#FORWARD_TO}. All
 * further bytes of the connection pass to and from that node, beginning with a new handshake.
 */
public record Forwarding() implements Frame {
    @Override
    public int type() {
        return FrameType.FORWARDING;
    }
}
