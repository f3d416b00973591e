package io.nextval.server.endpoint.listener;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.nextval.server.config.HeapPlan;
import io.nextval.server.config.ServerLimits;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits a node's memory for replies that clients have not read yet. Thread-safe.
 *
 * <p>A client that keeps up is never counted, because its replies leave with the flush. For a
 * slower client, the channel's pending bytes are sampled after each flush and once a second. The
 * sum may thus be too high for a moment, so it is recomputed before a connection is closed. Large
 * replies count from the moment they are encoded, since many may wait for one event loop.
 */
public final class UnreadReplies {
    private static final Logger LOG = LoggerFactory.getLogger(UnreadReplies.class);
    private static final long BYTES_MAX = HeapPlan.OF_JVM.unreadReplyBytes();
    private static final long READER_BYTES_MAX = ServerLimits.UNREAD_REPLY_BYTES.value();
    private static final long READER_MILLIS_MAX = ServerLimits.UNREAD_REPLY_MILLIS.value();
    private static final long STALLED_BYTES = 1 << 20;
    private static final long LOOK_MILLIS = 1_000;

    private final AtomicLong taken = new AtomicLong();
    private final Set<Reader> behind = ConcurrentHashMap.newKeySet();

    /** Replies were encoded, or, if negative, such replies have been written to their channel. */
    public void take(long bytes) {
        if (taken.addAndGet(bytes) > BYTES_MAX && bytes > 0) {
            makeRoom();
        }
    }

    /** Closes the clients that have left most unread for longest, until the rest fits. */
    private synchronized void makeRoom() {
        long now = System.nanoTime();
        List<Reader> readers = new ArrayList<>(behind);
        readers.forEach(reader -> reader.count(now));
        long excess = taken.get() - BYTES_MAX;
        if (excess <= 0) {
            return;
        }
        readers.forEach(reader -> reader.weigh(now));
        readers.sort(Comparator.comparingDouble(reader -> -reader.weight));
        for (Reader reader : readers) {
            if (excess > 0) {
                excess -= reader.unread;
                reader.close("unread replies use too much memory");
            }
        }
    }

    /** The reading end of one connection. */
    public final class Reader {
        private final Channel channel;
        private volatile long unread;
        private volatile long readNanos;
        private double weight;
        private boolean watched;
        private volatile boolean closed;

        public Reader(Channel channel) {
            this.channel = channel;
        }

        /** Samples the pending bytes. Called on the event loop, after a flush. */
        public void flushed() {
            if (unread == 0 && held() == 0) {
                return;
            }
            long now = System.nanoTime();
            if (!watched) {
                watched = true;
                readNanos = now;
                behind.add(this);
                lookLater();
            }
            if (count(now) > READER_BYTES_MAX) {
                close("the client does not read its replies");
            } else if (taken.get() > BYTES_MAX) {
                makeRoom();
            }
        }

        private void lookLater() {
            var unused =
                    channel.eventLoop().schedule(this::look, LOOK_MILLIS, TimeUnit.MILLISECONDS);
        }

        private void look() {
            long now = System.nanoTime();
            long left = count(now);
            if (left == 0) {
                watched = false;
                behind.remove(this);
                return;
            }
            if (left > STALLED_BYTES
                    && now - readNanos > TimeUnit.MILLISECONDS.toNanos(READER_MILLIS_MAX)) {
                close("the client has read nothing for " + READER_MILLIS_MAX + " ms");
            }
            lookLater();
        }

        /** What the channel holds; nothing once it is closed. */
        private long held() {
            ChannelOutboundBuffer buffer = channel.unsafe().outboundBuffer();
            return buffer == null ? 0 : buffer.totalPendingWriteBytes();
        }

        /** Brings {@code taken} up to date, the sum of all {@code unread}. */
        private synchronized long count(long nowNanos) {
            long left = held();
            if (left < unread) {
                readNanos = nowNanos;
            }
            taken.addAndGet(left - unread);
            unread = left;
            return left;
        }

        private void weigh(long nowNanos) {
            weight = (double) unread * Math.max(1, nowNanos - readNanos);
        }

        /** Bypasses the TLS handler, which would wait for the client to read its close_notify. */
        private void close(String why) {
            if (closed) {
                return;
            }
            closed = true;
            LOG.info("closing {}: {}", channel.remoteAddress(), why);
            ChannelHandlerContext first = channel.pipeline().firstContext();
            var unused = first == null ? channel.close() : first.close();
        }
    }
}
