package io.nextval.server.endpoint.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.nextval.server.config.ServerLimits;

import java.util.List;

/**
 * Decodes the requests of a connection one at a time. While a request is being answered, those
 * after it stay undecoded and the socket is not read, so a pipeline of any depth takes only the
 * memory of one read. Confined to the connection's event loop.
 */
final class RequestDecoder extends HttpRequestDecoder {
    private static final int HEADER_BYTES_MAX = ServerLimits.HTTP_HEADER_BYTES.asInt();

    private static final int SMALL_BYTES_MAX = ServerLimits.HTTP_SMALL_REQUEST_BYTES.asInt();

    /** The heap that a decoded header takes besides its text. */
    private static final int LINE_BYTES = 128;

    private enum Mode {
        DECODING,
        PAUSED,
        DISCARDING
    }

    private Mode mode = Mode.DECODING;

    private final HttpConnections connections;
    private final PausableChannel channel;

    /** The estimated size of the current request, as far as it has been decoded. */
    private int requestBytes;

    RequestDecoder(HttpConnections connections, PausableChannel channel) {
        super(
                new HttpDecoderConfig()
                        .setMaxInitialLineLength(HEADER_BYTES_MAX)
                        .setMaxHeaderSize(HEADER_BYTES_MAX));
        this.connections = connections;
        this.channel = channel;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
            throws Exception {
        switch (mode) {
            case DECODING -> {
                int start = in.readerIndex();
                super.decode(context, in, out);
                count(context, in, start);
            }
            case DISCARDING -> in.skipBytes(in.readableBytes());
            case PAUSED -> {}
        }
    }

    /** Reports the request once it has become large. */
    private void count(ChannelHandlerContext context, ByteBuf in, int start) {
        if (requestBytes > SMALL_BYTES_MAX) {
            return;
        }
        for (int i = start; i < in.readerIndex(); i++) {
            requestBytes += in.getByte(i) == '\n' ? LINE_BYTES : 1;
        }
        if (requestBytes > SMALL_BYTES_MAX) {
            connections.holdLarge(context.channel());
        }
    }

    /** Stops after the request that has just been decoded. */
    void pause() {
        mode = Mode.PAUSED;
        channel.pause();
    }

    /**
     * Decodes the next request, and reads from the socket if it has not arrived yet. The caller
     * must not be within a read.
     */
    void resume(ChannelHandlerContext context) {
        ChannelHandlerContext own = context.pipeline().context(this);
        if (own == null || !context.channel().isActive() || mode == Mode.DISCARDING) {
            return;
        }
        mode = Mode.DECODING;
        requestBytes = 0;
        if (actualReadableBytes() > 0) {
            try {
                channelRead(own, Unpooled.EMPTY_BUFFER);
            } catch (Exception e) {
                own.fireExceptionCaught(e);
            }
        }
        if (mode == Mode.DECODING) {
            channel.resume();
        }
    }

    /** Discards all further input. */
    void discard() {
        mode = Mode.DISCARDING;
    }

    /** Also reads it, after the last reply. */
    void drain() {
        discard();
        channel.resume();
    }
}
