package io.nextval.server.soak.wire;

import io.nextval.testkit.Tap;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Runs an action once, at the n-th message of a kind. Thread-safe. */
public final class Trigger {
    private final MessageKind kind;
    private final boolean afterDelivery;
    private final BiConsumer<String, String> action;
    private final CountDownLatch fired = new CountDownLatch(1);
    private int remaining;
    private boolean cancelled;

    /**
     * @param afterDelivery false if the action must also affect that message
     * @param action gets the ids of the sender and the receiver, on the proxy's thread
     */
    public Trigger(
            MessageKind kind, int n, boolean afterDelivery, BiConsumer<String, String> action) {
        this.kind = kind;
        this.remaining = n;
        this.afterDelivery = afterDelivery;
        this.action = action;
    }

    /** Returns what to do once the message is forwarded. */
    synchronized Runnable saw(MessageKind message, String sender, String receiver) {
        if (message != kind || --remaining != 0) {
            return Tap.NOTHING;
        } else if (afterDelivery) {
            return () -> fire(sender, receiver);
        }
        fire(sender, receiver);
        return Tap.NOTHING;
    }

    private synchronized void fire(String sender, String receiver) {
        if (!cancelled) {
            action.accept(sender, receiver);
            fired.countDown();
        }
    }

    /** Whether the action has run within the limit. */
    public boolean await(Duration limit) {
        try {
            return fired.await(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Keeps the action from running later, and returns whether it has run. */
    public synchronized boolean cancel() {
        cancelled = true;
        return fired.getCount() == 0;
    }
}
