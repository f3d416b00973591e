package io.nextval.server.security.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.nextval.client.LogText;
import io.nextval.client.tls.TlsException;
import io.nextval.client.tls.TlsSettings;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.config.StartupException;
import io.nextval.server.config.TlsConfig;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Goodbye;
import io.nextval.wire.codec.FrameCodec;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import javax.net.ssl.SSLParameters;

/** A node's TLS for clients and for other nodes. Thread-safe. */
public final class ServerTls implements AutoCloseable {
    /** A node without any TLS. */
    public static final ServerTls OFF = new ServerTls(TlsConfig.Mode.OFF, null);

    private static final Logger LOG = LoggerFactory.getLogger(ServerTls.class);

    /** The ALPN name of a connection between nodes that carries only notices. */
    static final String NOTICES = "nextval-notices";

    private static final long PEER_HANDSHAKE_MILLIS = 5_000;
    static final int THREADS = 2;

    private final TlsConfig.Mode mode;
    private final @Nullable CertificateReloader files;
    private final LogRateLimiter gate = new LogRateLimiter();

    /** A separate pool, because unauthenticated clients may start many handshakes. */
    private final ThreadPoolExecutor clientHandshakes = handshakes("tls-client-handshake");

    private final ThreadPoolExecutor peerHandshakes = handshakes("tls-peer-handshake");

    private ServerTls(TlsConfig.Mode mode, @Nullable CertificateReloader files) {
        this.mode = mode;
        this.files = files;
    }

