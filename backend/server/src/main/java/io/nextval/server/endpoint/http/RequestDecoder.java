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

    private enum Mode {
        DECODING,
        PAUSED,
        DISCARDING
    }

    private Mode mode = Mode.DECODING;

    RequestDecoder() {
        super(
                new HttpDecoderConfig()
                        .setMaxInitialLineLength(HEADER_BYTES_MAX)
                        .setMaxHeaderSize(HEADER_BYTES_MAX));
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
            throws Exception {
        switch (mode) {
            case DECODING -> super.decode(context, in, out);
            case DISCARDING -> in.skipBytes(in.readableBytes());
            case PAUSED -> {}
        }
    }

    /** Stops after the request that has just been decoded. */
    void pause(ChannelHandlerContext context) {
        mode = Mode.PAUSED;
        context.channel().config().setAutoRead(false);
    }

    /**
     * Decodes the next request, and reads from the socket if it has not arrived yet. The caller
     * must not be within a read.
     */
    void resume(ChannelHandlerContext context) {
        ChannelHandlerContext own = context.pipeline().context(this);
        if (own == null || !context.channel().isActive()) {
            return;
        }
        mode = Mode.DECODING;
        if (actualReadableBytes() > 0) {
            try {
                channelRead(own, Unpooled.EMPTY_BUFFER);
            } catch (Exception e) {
                own.fireExceptionCaught(e);
            }
        }
        if (mode == Mode.DECODING) {
            context.channel().config().setAutoRead(true);
        }
    }

    /** Discards all further input. */
    void discard() {
        mode = Mode.DISCARDING;
    }
}
