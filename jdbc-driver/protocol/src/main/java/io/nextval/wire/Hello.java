package io.nextval.wire;

import java.util.Map;

/**
 * First frame of a connection: the versions the client speaks. On the wire it starts with the magic
 * bytes "NXTV". Answered by {@link Welcome} or {@link Goodbye}.
 */
public record Hello(
        int versionMin, int versionMax, String clientName, Map<String, String> properties)
        implements Frame {
    /** The property with the id of the node that the client wants; see {@link Forwarding}. */
    public static final String FORWARD_TO = "forwardTo";

    /** The property with which a client asks for {@link Refused}; its value is {@code true}. */
    public static final String MARK_REFUSALS = "markRefusals";

    public Hello {
        properties = Map.copyOf(properties);
    }

    @Override
    public int type() {
        return FrameType.HELLO;
    }
}
