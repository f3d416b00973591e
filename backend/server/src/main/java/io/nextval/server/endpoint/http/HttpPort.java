package io.nextval.server.endpoint.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.flow.FlowControlHandler;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.config.StartupException;
import io.nextval.server.security.auth.Authenticator;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.threads.EventLoops;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The listening HTTP port of a node. {@code /health/live} answers 200 while the process works,
 * {@code /health/ready} 200 while the node can serve numbers, else 503 and what is missing. Nobody
 * has to log in to ask that. What {@link #show} and {@link #serve} hang in is for those that {@link
 * HttpAuthorizer} lets in.
 *
 * <p>An orchestrator restarts a node that does not answer here. So nothing waits for a client: all
 * connections are on one event loop, and {@link HttpConnections} ends those that are slow.
 */
public final class HttpPort implements AutoCloseable {
    private static final int PARAMETERS_MAX = 16;
    private static final int HEADER_BYTES_MAX = ServerLimits.HTTP_HEADER_BYTES.asInt();

    private final EventLoopGroup loop = EventLoops.of("http", 1);
    private final HttpConnections connections = new HttpConnections();
    private final Map<String, HttpResource> forEverybody = new ConcurrentHashMap<>();
    private final Map<String, HttpResource> shown = new ConcurrentHashMap<>();
    private final Channel server;
    private final HostPort address;
    private final HttpAuthorizer authorizer;
    private final HttpCalls calls;

    /**
     * Binds the address and answers.
     *
     * @param missing says what the node lacks to be ready, empty for nothing; asked on the event
     *     loop, and must answer within a second
     * @throws StartupException with exit code 4 if the address cannot be bound
     */
    public HttpPort(
            HostPort http,
            SecurityConfig security,
            Authenticator authenticator,
            ServerTls tls,
            Supplier<CompletableFuture<String>> missing) {
        forEverybody.put("/health/live", question -> HttpReply.text(200, "live").now());
        check("/health/ready", missing);
        InetSocketAddress wanted = http.toSocketAddress();
        boolean loopback = !wanted.isUnresolved() && wanted.getAddress().isLoopbackAddress();
        authorizer = new HttpAuthorizer(loopback, security, authenticator);
        calls = new HttpCalls(authorizer);
        ServerBootstrap bootstrap =
                new ServerBootstrap()
                        .group(loop)
                        .channel(NioServerSocketChannel.class)
                        .option(ChannelOption.SO_REUSEADDR, true)
                        .option(ChannelOption.SO_BACKLOG, ServerLimits.HTTP_CONNECTIONS.asInt())
                        .childHandler(
                                new ChannelInitializer<Channel>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        open(channel, tls);
                                    }
                                });
        var bound = bootstrap.bind(wanted).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            stop();
            throw new StartupException(
                    StartupException.EXIT_ADDRESS,
                    "the HTTP address "
                            + http
                            + " cannot be bound ("
                            + bound.cause().getMessage()
                            + "); choose another with --http, or port 0",
                    bound.cause());
        }
        server = bound.channel();
        address = http.withPort(((InetSocketAddress) server.localAddress()).getPort());
    }

    /**
     * Adds a health check that needs no login: 200 if there is no problem, else 503 with it.
     *
     * @param problem asked on the event loop, and must answer within a second
     */
    public void check(String path, Supplier<CompletableFuture<String>> problem) {
        forEverybody.put(path, question -> problem.get().thenApply(HttpPort::readiness));
    }

    private static HttpReply readiness(String lacking) {
        return lacking.isEmpty()
                ? HttpReply.text(200, "ready")
                : HttpReply.text(503, "not ready: " + lacking);
    }

    private void open(Channel channel, ServerTls tls) {
        connections.admit(channel);
        HttpDecoderConfig limits =
                new HttpDecoderConfig()
                        .setMaxInitialLineLength(HEADER_BYTES_MAX)
                        .setMaxHeaderSize(HEADER_BYTES_MAX);
        channel.pipeline()
                .addLast(tls.httpHandler())
                .addLast(new HttpServerCodec(limits))
                .addLast(new FlowControlHandler())
                .addLast(new HttpExchanges(connections, this::answer));
    }

    /** Has a resource answer for a path. Any thread, at any time. */
    public void show(String path, HttpResource resource) {
        shown.put(path, resource);
    }

    /** Has an API answer calls, which are below {@code /v1}. Any thread, at any time. */
    public void serve(HttpApi api) {
        calls.serve(api);
    }

    private CompletableFuture<HttpReply> answer(Channel channel, HttpRequest request, String body) {
        if (HttpCalls.at(request)) {
            return calls.answer(channel, request, body);
        }
        QueryStringDecoder uri =
                new QueryStringDecoder(request.uri(), StandardCharsets.UTF_8, true, PARAMETERS_MAX);
        String path;
        Map<String, String> parameters = new HashMap<>();
        try {
            path = uri.path();
            uri.parameters().forEach((name, values) -> parameters.put(name, values.get(0)));
        } catch (IllegalArgumentException e) {
            return HttpReply.text(400, "the address is malformed").now();
        }
        HttpResource open = forEverybody.get(path);
        if (open != null) {
            return open.answer(
                    new HttpQuestion(path, parameters, SessionUser.nobody(""), request.headers()));
        }
        return authorizer.enter(
                channel,
                request,
                user -> {
                    HttpResource resource = shown.get(path);
                    return resource == null
                            ? HttpReply.text(404, "there is no such page; begin at /").now()
                            : resource.answer(
                                    new HttpQuestion(path, parameters, user, request.headers()));
                });
    }

    /** The address that is listened on, with the real port. */
    public HostPort address() {
        return address;
    }

    @Override
    public void close() {
        server.close().awaitUninterruptibly();
        stop();
    }

    private void stop() {
        authorizer.close();
        loop.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(3, TimeUnit.SECONDS);
    }
}
