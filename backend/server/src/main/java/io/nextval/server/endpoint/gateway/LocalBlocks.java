package io.nextval.server.endpoint.gateway;

import io.nextval.client.calls.PendingDraw;
import io.nextval.server.security.auth.SessionUser;

/** The blocks that this node holds as a leader, which its ports use without the driver. */
public interface LocalBlocks {
    /**
     * Completes a draw from a block, or else starts it in the driver. Thread-safe; never blocks.
     */
    void draw(PendingDraw draw, SessionUser user);
}
