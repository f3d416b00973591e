package io.nextval.server.cli.service;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The request to end a service, by a signal or a failure. Thread-safe. */
public final class Shutdown {
    private final CountDownLatch begun = new CountDownLatch(1);
    private volatile @Nullable RuntimeException failure;

    /** Requests a normal end. */
    public void begin() {
        begun.countDown();
    }

    /** Requests an end with an error, unless the end has already begun. */
    public synchronized void fail(RuntimeException cause) {
        if (!hasBegun()) {
            failure = cause;
            begin();
        }
    }

    public boolean hasBegun() {
        return begun.getCount() == 0;
    }

    /** Waits for at most this time, and returns whether the calling thread must end. */
    public boolean awaitMillis(long millis) {
        try {
            return begun.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Waits for the request, and throws its failure if it has one. */
    public void await() throws InterruptedException {
        begun.await();
        RuntimeException cause = failure;
        if (cause != null) {
            throw cause;
        }
    }
}
