package io.nextval.testkit;

import java.nio.ByteBuffer;

/**
 * Sees each frame of one connection through a {@link Link}, before the link forwards it. A block
 * that the tap sets applies to that very frame. Each direction calls it from its own thread.
 */
public interface Tap {
    /** Does nothing. */
    Runnable NOTHING = () -> {};

    /**
     * Inspects one frame.
     *
     * @param frame without its length; valid during the call only
     * @param request false for a reply
     * @param blocked whether the direction is blocked at the moment
     * @return what to do once the frame is forwarded
     */
    Runnable frame(ByteBuffer frame, boolean request, boolean blocked);
}
