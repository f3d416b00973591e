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
    /** Hands out the values of an answer at once, on the thread that reads the link. */
    public interface Receiver {
        /** The values of an answer, whichever frame they came in; null for any other answer. */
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

    /** Who drives this exchange; woken when it ends, when it is overdue, and to read. */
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
     * A request that nobody waits for. Its reply is given to {@code listener}, which must be quick,
     * by whoever reads the link next for another one.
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
     * Called by the link's reader, which wakes the threads in {@code wakes} afterwards. Values for
     * a receiver are handed out first, and wake their callers; the driving one is among them.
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
