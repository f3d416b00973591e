package io.nextval.client.writes;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.cluster.CallWindow;
import io.nextval.client.cluster.Combiner;
import io.nextval.client.cluster.GroupRoute;
import io.nextval.client.connection.Exchange;
import io.nextval.client.connection.WakeList;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Lets a {@link Combiner} make the first attempt of a draw that has a request of its own, such as
 * one with a key or a series. The caller then continues as if it had made that attempt itself.
 */
public final class FirstAttempt implements Combiner.Call {

    private final ReentrantLock lock = new ReentrantLock();
    private final Thread caller = Thread.currentThread();
    private final Supplier<@Nullable Exchange> offer;

    /** Once set, under the lock, the worker no longer touches the call. */
    private volatile boolean returned;

    private boolean dequeued;

    /** What the caller does with its call, whether or not an attempt has been made. */
    public interface Rest<T> {
        T run() throws ClientException;
    }

    private FirstAttempt(Supplier<@Nullable Exchange> offer) {
        this.offer = offer;
    }

    /**
     * Runs a call once it has a place in the group's {@link CallWindow}.
     *
     * @param group null if it is unknown
     * @param offer queues the first attempt without blocking, or returns null
     */
    public static <T> T combine(
            @Nullable GroupRoute group,
            int slot,
            Supplier<@Nullable Exchange> offer,
            Deadline deadline,
            Rest<T> rest)
            throws ClientException {
        if (group == null) {
            return rest.run();
        } else if (!group.combiner().bypass()) {
            FirstAttempt attempt = new FirstAttempt(offer);
            Combiner combiner = group.combiner();
            CallWindow.Place place =
                    group.window().enter(slot, deadline, () -> attempt.submit(combiner));
            try (place) {
                if (!deadline.await(combiner, () -> attempt.returned) && !attempt.takeBack()) {
                    throw CallWindow.timedOut(deadline);
                }
                return rest.run();
            }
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

    private void submit(Combiner combiner) {
        combiner.submit(this);
        combiner.arrived();
    }

    /** Takes the call from the worker at the deadline. Returns false if it was still queued. */
    private boolean takeBack() {
        lock.lock();
        try {
            returned = true;
            return dequeued;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public @Nullable Exchange send(WakeList wakes) {
        lock.lock();
        try {
            dequeued = true;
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
