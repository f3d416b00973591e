package io.nextval.server.endpoint.listener;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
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
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * A port that clients connect to: lets them in, and has event loops of its own, so that no port
 * slows another. Opened and closed by the node.
 */
public class ListeningPort implements AutoCloseable {
    private final EventLoopGroup loops;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final Channel server;
    private final HostPort address;

    /**
     * What tells one port from the others.
     *
     * @param name of its address, in messages
     * @param option of the command line that gives it another address
     * @param threads name of its event loops
     * @param unreadReplies how much a client may leave unread before it is read from no more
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
     * @param handlers adds those of a connection that was let in
     * @throws StartupException with exit code 4 if the address cannot be bound
     */
    protected ListeningPort(
            HostPort listen,
            Kind kind,
            Admission admission,
            BiConsumer<ChannelPipeline, Admission.Place> handlers) {
        loops = EventLoops.of(kind.threads(), kind.eventLoops());
        ServerBootstrap bootstrap =
                new ServerBootstrap()
                        .group(loops)
                        .channel(NioServerSocketChannel.class)
                        .option(ChannelOption.SO_REUSEADDR, true)
                        .option(ChannelOption.SO_BACKLOG, 1024)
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

    /** The address that is listened on, with the real port. */
    public final HostPort address() {
        return address;
    }

    /** How many clients are connected. */
    public final int connections() {
        return connections.size();
    }

    @Override
    public final void close() {
        server.close().awaitUninterruptibly();
        connections.close().awaitUninterruptibly(2, TimeUnit.SECONDS);
        stopLoops();
    }

    private void stopLoops() {
        loops.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(3, TimeUnit.SECONDS);
    }
}
