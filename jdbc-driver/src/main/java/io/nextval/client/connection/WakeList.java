package io.nextval.client.connection;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;

/**
 * The threads to wake once the reader role is released; owned by one reader. Waking is deferred so
 * that no thread wakes only to find the role taken, and so that pending requests are sent first.
 */
public final class WakeList {
    private static final @Nullable Thread[] NONE = {};

    private final Thread owner = Thread.currentThread();
    private @Nullable Thread[] threads = NONE;

    private int size;

    /** Adds a thread, unless it is the owner itself. */
    public void add(Thread thread) {
        if (thread == owner) {
            return;
        }
        if (size == threads.length) {
            threads = Arrays.copyOf(threads, Math.max(16, size * 2));
        }
        threads[size++] = thread;
    }

    public void wakeAll() {
        for (int i = 0; i < size; i++) {
            LockSupport.unpark(threads[i]);
            threads[i] = null;
        }
        size = 0;
    }
}
