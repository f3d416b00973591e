package io.nextval.server.security.tls;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;

import java.util.concurrent.TimeUnit;

/**
 * Delays closing a connection after a failed TLS handshake, so that the alert reaches the peer.
 * Closing a socket with unread input resets the connection, which can discard the alert. Confined
 * to the connection's event loop.
 */
final class LingeringCloseHandler extends ChannelDuplexHandler {
    static final long LINGER_MILLIS = 500;

    private final SslHandler tls;
    private boolean closing;

    LingeringCloseHandler(SslHandler tls) {
        this.tls = tls;
    }

    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        boolean failed = tls.handshakeFuture().isDone() && !tls.handshakeFuture().isSuccess();
        if (closing || !failed || !(context.channel() instanceof SocketChannel socket)) {
            var unused = context.close(promise);
            return;
        }
        closing = true;
        var unused = socket.shutdownOutput().addListener(done -> closeLater(context, promise));
    }

    private static void closeLater(ChannelHandlerContext context, ChannelPromise promise) {
        var unused =
                context.executor()
                        .schedule(
                                () -> end(context, promise), LINGER_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static void end(ChannelHandlerContext context, ChannelPromise promise) {
        var unused = context.close(promise);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (closing) {
            ReferenceCountUtil.release(message);
        } else {
            context.fireChannelRead(message);
        }
    }
}
