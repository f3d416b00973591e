package io.nextval.server.sockets;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.nextval.server.config.ServerLimits;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Closes a connection so that the client receives all that was written to it. Netty drops the
 * unwritten output of a channel that closes, and the kernel drops the unsent output of a socket
 * that closes with unread input. So the output is written and ended first, and the input is read
 * until the client closes, or for a short time.
 */
public final class GracefulClose {
    private static final long LINGER_MILLIS = 500;

    private GracefulClose() {}

    /** Starts to close, on the event loop. The channel's handlers must discard further input. */
    public static void begin(Channel channel) {
        channel.config().setAutoRead(true);
        closeAfter(ServerLimits.UNREAD_REPLY_MILLIS.value(), channel);
        var unused =
                channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(done -> linger(channel));
    }

    private static void linger(Channel channel) {
        if (!(channel instanceof SocketChannel socket) || socket.isInputShutdown()) {
            close(channel);
            return;
        }
        socket.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
        SslHandler tls = socket.pipeline().get(SslHandler.class);
        var unused = tls == null ? socket.shutdownOutput() : tls.closeOutbound();
        closeAfter(LINGER_MILLIS, socket);
    }

    private static void closeAfter(long millis, Channel channel) {
        Future<?> deadline =
                channel.eventLoop().schedule(() -> close(channel), millis, TimeUnit.MILLISECONDS);
        var unused = channel.closeFuture().addListener(closed -> deadline.cancel(false));
    }

    private static void close(Channel channel) {
        var unused = channel.close();
    }
}
