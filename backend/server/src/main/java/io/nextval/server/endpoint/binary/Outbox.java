package io.nextval.server.endpoint.binary;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.endpoint.listener.LargeFrames;
import io.nextval.server.endpoint.listener.MemoryPool;
import io.nextval.server.endpoint.listener.UnreadReplies;
import io.nextval.server.instruments.Meters;
import io.nextval.server.threads.DeferredWakeUps;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Retry;
import io.nextval.wire.WireException;
import io.nextval.wire.codec.FrameCodec;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Queues the replies for one channel. The thread that has a reply encodes and adds it. The event
 * loop wakes and flushes once for all queued replies.
 *
 * <p>{@code scheduled} is lowered before the queue is drained, so a reply that is added during the
 * drain is either seen by it or schedules the next one.
 */
final class Outbox {
    private static final int REQUESTS_MAX = ServerLimits.REQUESTS_PER_CONNECTION.asInt();

    /** Small replies share a buffer of this size, because each write to the channel is costly. */
    private static final int SHARED_BYTES = 1_024;

    private final ConcurrentLinkedQueue<ClientCall> queue = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final AtomicInteger unanswered = new AtomicInteger();
    private final Channel channel;
    private final ClientInfo client;
    private final boolean marksRefusals;
    private final LargeFrames large;
    private final MemoryPool statements;
    private final Meters meters;
    private final UnreadReplies unread;
    private final UnreadReplies.Reader reader;

    Outbox(Channel channel, ClientInfo client, boolean marksRefusals, ListenerContext shared) {
        this.channel = channel;
        this.client = client;
        this.marksRefusals = marksRefusals;
        this.large = shared.large();
        this.statements = shared.statements();
        this.meters = shared.meters();
        this.unread = shared.unread();
        this.reader = unread.new Reader(channel);
    }

    /**
     * Counts a call until it is answered. On the event loop.
     *
     * @return false if too many calls are outstanding; the caller must then reject this one
     */
    boolean begin() {
        return unanswered.incrementAndGet() <= REQUESTS_MAX;
    }

    ClientInfo client() {
        return client;
    }

    /** Whether the client has asked to be told which failures do not come from the log. */
    boolean marksRefusals() {
        return marksRefusals;
    }

    /** Sends the answer to a call that was begun. Thread-safe. */
    void reply(ClientCall call, int requestId, Frame frame) {
        if (channel.isActive()) {
            send(call, encode(requestId, frame));
        } else {
            call.end(meters, System.nanoTime());
        }
        unanswered.decrementAndGet();
        if (call.statementBytes() != 0) {
            statements.give(call.statementBytes());
        }
        if (call.largeFrameBytes() != 0) {
            large.give(call.largeFrameBytes());
        }
    }

    private void send(ClientCall call, byte[] encoded) {
        if (encoded.length >= LargeFrames.LARGE_BYTES) {
            unread.take(encoded.length);
        }
        call.setReply(encoded);
        queue.add(call);
        if (scheduled.compareAndSet(false, true)) {
            DeferredWakeUps.run(this::wake);
        }
    }

    private void wake() {
        try {
            channel.eventLoop().execute(this::drain);
        } catch (RejectedExecutionException e) {
            // The node is closing, and so is the channel.
        }
    }

    private byte[] encode(int requestId, Frame frame) {
        try {
            return FrameCodec.encode(requestId, frame);
        } catch (WireException e) {
            return FrameCodec.encode(requestId, unsendable(e));
        }
    }

    private static Failure unsendable(WireException e) {
        return new Failure(
                SqlState.PROGRAM_LIMIT,
                Retry.NEVER,
                "the result cannot be sent: " + e.getMessage(),
                "",
                "Select fewer rows, for example with LIMIT.",
                0);
    }

    private void write(ByteBuf bytes) {
        var unused = channel.write(bytes, channel.voidPromise());
    }

    private void drain() {
        scheduled.set(false);
        long now = System.nanoTime();
        boolean any = false;
        long largeBytes = 0;
        ByteBuf small = null;
        for (ClientCall call = queue.poll(); call != null; call = queue.poll()) {
            byte[] frame = call.reply();
            if (small != null && frame.length > small.writableBytes()) {
                write(small);
                small = null;
            }
            if (small == null && frame.length < SHARED_BYTES && !queue.isEmpty()) {
                small = channel.alloc().ioBuffer(SHARED_BYTES);
            }
            if (small == null) {
                write(Unpooled.wrappedBuffer(frame));
            } else {
                small.writeBytes(frame);
            }
            call.end(meters, now);
            any = true;
            if (frame.length >= LargeFrames.LARGE_BYTES) {
                largeBytes += frame.length;
            }
        }
        if (small != null) {
            write(small);
        }
        if (largeBytes != 0) {
            unread.take(-largeBytes);
        }
        if (any) {
            channel.flush();
            reader.flushed();
        }
    }
}
