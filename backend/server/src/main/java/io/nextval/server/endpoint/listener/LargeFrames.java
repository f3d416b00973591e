package io.nextval.server.endpoint.listener;

import io.nextval.server.config.HeapPlan;
import io.nextval.server.config.ServerLimits;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory of a port for large frames: taken when the length of one is read, before anything is
 * kept for it, and given back when it was answered or its connection has ended. Thread-safe.
 */
public final class LargeFrames {
    public static final int LARGE_BYTES = ServerLimits.LARGE_FRAME_BYTES.asInt();

    private static final long BYTES_MAX = HeapPlan.OF_JVM.largeRequestBytes();

    private final AtomicLong taken = new AtomicLong();

    /** False if there is not so much left. */
    public boolean take(int bytes) {
        if (taken.addAndGet(bytes) <= BYTES_MAX) {
            return true;
        }
        taken.addAndGet(-bytes);
        return false;
    }

    public void give(int bytes) {
        taken.addAndGet(-bytes);
    }

    public long taken() {
        return taken.get();
    }
}
