package io.nextval.server.endpoint.binary;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.nextval.client.connection.Dns;
import io.nextval.server.config.HeapPlan;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.security.tls.TlsPeer;
import io.nextval.wire.NodeInfo;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Connects to the client port of another node, for a client that cannot reach that node. A client
 * names only a node id; the address is the one that the catalog has for it. Thread-safe.
 *
 * <p>The connection carries none of this node's credentials, so the client has at the other node
 * only the privileges that its own login gives it there.
 */
final class Forwarder {
    private final ServerTls tls;
    private final int limit = HeapPlan.OF_JVM.forwardedConnections();
    private final Semaphore free = new Semaphore(limit);
    private volatile Supplier<List<NodeInfo>> nodes = List::of;

    Forwarder(ServerTls tls) {
        this.tls = tls;
    }

    /** Sets the source of the cluster's nodes, which must not block. */
    void nodes(Supplier<List<NodeInfo>> source) {
        nodes = source;
    }

    /**
     * Opens a channel on the client's event loop, and must be called there. The channel does not
     * read yet. The future fails with a message for the client, also if the client disconnects.
     */
    Future<Channel> connect(Channel client, String nodeId) {
        Promise<Channel> opened = client.eventLoop().newPromise();
        NodeInfo node =
                nodes.get().stream()
                        .filter(each -> each.id().equals(nodeId))
                        .findFirst()
                        .orElse(null);
        if (node == null) {
            return opened.setFailure(new IOException("this node knows no node with that id"));
        } else if (!free.tryAcquire()) {
            return opened.setFailure(
                    new IOException(
                            "this node forwards "
                                    + limit
                                    + " connections, which is its limit; use another node, or"
                                    + " let clients reach the advertised addresses"));
        }
        Attempt attempt = new Attempt(client, node, opened);
        var unusedClose = client.closeFuture().addListener(closed -> attempt.clientClosed());
        var unused =
                Dns.OF_THE_JVM
                        .find(node.host())
                        .whenCompleteAsync(attempt::resolved, client.eventLoop());
        return opened;
    }

    /** Tries the addresses of a node in turn. Confined to the client's event loop. */
    private final class Attempt {
        private final Channel client;
        private final NodeInfo node;
        private final Promise<Channel> opened;
        private @Nullable Channel channel;

        Attempt(Channel client, NodeInfo node, Promise<Channel> opened) {
            this.client = client;
            this.node = node;
            this.opened = opened;
        }

        void clientClosed() {
            free.release();
            fail(new IOException("the client has disconnected"));
        }

        void resolved(@Nullable List<InetAddress> addresses, @Nullable Throwable problem) {
            if (addresses != null) {
                connect(addresses);
            } else {
                fail(problem);
            }
        }

        private void connect(List<InetAddress> addresses) {
            if (opened.isDone()) {
                return;
            }
            ChannelFuture connecting =
                    new Bootstrap()
                            .group(client.eventLoop())
                            .channel(NioSocketChannel.class)
                            .option(ChannelOption.AUTO_READ, false)
                            .option(ChannelOption.TCP_NODELAY, true)
                            .option(ChannelOption.SO_KEEPALIVE, true)
                            .option(
                                    ChannelOption.CONNECT_TIMEOUT_MILLIS,
                                    ServerLimits.FORWARD_CONNECT_MILLIS.asInt())
                            .handler(new Failures())
                            .connect(addresses.get(0), node.port());
            channel = connecting.channel();
            var unused =
                    connecting.addListener(
                            done -> {
                                if (done.isSuccess()) {
                                    secure(connecting.channel());
                                } else if (addresses.size() > 1) {
                                    connect(addresses.subList(1, addresses.size()));
                                } else {
                                    fail(done.cause());
                                }
                            });
        }

        /** A client without TLS has trusted its own path, but not the network between the nodes. */
        private void secure(Channel connected) {
            SslHandler handler =
                    TlsPeer.encrypted(client)
                            ? null
                            : tls.forForwarding(connected.alloc(), node.host(), node.port());
            if (handler == null) {
                opened.trySuccess(connected);
                return;
            }
            connected.pipeline().addFirst(handler);
            var unused =
                    handler.handshakeFuture()
                            .addListener(
                                    done -> {
                                        if (done.isSuccess()) {
                                            opened.trySuccess(connected);
                                        } else {
                                            fail(done.cause());
                                        }
                                    });
        }

        private void fail(@Nullable Throwable cause) {
            String message =
                    "this node cannot reach it at its advertised address %s:%s (%s); check its setting advertise"
                            .formatted(
                                    node.host(),
                                    node.port(),
                                    cause == null ? "" : cause.getMessage());
            if (opened.tryFailure(new IOException(message, cause)) && channel != null) {
                var unused = channel.close();
            }
        }

        /** Handles the errors of a channel that has no {@link Relay} yet. */
        private final class Failures extends ChannelInboundHandlerAdapter {
            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                if (opened.isSuccess()) {
                    context.fireExceptionCaught(cause);
                } else {
                    fail(cause);
                }
            }
        }
    }
}
