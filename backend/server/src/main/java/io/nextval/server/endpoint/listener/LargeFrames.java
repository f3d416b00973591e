package io.nextval.server.endpoint.listener;

import io.nextval.server.config.HeapPlan;
import io.nextval.server.config.ServerLimits;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A port's memory pool for large frames. Memory is reserved when a frame's length is read, before
 * anything is buffered, and released after the reply or when the connection closes. Thread-safe.
 */
public final class LargeFrames {
    public static final int LARGE_BYTES = ServerLimits.LARGE_FRAME_BYTES.asInt();

    private static final long BYTES_MAX = HeapPlan.OF_JVM.largeRequestBytes();

    private final AtomicLong taken = new AtomicLong();

    /** Reserves memory; returns false if too little is left. */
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
