package io.nextval.client.connection;

import io.nextval.wire.Frame;
import io.nextval.wire.Granted;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.function.Consumer;

/**
 * One attempt to send a request over one {@link Link}. An exchange ends exactly once, with a reply
 * or with the loss of its link. The thread that removes it from the link's table ends it, so a late
 * reply cannot reach an abandoned exchange.
 */
public final class Exchange {
    /** Distributes the values of a response immediately, on the thread that reads the link. */
    public interface Receiver {
        /** Returns the values in a response of any frame type, or null if it has none. */
        @Nullable Granted granted(Frame answer);

        /** Called by the link's reader: gives each caller its value. */
        void granted(Link link, Granted granted, WakeList wakes);
    }

    public final Link link;
    final Frame request;
    private final @Nullable Receiver receiver;

    /** Set by the link before it publishes the exchange. */
    int requestId;

    public final long sentNanos = System.nanoTime();

    /**
     * The thread that drives this exchange; woken when it ends, when it is overdue, and to read.
     */
    public volatile Thread waiter;

    /** The waiter is busy elsewhere and cannot take the reader role soon. */
    public volatile boolean away;

    private final @Nullable Consumer<Frame> listener;
    private volatile @Nullable Frame reply;
    private volatile @Nullable IOException lost;

    public Exchange(Link link, Frame request, @Nullable Receiver receiver, Thread waiter) {
        this.link = link;
        this.request = request;
        this.receiver = receiver;
        this.waiter = waiter;
        this.listener = null;
    }

    /**
     * Creates a request that no thread waits for. The thread that next reads the link for another
     * request passes the reply to {@code listener}, which must return quickly.
     */
    public Exchange(Link link, Frame request, Consumer<Frame> listener) {
        this.link = link;
        this.request = request;
        this.receiver = null;
        this.waiter = Thread.currentThread();
        this.away = true;
        this.listener = listener;
    }

    public boolean isDone() {
        return reply != null || lost != null;
    }

    public @Nullable Frame reply() {
        return reply;
    }

    public @Nullable IOException lost() {
        return lost;
    }

    /**
     * Called by the link's reader, which wakes the threads in {@code wakes} afterwards. If the
     * reply has values for a receiver, the receiver distributes them first and adds their callers
     * to {@code wakes}, including the thread that drives the exchange.
     */
    void replied(Frame frame, WakeList wakes) {
        Granted granted = receiver == null ? null : receiver.granted(frame);
        if (listener != null) {
            listener.accept(frame);
            reply = frame;
        } else if (receiver != null && granted != null) {
            receiver.granted(link, granted, wakes);
            reply = granted;
        } else {
            reply = frame;
            wakes.add(waiter);
        }
    }

    void lose(IOException cause) {
        lost = cause;
    }
}
