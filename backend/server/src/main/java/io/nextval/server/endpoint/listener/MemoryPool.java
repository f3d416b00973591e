package io.nextval.server.endpoint.listener;

import java.util.concurrent.atomic.AtomicLong;

/** A number of bytes that the connections of a port share. Thread-safe. */
public final class MemoryPool {
    /** Larger reservations leave a quarter of the pool free, so that small ones still succeed. */
    private static final long SMALL_BYTES = 16 << 10;

    private final long bytesMax;
    private final AtomicLong taken = new AtomicLong();

    public MemoryPool(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Reserves memory; returns false, and reserves nothing, if too little is left. */
    public boolean take(long bytes) {
        return takeWithin(bytes, bytes <= SMALL_BYTES ? bytesMax : bytesMax / 4 * 3);
    }

    /** Reserves an amount that may exceed the pool; succeeds unless the pool is empty. */
    public boolean takeIfAnyLeft(long bytes) {
        return takeWithin(bytes, bytesMax + bytes - 1);
    }

    private boolean takeWithin(long bytes, long limit) {
        if (taken.addAndGet(bytes) <= limit) {
            return true;
        }
        taken.addAndGet(-bytes);
        return false;
    }

    public void give(long bytes) {
        taken.addAndGet(-bytes);
    }
}
