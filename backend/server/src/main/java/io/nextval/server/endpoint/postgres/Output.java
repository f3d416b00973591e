package io.nextval.server.endpoint.postgres;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.endpoint.listener.UnreadReplies;
import io.nextval.server.endpoint.postgres.protocol.ProtocolErrors;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.concurrent.TimeUnit;

/**
 * The output to a client. One thread writes at a time: the event loop, or the thread that runs the
 * client's statement, which waits here while the client does not read.
 */
final class Output {
    private static final int CHUNK_BYTES = 64 << 10;

    private final Channel channel;
    private final UnreadReplies.Reader reader;
    private @Nullable ByteBuf gathered;

    Output(Channel channel, UnreadReplies unread) {
        this.channel = channel;
        this.reader = unread.new Reader(channel);
    }

    /** Returns the buffer to write to; {@link #flush} sends it. */
    ByteBuf buffer() {
        ByteBuf buffer = gathered;
        if (buffer == null) {
            buffer = channel.alloc().buffer(256);
            gathered = buffer;
        }
        return buffer;
    }

    /** Whether the buffer is large enough to be flushed. */
    boolean isLarge() {
        return gathered != null && gathered.readableBytes() >= CHUNK_BYTES;
    }

    /** Sends what was written. */
    void flush() {
        ByteBuf buffer = gathered;
        if (buffer == null) {
            return;
        }
        gathered = null;
        var unused = channel.writeAndFlush(buffer);
        if (channel.eventLoop().inEventLoop()) {
            reader.flushed();
        }
    }

    /**
     * Called by a statement's thread between two rows: flushes a large buffer, and waits until the
     * channel is writable again.
     *
     * @throws SQLException if the client is gone, or reads nothing for too long
     */
    void rowDone() throws SQLException {
        if (!isLarge()) {
            return;
        }
        flush();
        long end =
                System.nanoTime()
                        + TimeUnit.MILLISECONDS.toNanos(ServerLimits.UNREAD_REPLY_MILLIS.value());
        while (!channel.isWritable() && channel.isActive()) {
            if (System.nanoTime() - end > 0) {
                var unused = channel.close();
            }
            awaitReading();
        }
        if (!channel.isActive()) {
            throw ProtocolErrors.of(
                    SqlState.CONNECTION_FAILURE, "the client does not read its rows");
        }
    }

    /** Waits until the client has read, or for a short time; the caller must check again. */
    @SuppressWarnings("WaitNotInLoop")
    private synchronized void awaitReading() throws SQLException {
        try {
            if (!channel.isWritable() && channel.isActive()) {
                wait(100);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ProtocolErrors.of(SqlState.ADMIN_SHUTDOWN, "the node is shutting down");
        }
    }

    /** Wakes the writer after the client has read or disconnected. Called on the event loop. */
    synchronized void read() {
        notifyAll();
    }

    /** Releases the buffer, after the last write. */
    void release() {
        if (gathered != null) {
            gathered.release();
            gathered = null;
        }
    }
}
