package io.nextval.client.connection;

import io.nextval.wire.Frame;
import io.nextval.wire.Granted;
import io.nextval.wire.Next;
import io.nextval.wire.NextByName;
import io.nextval.wire.Refused;
import io.nextval.wire.Reserved;
import io.nextval.wire.WireException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.function.Consumer;

/**
 * One attempt to send a request over one {@link Link}. An exchange ends exactly once, with a reply
 * or with the loss of its link. The thread that removes it from the link's table ends it, so a late
 * reply cannot reach an abandoned exchange.
 */
public final class Exchange {

    public final Link link;
    final Frame request;

    /** Set by the link before it publishes the exchange; 0 unless it has done that. */
    int requestId;

    public final long sentNanos = System.nanoTime();

    /** The thread that drives this exchange; woken when it ends, and to read. */
    public volatile Thread waiter;

    /** The waiter is busy elsewhere and cannot take the reader role soon. */
    public volatile boolean away;

    private final @Nullable Consumer<Frame> listener;
    private volatile @Nullable Frame reply;
    private volatile @Nullable IOException lost;
    private volatile boolean refused;

    public Exchange(Link link, Frame request, Thread waiter) {
        this.link = link;
        this.request = request;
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

    /** Returns whether the reply is a failure that the node has marked as {@link Refused}. */
    public boolean wasRefusedBeforeTheLog() {
        return refused;
    }

    public @Nullable IOException lost() {
        return lost;
    }

    /** Called by the link's reader, which wakes the threads in {@code wakes} afterwards. */
    void replied(Frame received, WakeList wakes) {
        Frame frame = received;
        if (received instanceof Refused marked) {
            refused = true;
            frame = marked.failure();
        }
        long asked =
                request instanceof Next next
                        ? next.count()
                        : request instanceof NextByName named ? named.count() : Long.MAX_VALUE;
        long given =
                frame instanceof Granted granted
                        ? granted.count()
                        : frame instanceof Reserved reserved ? reserved.count() : 0;
        if (given > asked) {
            throw new WireException(given + " values granted, but only " + asked + " requested");
        }

        if (listener != null) {
            listener.accept(frame);
            reply = frame;
        } else {
            reply = frame;
            wakes.add(waiter);
        }
    }

    void lose(IOException cause) {
        lost = cause;
    }
}
