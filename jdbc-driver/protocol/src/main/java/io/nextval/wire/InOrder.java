package io.nextval.wire;

import java.util.List;

/**
 * Carries several draws with idempotency keys, whose numbers must follow their order. The node puts
 * a prefix of them into one log entry, and refuses the rest. Each request gets its own reply, and
 * this frame gets none.
 *
 * @param requests each a {@link NumberFor}, or an {@link Execute} without a ticket
 */
public record InOrder(List<Envelope> requests) implements Frame {
    public static final int REQUESTS_MAX = 256;

    /** The longest frame, without its length. */
    public static final int BYTES_MAX = 65_535;

    public InOrder {
        requests = List.copyOf(requests);
    }

    @Override
    public int type() {
        return FrameType.IN_ORDER;
    }
}
