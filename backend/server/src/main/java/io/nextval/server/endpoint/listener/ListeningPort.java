package io.nextval.server.endpoint.listener;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.threads.EventLoops;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * A port that admits client connections. It has its own event loops, so that no port slows another.
 * The node opens and closes it.
 */
public class ListeningPort implements AutoCloseable {
    private static final int BACKLOG = 1024;

    private final EventLoopGroup loops;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final Channel server;
    private final HostPort address;

    /**
     * The properties that distinguish a port.
     *
     * @param name the name of its address in messages
     * @param option the command-line option that sets its address
     * @param threads the name of its event loops
     * @param unreadReplies the unread output at which reading from a client pauses
     */
    public record Kind(
            String name,
            String option,
            String threads,
            int eventLoops,
            WriteBufferWaterMark unreadReplies) {}

    /**
     * Binds the port and starts to serve.
     *
     * @param handlers adds the handlers of an admitted connection
     * @throws StartupException with exit code 4 if the address cannot be bound
     */
    protected ListeningPort(
            HostPort listen,
            Kind kind,
            Admission admission,
            BiConsumer<ChannelPipeline, Admission.Place> handlers) {
        loops = EventLoops.ofPort(kind.threads(), kind.eventLoops());
        ServerBootstrap bootstrap =
                new ServerBootstrap()
                        .group(loops)
                        .channelFactory((ChannelFactory<Acceptor>) Acceptor::new)
                        .option(ChannelOption.SO_REUSEADDR, true)
                        .option(ChannelOption.SO_BACKLOG, BACKLOG)
                        .childOption(ChannelOption.TCP_NODELAY, true)
                        .childOption(ChannelOption.SO_KEEPALIVE, true)
                        .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, kind.unreadReplies())
                        .childHandler(
                                new ChannelInitializer<SocketChannel>() {
                                    @Override
                                    protected void initChannel(SocketChannel channel) {
                                        open(channel, admission, handlers);
                                    }
                                });
        var bound = bootstrap.bind(listen.toSocketAddress()).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            stopLoops();
            throw new StartupException(
                    StartupException.EXIT_ADDRESS,
                    "the %s %s cannot be bound (%s); choose another with %s, or port 0"
                            .formatted(
                                    kind.name(), listen, bound.cause().getMessage(), kind.option()),
                    bound.cause());
        }
        server = bound.channel();
        address = listen.withPort(((InetSocketAddress) server.localAddress()).getPort());
    }

    /** Makes the handlers of a new connection, or closes it at once if too many are refused. */
    private void open(
            SocketChannel channel,
            Admission admission,
            BiConsumer<ChannelPipeline, Admission.Place> handlers) {
        Admission.Place place = admission.enter(ClientAddresses.network(channel.remoteAddress()));
        if (place.verdict() == Admission.Verdict.CLOSED) {
            var unused = channel.close();
            return;
        }
        connections.add(channel);
        handlers.accept(channel.pipeline(), place);
    }

    /** Returns the bound address, with the actual port. */
    public final HostPort address() {
        return address;
    }

    /** How many clients are connected. */
    public final int connections() {
        return connections.size();
    }

    /** Closes the listening socket. The connections stay open. */
    protected final void stopAccepting() {
        if (server.isOpen()) {
            // The JDK defers closing a socket that is registered with a selector.
            server.deregister().awaitUninterruptibly();
            server.close().awaitUninterruptibly();
        }
    }

    /** Passes a user event to the handlers of every connection. */
    protected final void fireEvent(Object event) {
        connections.forEach(channel -> channel.pipeline().fireUserEventTriggered(event));
    }

    /** Waits until the current connections have closed, or until a {@link System#nanoTime}. */
    protected final void awaitDisconnection(long deadlineNanos) {
        connections
                .newCloseFuture()
                .awaitUninterruptibly(
                        Math.max(0, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        stopAccepting();
        connections.close().awaitUninterruptibly(2, TimeUnit.SECONDS);
        stopLoops();
    }

    private void stopLoops() {
        loops.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(3, TimeUnit.SECONDS);
    }

    /**
     * Accepts the backlog just before it closes. The kernel would reset those connections, and
     * libpq tries its next host after a refused connection, but not after a reset one.
     */
    private static final class Acceptor extends NioServerSocketChannel {
        @Override
        protected void doClose() throws Exception {
            List<Object> accepted = new ArrayList<>();
            try {
                boolean more = isActive();
                while (more && accepted.size() < BACKLOG) {
                    more = doReadMessages(accepted) > 0;
                }
            } finally {
                super.doClose();
                for (Object connection : accepted) {
                    pipeline().fireChannelRead(connection);
                }
            }
        }
    }
}
