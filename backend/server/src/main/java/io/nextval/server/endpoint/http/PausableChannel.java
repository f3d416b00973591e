package io.nextval.server.endpoint.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.List;

/**
 * A connection that reads nothing, not even the end of its input, while it is paused. Confined to
 * its event loop.
 *
 * <p>Turning Netty's auto-read off and on takes two system calls. Most clients are silent while
 * they wait for a reply, so auto-read is turned off only when something arrives during a pause.
 */
final class PausableChannel extends NioSocketChannel {
    private boolean paused;

    /** Accepts such connections. */
    static final class Acceptor extends NioServerSocketChannel {
        @Override
        protected int doReadMessages(List<Object> accepted) throws IOException {
            SocketChannel socket = javaChannel().accept();
            if (socket == null) {
                return 0;
            }
            accepted.add(new PausableChannel(this, socket));
            return 1;
        }
    }

    private PausableChannel(Channel parent, SocketChannel socket) {
        super(parent, socket);
    }

    void pause() {
        paused = true;
    }

    void resume() {
        paused = false;
        config().setAutoRead(true);
    }

    @Override
    protected int doReadBytes(ByteBuf into) throws Exception {
        if (!paused) {
            return super.doReadBytes(into);
        }
        config().setAutoRead(false);
        return 0;
    }

    /** The TLS handler asks for more input after a read without any. */
    @Override
    protected void doBeginRead() throws Exception {
        if (!paused) {
            super.doBeginRead();
        }
    }
}
