package io.nextval.client;

import io.nextval.client.connection.Exchange;
import io.nextval.client.connection.WakeList;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Lets a {@link Combiner} make the first attempt of a draw that has a request of its own, such as
 * one with a key or a series. The caller then continues as if it had made that attempt itself.
 */
final class FirstAttempt implements Combiner.Call {

    private final ReentrantLock lock = new ReentrantLock();
    private final Thread caller = Thread.currentThread();
    private final Supplier<@Nullable Exchange> offer;

    /** Once set, under the lock, the worker no longer touches the call. */
    private volatile boolean returned;

    /** What the caller does with its call, whether or not an attempt has been made. */
    interface Rest<T> {
        T run() throws ClientException;
    }

    private FirstAttempt(Supplier<@Nullable Exchange> offer) {
        this.offer = offer;
    }

    /**
     * Runs a call.
     *
     * @param group null if it is unknown
     * @param offer queues the first attempt without blocking, or returns null
     */
    static <T> T combine(
            @Nullable GroupRoute group,
            Supplier<@Nullable Exchange> offer,
            Deadline deadline,
            Rest<T> rest)
            throws ClientException {
        if (group == null) {
            return rest.run();
        } else if (!group.combiner().bypass()) {
            new FirstAttempt(offer).await(group.combiner(), deadline);
            return rest.run();
        }
        try {
            return rest.run();
        } finally {
            group.combiner().endBypass();
        }
    }

    /** A request that cannot be encoded fails on its caller's thread, and not on the worker's. */
    static @Nullable Exchange offered(Supplier<@Nullable Exchange> offer) {
        try {
            return offer.get();
        } catch (RuntimeException e) {
            return null;
        }
    }

    private void await(Combiner combiner, Deadline deadline) {
        combiner.submit(this);
        combiner.arrived();
        boolean interrupted = false;
        while (!returned) {
            long nanos = deadline.leftNanos();
            if (nanos > 0) {
                LockSupport.parkNanos(combiner, nanos);
                interrupted |= Thread.interrupted();
            } else {
                lock.lock();
                try {
                    returned = true;
                } finally {
                    lock.unlock();
                }
            }
        }
        if (interrupted) {
            caller.interrupt();
        }
    }

    @Override
    public @Nullable Exchange send(WakeList wakes) {
        lock.lock();
        try {
            Exchange sent = returned ? null : offered(offer);
            if (sent == null) {
                returned = true;
                wakes.add(caller);
            }
            return sent;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public int release(Exchange sent, WakeList wakes) {
        lock.lock();
        try {
            if (returned) {
                return 0;
            } else if (!sent.isDone()) {
                sent.link.leave(sent);
            }
            returned = true;
            wakes.add(caller);
            return sent.isDone() ? 1 : 0;
        } finally {
            lock.unlock();
        }
    }
}
