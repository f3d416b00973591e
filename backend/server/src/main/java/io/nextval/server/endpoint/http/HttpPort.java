package io.nextval.server.endpoint.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.util.concurrent.Promise;
import io.nextval.client.settings.Password;
import io.nextval.server.config.HeapPlan;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.StartupException;
import io.nextval.server.instruments.ClientActivity;
import io.nextval.server.security.auth.Authenticator;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.sockets.WrongProtocolHint;
import io.nextval.server.threads.EventLoops;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The HTTP port of a node. {@code /health/live} returns 200 while the process runs. {@code
 * /health/ready} returns 200 while the node can serve numbers, and otherwise 503 with the reason.
 * Health checks require no login; {@link HttpAuthorizer} guards the handlers registered with {@link
 * #addPage} and {@link #setApi}.
 *
 * <p>An orchestrator restarts a node that does not respond on this port, so the port never waits
 * for a client: all connections share one event loop, and {@link HttpConnections} closes slow ones.
 */
public final class HttpPort implements AutoCloseable {
    private static final int PARAMETERS_MAX = 16;

    /** The time that running API calls have to finish when the node stops. */
    private static final long CALLS_MILLIS = 2_000;

    private final EventLoopGroup loop = EventLoops.ofPort("http", 1);
    private final HttpConnections connections;
    private final Map<String, HttpHandler> healthChecks = new ConcurrentHashMap<>();
    private final Map<String, HttpHandler> pages = new ConcurrentHashMap<>();
    private final Set<String> confidential = ConcurrentHashMap.newKeySet();
    private final Downloads downloads = new Downloads();
    private final Channel server;
    private final HostPort address;
    private final HttpAuthorizer authorizer;
    private final ApiDispatcher apiDispatcher;

    /**
     * Binds the address and starts to serve.
     *
     * @param missing returns why the node is not ready, or an empty string; called on the event
     *     loop, and must complete within a second
     * @throws StartupException with exit code 4 if the address cannot be bound
     */
    public HttpPort(
            HostPort http,
            SecurityConfig security,
            Authenticator authenticator,
            ServerTls tls,
            Supplier<CompletableFuture<String>> missing) {
        this(http, security, authenticator, tls, missing, HeapPlan.OF_JVM.connections());
    }

    /**
     * @param limit of the idle connections, and separately of the API calls in progress
     */
    HttpPort(
            HostPort http,
            SecurityConfig security,
            Authenticator authenticator,
            ServerTls tls,
            Supplier<CompletableFuture<String>> missing,
            int limit) {
        connections = new HttpConnections(limit);
        healthChecks.put("/health/live", request -> HttpReply.text(200, "live").now());
        check("/health/ready", missing);
        InetSocketAddress wanted = http.toSocketAddress();
        boolean loopback = !wanted.isUnresolved() && wanted.getAddress().isLoopbackAddress();
        authorizer = new HttpAuthorizer(loopback, security, authenticator);
        apiDispatcher = new ApiDispatcher(authorizer);
        ServerBootstrap bootstrap =
                new ServerBootstrap()
                        .group(loop)
                        .channelFactory(
                                (ChannelFactory<ServerChannel>) PausableChannel.Acceptor::new)
                        .option(ChannelOption.SO_REUSEADDR, true)
                        .option(ChannelOption.SO_BACKLOG, limit)
                        .childHandler(
                                new ChannelInitializer<PausableChannel>() {
                                    @Override
                                    protected void initChannel(PausableChannel channel) {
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
        healthChecks.put(path, request -> problem.get().thenApply(HttpPort::readiness));
    }

    private static HttpReply readiness(String lacking) {
        return lacking.isEmpty()
                ? HttpReply.text(200, "ready")
                : HttpReply.text(503, "not ready: " + lacking);
    }

    private void open(PausableChannel channel, ServerTls tls) {
        connections.admit(channel);
        RequestDecoder decoder = new RequestDecoder(connections, channel);
        channel.pipeline()
                .addLast(new WrongProtocolHint(WrongProtocolHint.Port.HTTP))
                .addLast(tls.httpHandler())
                .addLast(decoder)
                .addLast(new HttpResponseEncoder())
                .addLast(new HttpExchanges(connections, decoder, this::answer));
    }

    /** Registers the handler of a path. Thread-safe. */
    public void addPage(String path, HttpHandler handler) {
        pages.put(path, handler);
    }

    /**
     * Adds a page that shows what privileges protect, and so always requires a login. Thread-safe.
     */
    public void addConfidentialPage(String path, HttpHandler handler) {
        confidential.add(path);
        pages.put(path, handler);
    }

    /** Adds a confidential page whose reply is large: see {@link Downloads}. Thread-safe. */
    public void addDownload(String path, HttpHandler handler) {
        downloads.add(path);
        addConfidentialPage(path, handler);
    }

    /**
     * Registers the handler of all paths under {@code /v1}, which reports errors as {@link
     * ProblemDetails}. Thread-safe.
     */
    public void setApi(HttpHandler api) {
        apiDispatcher.setApi(api);
    }

    private CompletableFuture<HttpReply> answer(Channel channel, HttpRequest request, String body) {
        if (ApiDispatcher.isApiRequest(request)) {
            return connections.isStopping()
                    ? HttpExchanges.stopping().now()
                    : apiDispatcher.answer(channel, request, body);
        }
        QueryStringDecoder uri =
                new QueryStringDecoder(request.uri(), StandardCharsets.UTF_8, true, PARAMETERS_MAX);
        String path;
        Map<String, List<String>> parameters;
        try {
            path = uri.path();
            parameters = uri.parameters();
        } catch (IllegalArgumentException e) {
            return HttpReply.text(400, "the URL is malformed").now();
        }
        HttpHandler healthCheck = healthChecks.get(path);
        if (healthCheck != null) {
            return healthCheck.handle(pageRequest(request, parameters, SessionUser.nobody("")));
        }
        return authorizer.authorizePage(
                channel,
                request,
                confidential.contains(path),
                user -> {
                    HttpHandler page = pages.get(path);
                    return page == null
                            ? HttpReply.text(404, "page not found; the status page is at /").now()
                            : downloads.limit(
                                    path,
                                    channel,
                                    () -> page.handle(pageRequest(request, parameters, user)));
                });
    }

    private static AuthorizedRequest pageRequest(
            HttpRequest request, Map<String, List<String>> parameters, SessionUser user) {
        return new AuthorizedRequest(
                request.method().name(),
                List.of(),
                parameters,
                user,
                Password.NONE,
                request.headers());
    }

    /** Returns the bound address, with the actual port. */
    public HostPort address() {
        return address;
    }

    /**
     * Refuses further API calls with 503, and waits for at most two seconds until the running ones
     * are answered, so that their clients lose no number. Only the first call waits.
     */
    public void awaitCalls() {
        if (!connections.isStopping()) {
            Promise<Boolean> answered = loop.next().newPromise();
            loop.execute(() -> connections.stop(() -> answered.trySuccess(true)));
            answered.awaitUninterruptibly(CALLS_MILLIS);
        }
    }

    @Override
    public void close() {
        awaitCalls();
        server.close().awaitUninterruptibly();
        stop();
    }

    private void stop() {
        authorizer.close();
        loop.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(3, TimeUnit.SECONDS);
    }

    /** Counts the API requests for {@code nextval.clients}. */
    public void countClientsIn(ClientActivity activity) {
        apiDispatcher.countClientsIn(activity);
    }
}