    private static ThreadPoolExecutor handshakes(String name) {
        ThreadPoolExecutor threads =
                new ThreadPoolExecutor(
                        THREADS,
                        THREADS,
                        10,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(ServerLimits.TLS_HANDSHAKES_WAITING.asInt()),
                        new DefaultThreadFactory(name, true),
                        (task, full) -> {
                            throw new RejectedExecutionException(
                                    "too many TLS handshakes are queued");
                        });
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    /**
     * Reads the files of the configuration.
     *
     * @throws StartupException if they cannot be used, with the remedy
     */
    public static ServerTls of(NodeConfig config) {
        TlsConfig tls = config.security().tls();
        Path cert = tls.cert();
        Path key = tls.key();
        if (cert == null || key == null) {
            return OFF;
        }
        PeerHosts hosts = new PeerHosts(config.peers().values());
        boolean alone = config.single() && config.join().isEmpty();
        String own = tls.ca() == null || alone ? null : config.raft().host();
        try {
            CertificateReloader files =
                    new CertificateReloader(
                            new TlsContexts.Files(cert, key, tls.ca(), own, hosts),
                            config.raft().host());
            if (config.peers().size() > 1 || !config.join().isEmpty()) {
                files.foundPeers();
            }
            return new ServerTls(tls.mode(), files);
        } catch (TlsException e) {
            throw new StartupException(
                    StartupException.EXIT_USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Sets the hosts of the cluster's nodes. From now on, the Raft port admits certificates for
     * these hosts and for the configured peers.
     */
    public void nodesAt(Collection<String> found) {
        if (files != null) {
            files.hosts().set(found);
        }
    }

    /** Notes that the cluster has other nodes, as that of a single node has after it has grown. */
    public void foundPeers() {
        if (files != null) {
            files.foundPeers();
        }
    }

    /** Returns the executor that computes handshakes with clients. */
    Executor clientHandshakes() {
        return clientHandshakes;
    }

    /** Whether the nodes use mutual TLS. */
    public boolean mutualBetweenNodes() {
        return files != null && files.current().peerServer() != null;
    }

    /** Returns the expiry of this node's certificate chain, and any fault of its files. */
    public CertificateStatus certificate() {
        return files == null ? CertificateStatus.NONE : files.status();
    }

    /** Describes the failure of a connection that this node opened to another node. */
    public String describeOutbound(Throwable failure) {
        return files == null || !TlsFailures.isRefusedCertificate(failure)
                ? TlsFailures.describe(failure)
                : "it refuses the certificate of this node. If this node is new or has moved, run"
                        + " ALTER CLUSTER ADD HOST '"
                        + files.raftHost()
                        + "' on the cluster; otherwise, the log of that node gives the reason";
    }

    /** Returns the settings with which this node's internal client connects to client ports. */
    public TlsSettings toCluster() {
        CertificateReloader watched = files;
        if (watched == null || mode == TlsConfig.Mode.OFF) {
            return new TlsSettings(TlsSettings.Mode.DISABLE, null, null, null);
        }
        return new TlsSettings(
                mode == TlsConfig.Mode.REQUIRE
                        ? TlsSettings.Mode.VERIFY_FULL
                        : TlsSettings.Mode.UNSET,
                null,
                null,
                null,
                () -> watched.current().toCluster());
    }

    /**
     * The first handler of a connection that forwards an unencrypted client to another node's
     * client port; null if the client ports have no TLS.
     */
    public @Nullable SslHandler forForwarding(ByteBufAllocator buffers, String host, int port) {
        CertificateReloader watched = files;
        return watched == null || mode == TlsConfig.Mode.OFF
                ? null
                : watched.current().forwarding().newHandler(buffers, host, port, clientHandshakes);
    }

    /** The first handler of a client's connection. */
    public ChannelHandler clientHandler() {
        CertificateReloader watched = files;
        Function<Channel, SslHandler> tls =
                watched == null || mode == TlsConfig.Mode.OFF
                        ? null
                        : channel -> client(channel, watched.current().clients());
        return new TlsDetector(tls, mode != TlsConfig.Mode.REQUIRE, this::refuseClient);
    }

    /** Whether clients must use TLS. */
    public boolean required() {
        return files != null && mode == TlsConfig.Mode.REQUIRE;
    }

    /** The first handler of a PostgreSQL connection, which starts with TLS or requests it later. */
    public ChannelHandler postgresHandler() {
        CertificateReloader watched = files;
        return new TlsDetector(
                watched == null || mode == TlsConfig.Mode.OFF ? null : this::postgres,
                true,
                (context, isTls) -> {
                    var unused = context.close();
                });
    }

    /** The handler for a PostgreSQL connection that requested TLS; null if TLS is unavailable. */
    public @Nullable SslHandler postgres(Channel channel) {
        CertificateReloader watched = files;
        if (watched == null || mode == TlsConfig.Mode.OFF) {
            return null;
        }
        SslHandler handler = client(channel, watched.current().clients());
        SSLParameters parameters = handler.engine().getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"postgresql"});
        handler.engine().setSSLParameters(parameters);
        return handler;
    }

    /** The first handler of an HTTP connection. It accepts plaintext, and TLS if configured. */
    public ChannelHandler httpHandler() {
        CertificateReloader watched = files;
        Function<Channel, SslHandler> tls =
                watched == null ? null : channel -> client(channel, watched.current().clients());
        return new TlsDetector(
                tls,
                true,
                (context, isTls) -> {
                    var unused = context.close();
                });
    }

    /**
     * The first handler of another node's connection to this one.
     *
     * @throws IllegalStateException unless {@link #mutualBetweenNodes}
     */
    public ChannelHandler fromPeer() {
        return new TlsDetector(
                channel -> fromPeer(channel, peers().peerServer()), false, this::refusePeer);
    }

    /**
     * The first handler of a connection to another node.
     *
     * @param host the peer's configured host, which its certificate must name
     * @throws IllegalStateException unless {@link #mutualBetweenNodes}
     */
    public SslHandler toPeer(ByteBufAllocator buffers, String host, int port) {
        SslContext context = present(peers().peerClient());
        SslHandler handler = context.newHandler(buffers, host, port, peerHandshakes);
        handler.setHandshakeTimeoutMillis(PEER_HANDSHAKE_MILLIS);
        return handler;
    }

    /**
     * Makes a connection to another node one that carries only notices. That node accepts it from a
     * host that it does not know, as a node that has lost its data directory must.
     */
    public static void offerNotices(SslHandler handler) {
        SSLParameters parameters = handler.engine().getSSLParameters();
        parameters.setApplicationProtocols(new String[] {NOTICES});
        handler.engine().setSSLParameters(parameters);
    }

    /** Whether the other end of a connection to the Raft port may not be a node of this cluster. */
    public static boolean carriesOnlyNotices(Channel channel) {
        SslHandler handler = channel.pipeline().get(SslHandler.class);
        return handler != null && NOTICES.equals(handler.engine().getApplicationProtocol());
    }

    private TlsContexts peers() {
        CertificateReloader watched = files;
        if (watched == null) {
            throw new IllegalStateException("TLS between nodes is not configured");
        }
        return watched.current();
    }

    private static SslContext present(@Nullable SslContext context) {
        if (context == null) {
            throw new IllegalStateException("TLS between nodes is not configured");
        }
        return context;
    }

    private SslHandler client(Channel channel, SslContext context) {
        SslHandler handler = context.newHandler(channel.alloc(), clientHandshakes);
        channel.attr(TlsPeer.NODES).set(files == null ? null : files.hosts());
        handler.setHandshakeTimeoutMillis(ServerLimits.HANDSHAKE_MILLIS.value());
        var unused =
                handler.handshakeFuture()
                        .addListener(
                                done -> {
                                    if (!done.isSuccess()) {
                                        clientFailed(channel, done.cause());
                                    }
                                });
        return handler;
    }

    private void clientFailed(Channel channel, Throwable cause) {
        String why = LogText.oneLine(TlsFailures.describe(cause));
        if (!(cause instanceof ClosedChannelException) && gate.opens("client " + why)) {
            LOG.info("TLS handshake with client {} failed: {}", channel.remoteAddress(), why);
        }
    }

    private SslHandler fromPeer(Channel channel, @Nullable SslContext context) {
        SslHandler handler = present(context).newHandler(channel.alloc(), peerHandshakes);
        handler.engine()
                .setHandshakeApplicationProtocolSelector(
                        (engine, offered) -> offered.contains(NOTICES) ? NOTICES : "");
        handler.setHandshakeTimeoutMillis(PEER_HANDSHAKE_MILLIS);
        var unused =
                handler.handshakeFuture()
                        .addListener(
                                done -> {
                                    if (!done.isSuccess()) {
                                        peerFailed(channel, done.cause());
                                    }
                                });
        return handler;
    }

    private void peerFailed(Channel channel, Throwable cause) {
        String why = LogText.oneLine(TlsFailures.describe(cause));
        if (!TlsFailures.isBrokenOff(cause)
                && gate.opens("peer " + host(channel.remoteAddress()) + why)) {
            LOG.warn(
                    "{} was refused at the Raft port because it is not a node of this"
                            + " cluster: {}",
                    channel.remoteAddress(),
                    why);
        }
    }

    private void refusePeer(ChannelHandlerContext context, boolean isTls) {
        SocketAddress from = context.channel().remoteAddress();
        if (gate.opens("plain peer " + host(from))) {
            LOG.warn(
                    "{} was refused at the Raft port: it does not use TLS. If it is a"
                            + " node, set its tls_cert, tls_key and tls_ca",
                    from);
        }
        var unused = context.close();
    }

    /** Sends a plain frame: a client without TLS can read it, and one with TLS fails at once. */
    private void refuseClient(ChannelHandlerContext context, boolean isTls) {
        Goodbye goodbye =
                isTls
                        ? new Goodbye(
                                SqlState.PROTOCOL_VIOLATION, "this server does not support TLS")
                        : new Goodbye(
                                SqlState.INVALID_AUTHORIZATION,
                                "this server requires TLS; set tls=verify-full in the URL, and"
                                        + " tlsRootCert to the PEM file of the CA that signed its certificate");
        byte[] frame = FrameCodec.encode(0, goodbye);
        var written = context.writeAndFlush(Unpooled.wrappedBuffer(frame));
        written.addListener(done -> end(context));
    }

    private static void end(ChannelHandlerContext context) {
        if (context.channel() instanceof SocketChannel socket) {
            var unused = socket.shutdownOutput();
        }
        var unused =
                context.executor()
                        .schedule(
                                () -> close(context),
                                LingeringCloseHandler.LINGER_MILLIS,
                                TimeUnit.MILLISECONDS);
    }

    private static void close(ChannelHandlerContext context) {
        var unused = context.close();
    }

    /** Stops polling the files; existing connections are not affected. */
    @Override
    public void close() {
        if (files != null) {
            files.close();
        }
    }

    private static String host(@Nullable SocketAddress address) {
        return address instanceof InetSocketAddress inet ? inet.getHostString() : "";
    }
}
