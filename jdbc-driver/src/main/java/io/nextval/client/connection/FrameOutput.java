package io.nextval.client.connection;

import io.nextval.client.ClientLimits;
import io.nextval.client.Deadline;
import io.nextval.client.Threads;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The sending side of a {@link Link}. It writes queued frames with one system call, so that they
 * reach the node together and share a log entry. Thread-safe.
 *
 * <p>Each request keeps its own frame, request id and reply. A request that is refused, redirected
 * or never answered therefore delays no other.
 *
 * <p><b>Invariant:</b> a queued frame has a thread that will write it. That is the thread that
 * queued it, or the one that holds {@code writing}. The latter looks at the queue after it has
 * unlocked, and the former tries the lock after it has queued, so one of them sees the other. Every
 * write empties the queue first, which keeps the frames of one thread in order.
 */
final class FrameOutput {
    /** A frame of this size is never queued, and a write of this size may block. */
    private static final int LARGE_BYTES = 4 * 1024;

    private static final int BUFFERED_BYTES = 32 * 1024;
    private static final int LARGE_WRITE_MILLIS_MAX = 5_000;

    @SuppressWarnings("ArrayRecordComponent")
    private record Queued(Exchange exchange, byte[] frame) {}

    private final Link link;
    private final OutputStream out;
    private final FairLock writing = new FairLock();

    private final ConcurrentLinkedQueue<Queued> queue = new ConcurrentLinkedQueue<>();
    private final AtomicLong bytesSinceReply = new AtomicLong();
    private final AtomicInteger queued = new AtomicInteger();
    private final AtomicReference<byte @Nullable []> queuedPing = new AtomicReference<>();

    /** Guarded by {@code writing}. It grows on demand, but stays below a large write. */
    private byte[] buffer = new byte[0];

    /** Whether a large write is in progress. */
    private volatile boolean mayBlock;

    FrameOutput(Link link, OutputStream out) {
        this.link = link;
        this.out = out;
    }

    /**
     * Queues a frame; the caller must then call {@link #flush}. Returns false if the frame is
     * large, the queue is full, or a large write is in progress: a caller that times out waiting
     * for that write should learn that nothing was sent.
     */
    boolean offer(Exchange exchange, byte[] frame) {
        if (frame.length >= LARGE_BYTES
                || !link.isOpen()
                || mayBlock
                || queued.get() >= ClientLimits.EXCHANGES_MAX) {
            return false;
        }
        queued.incrementAndGet();
        queue.add(new Queued(exchange, frame));
        return true;
    }

    /** Writes the queued frames, or leaves them to the thread that is writing. */
    void flush() {
        while ((!queue.isEmpty() || queuedPing.get() != null) && writing.tryLock()) {
            try {
                writeQueued();
            } catch (IOException e) {
                link.close(e);
            } finally {
                writing.unlock();
            }
        }
    }

    /** Notes that the server has sent something, and so is reading. */
    void replied() {
        bytesSinceReply.set(0);
    }

    /**
     * Writes a ping, also on a link that takes no requests, or leaves it to the thread that is
     * writing.
     */
    void ping(byte[] frame) {
        queuedPing.set(frame);
        flush();
    }

    /**
     * Writes a frame after those that are queued. Returns false if no byte of it was written,
     * because the link takes no requests or another thread was writing until the deadline.
     *
     * @param deadline null to not wait for another thread
     */
    boolean write(byte[] frame, @Nullable Deadline deadline) {
        if (!(deadline == null ? writing.tryLock() : writing.lock(deadline))) {
            return false;
        }
        boolean sent = false;
        try {
            writeQueued();
            if (link.isOpen()) {
                sent = true;
                writeGuarded(frame, frame.length);
            }
        } catch (IOException e) {
            link.close(e);
        } finally {
            writing.unlock();
            flush();
        }
        return sent;
    }

    /** Skips the frames of exchanges that were abandoned or lost while they were queued. */
    private void writeQueued() throws IOException {
        byte[] ping = queuedPing.get() == null ? null : queuedPing.getAndSet(null);
        if (ping != null) {
            writeGuarded(ping, ping.length);
        }
        int length = 0;
        for (Queued next = queue.poll(); next != null; next = queue.poll()) {
            queued.decrementAndGet();
            if (link.isInFlight(next.exchange())) {
                byte[] frame = next.frame();
                if (length + frame.length >= LARGE_BYTES) {
                    writeGuarded(buffer, length);
                    length = 0;
                }
                if (length + frame.length > buffer.length) {
                    buffer =
                            Arrays.copyOf(
                                    buffer, Math.min(2 * (length + frame.length), LARGE_BYTES));
                }
                System.arraycopy(frame, 0, buffer, length, frame.length);
                length += frame.length;
            }
        }
        if (length > 0) {
            writeGuarded(buffer, length);
        }
    }

    /**
     * A few small frames fit into the system's buffers even if the server does not read. Any other
     * write may block, and with it all other writers, so a timer closes the link if it takes too
     * long.
     */
    private void writeGuarded(byte[] bytes, int length) throws IOException {
        if (bytesSinceReply.addAndGet(length) < BUFFERED_BYTES && length < LARGE_BYTES) {
            out.write(bytes, 0, length);
            return;
        }
        Future<?> guard =
                Threads.later(
                        LARGE_WRITE_MILLIS_MAX,
                        () ->
                                link.close(
                                        new IOException(
                                                "write timed out: the server is not reading")));
        mayBlock = length >= LARGE_BYTES;
        try {
            out.write(bytes, 0, length);
        } finally {
            mayBlock = false;
            boolean unused = guard.cancel(false);
        }
    }
}
