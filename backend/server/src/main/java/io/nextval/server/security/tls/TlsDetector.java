package io.nextval.server.security.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Function;

/**
 * Detects TLS from the first byte of a connection, then replaces itself with the TLS handler,
 * removes itself, or refuses the connection. Confined to the connection's event loop.
 */
final class TlsDetector extends ByteToMessageDecoder {
    /**
     * The first byte of a TLS handshake. Client frames start with 0, and peer connections with N.
     */
    private static final byte TLS_HANDSHAKE = 22;

    private final @Nullable Function<Channel, @Nullable SslHandler> tls;
    private final boolean plainAllowed;
    private final Refusal refusal;
    private boolean refused;

    /**
     * Handles a connection that uses TLS where there is none, or lacks TLS where it is required.
     */
    interface Refusal {
        /** Closes the connection. */
        void refuse(ChannelHandlerContext context, boolean isTls);
    }

    /**
     * @param tls creates the TLS handler; null if TLS is not configured
     */
    TlsDetector(
            @Nullable Function<Channel, @Nullable SslHandler> tls,
            boolean plainAllowed,
            Refusal refusal) {
        this.tls = tls;
        this.plainAllowed = plainAllowed;
        this.refusal = refusal;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (refused) {
            in.skipBytes(in.readableBytes());
            return;
        }
        if (!in.isReadable()) {
            return;
        }
        boolean isTls = in.getByte(in.readerIndex()) == TLS_HANDSHAKE;
        if (isTls && tls != null) {
            SslHandler handler = tls.apply(context.channel());
            context.pipeline().addBefore(context.name(), null, new LingeringCloseHandler(handler));
            context.pipeline().replace(this, null, handler);
        } else if (!isTls && plainAllowed) {
            context.pipeline().remove(this);
        } else {
            refused = true;
            in.skipBytes(in.readableBytes());
            refusal.refuse(context, isTls);
        }
    }
}
