package io.nextval.server.endpoint.binary;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.WriteBufferWaterMark;
import io.nextval.server.config.ServerLimits;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * One end of a forwarded connection: it writes the bytes that its channel reads to the other end,
 * without looking at them. Confined to the event loop that both channels share.
 *
 * <p>An end reads only while the other can write, so a slow reader slows the writer and costs no
 * memory. An end that does not read cannot notice that its peer has gone, so that state has a time
 * limit. Each end closes when the other has.
 */
final class Relay extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(Relay.class);
    private static final WriteBufferWaterMark UNWRITTEN =
            new WriteBufferWaterMark(16 << 10, 32 << 10);

    private final Channel other;
    private @Nullable Future<?> stalled;

    Relay(Channel other) {
        this.other = other;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        context.channel().config().setWriteBufferWaterMark(UNWRITTEN).setAutoRead(true);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        var unused = other.write(bytes).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        other.flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        Channel own = context.channel();
        other.config().setAutoRead(own.isWritable());
        cancelStall();
        if (!own.isWritable()) {
            stalled = closeLater(own);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        cancelStall();
        if (other.isActive()) {
            Future<?> limit = closeLater(other);
            var unusedListener = other.closeFuture().addListener(done -> limit.cancel(false));
            var unused =
                    other.writeAndFlush(Unpooled.EMPTY_BUFFER)
                            .addListener(ChannelFutureListener.CLOSE);
        }
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("closing the forwarded connection {}", context.channel(), cause);
        close(context.channel());
    }

    private void cancelStall() {
        if (stalled != null) {
            stalled.cancel(false);
            stalled = null;
        }
    }

    private static Future<?> closeLater(Channel channel) {
        return channel.eventLoop()
                .schedule(
                        () -> close(channel),
                        ServerLimits.FORWARDED_STALL_MILLIS.value(),
                        TimeUnit.MILLISECONDS);
    }

    private static void close(Channel channel) {
        var unused = channel.close();
    }
}
