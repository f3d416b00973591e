package io.nextval.server.endpoint.postgres.protocol;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.endpoint.listener.LargeFrames;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Splits a connection's bytes into messages. A length is checked before anything is buffered, and
 * the limit is small until the login completes. A large message must reserve memory from the port's
 * pool, and must arrive before a deadline.
 */
public final class FrontendDecoder extends ByteToMessageDecoder {
    private static final int LENGTH_BYTES = Integer.BYTES;
    private static final int BYTES_MAX = ServerLimits.POSTGRES_MESSAGE_BYTES.asInt();
    private static final int LOGIN_BYTES_MAX = ServerLimits.HANDSHAKE_FRAME_BYTES.asInt();

    private final LargeFrames large;
    private boolean started;
    private boolean discarding;
    private int bytesMax = LOGIN_BYTES_MAX;

    /** The bytes reserved for an incomplete large message; 0 if there is none. */
    private int coming;

    private @Nullable Future<?> deadline;

    public FrontendDecoder(LargeFrames large) {
        this.large = large;
    }

    /** Called after the StartupMessage; every later message has a type byte. */
    public void started() {
        started = true;
    }

    /** Raises the limit on the message length. */
    public void loggedIn() {
        bytesMax = BYTES_MAX;
    }

    /** Discards all further input. */
    public void discard() {
        discarding = true;
        giveUp();
    }

    /** Whether undecoded bytes are buffered. */
    public boolean hasMore() {
        return actualReadableBytes() > 0;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (discarding) {
            in.skipBytes(in.readableBytes());
            return;
        }
        int head = started ? 1 + LENGTH_BYTES : LENGTH_BYTES;
        if (in.readableBytes() < head) {
            return;
        }
        int start = in.readerIndex();
        int length = in.getInt(start + head - LENGTH_BYTES);
        if (length < LENGTH_BYTES || length > bytesMax) {
            throw new MalformedException(
                    "a message of "
                            + Integer.toUnsignedString(length)
                            + " bytes exceeds the limit of "
                            + bytesMax);
        }
        int end = head - LENGTH_BYTES + length;
        if (length >= LargeFrames.LARGE_BYTES && coming == 0) {
            expect(context, length);
        }
        if (in.readableBytes() < end) {
            return;
        }
        giveUp();
        char type = started ? (char) in.getByte(start) : 0;
        ByteBuf body = in.slice(start + head, length - LENGTH_BYTES);
        in.skipBytes(end);
        out.add(started ? FrontendReader.read(type, body) : FrontendReader.first(body));
    }

    private void expect(ChannelHandlerContext context, int length) {
        if (!large.take(length)) {
            throw new MalformedException(
                    SqlState.OUT_OF_MEMORY,
                    "too many large messages are in progress; try again soon");
        }
        coming = length;
        deadline =
                context.executor()
                        .schedule(
                                () -> {
                                    context.fireExceptionCaught(
                                            new MalformedException(
                                                    "timed out while receiving a large message"));
                                },
                                ServerLimits.LARGE_FRAME_MILLIS.value(),
                                TimeUnit.MILLISECONDS);
    }

    /** Releases the memory and the deadline of an incomplete message. */
    private void giveUp() {
        if (coming > 0) {
            large.give(coming);
            coming = 0;
        }
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        giveUp();
    }
}
