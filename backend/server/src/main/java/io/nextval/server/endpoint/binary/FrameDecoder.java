package io.nextval.server.endpoint.binary;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.endpoint.listener.LargeFrames;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.WireLimits;
import io.nextval.wire.codec.FrameCodec;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Splits the byte stream into frames and decodes them. A length is checked before anything is
 * buffered, and the limit is small until the handshake completes; see {@link WireLimits}. A large
 * frame must reserve memory from the node's pool, and must arrive before a deadline.
 */
final class FrameDecoder extends ByteToMessageDecoder {
    private final LargeFrames large;
    private int frameBytesMax = WireLimits.HANDSHAKE_FRAME_BYTES_MAX;
    private boolean discarding;

    /** The bytes reserved for an incomplete large frame; 0 if there is none. */
    private int coming;

    /** The bytes reserved for the last decoded frame; 0 if it was small. */
    private int held;

    private int frameBytes;
    private long readNanos;
    private @Nullable Future<?> deadline;

    FrameDecoder(LargeFrames large) {
        this.large = large;
    }

    /** Discards all further input, because the connection is about to close. */
    void discard() {
        discarding = true;
        giveUp();
    }

    /** The client has logged in: its frames may be large. */
    void handshakeDone() {
        frameBytesMax = WireLimits.FRAME_BYTES_MAX;
    }

    /** Returns the bytes reserved for the last decoded frame; the caller must release them. */
    int takeHeld() {
        int bytes = held;
        held = 0;
        return bytes;
    }

    /** Returns the length of the last decoded frame. */
    int frameBytes() {
        return frameBytes;
    }

    /** Returns the {@link System#nanoTime} at which the last decoded frame was fully read. */
    long readNanos() {
        return readNanos;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) throws Exception {
        readNanos = System.nanoTime();
        super.channelRead(context, bytes);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (discarding) {
            in.skipBytes(in.readableBytes());
            return;
        }
        if (in.readableBytes() < WireLimits.LENGTH_BYTES) {
            return;
        }
        int start = in.readerIndex();
        int length = FrameCodec.checkLength(in.getInt(start), frameBytesMax);
        int end = WireLimits.LENGTH_BYTES + length;
        if (length >= LargeFrames.LARGE_BYTES && coming == 0) {
            expect(context, length);
        }
        if (in.readableBytes() < end) {
            return;
        }
        in.skipBytes(end);
        held = coming;
        frameBytes = length;
        coming = 0;
        cancelDeadline();
        try {
            out.add(FrameCodec.decode(in.nioBuffer(start + WireLimits.LENGTH_BYTES, length)));
        } catch (RuntimeException e) {
            large.give(takeHeld());
            throw e;
        }
    }

    private void expect(ChannelHandlerContext context, int length) {
        if (!large.take(length)) {
            throw new LimitException(
                    SqlState.OUT_OF_MEMORY,
                    "large requests of "
                            + large.taken()
                            + " bytes are in progress, which leaves no memory for one of "
                            + length
                            + " bytes; send smaller requests, or try again soon");
        }
        coming = length;
        deadline =
                context.executor()
                        .schedule(
                                () -> late(context),
                                ServerLimits.LARGE_FRAME_MILLIS.value(),
                                TimeUnit.MILLISECONDS);
    }

    private void late(ChannelHandlerContext context) {
        if (coming != 0) {
            context.fireExceptionCaught(
                    new LimitException(
                            SqlState.PROTOCOL_VIOLATION,
                            "a frame of "
                                    + coming
                                    + " bytes was not complete within "
                                    + ServerLimits.LARGE_FRAME_MILLIS.value()
                                    + " ms"));
        }
    }

    private void cancelDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
    }

    private void giveUp() {
        large.give(coming);
        coming = 0;
        cancelDeadline();
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        giveUp();
    }
}
