package io.nextval.server.endpoint.gateway;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.Client;
import io.nextval.client.calls.Clients;
import io.nextval.client.calls.DrawListener;
import io.nextval.client.calls.PendingDraw;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.client.reserve.ReserveSettings;
import io.nextval.client.settings.ChannelBindingMode;
import io.nextval.client.settings.ClientSettings;
import io.nextval.client.settings.Endpoint;
import io.nextval.client.tls.TlsSettings;
import io.nextval.jdbc.connection.ConnectionSettings;
import io.nextval.jdbc.connection.NamePositions;
import io.nextval.jdbc.connection.NextvalConnection;
import io.nextval.jdbc.metadata.NextvalDatabaseMetaData;
import io.nextval.jdbc.values.Errors;
import io.nextval.server.config.HeapPlan;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Result;
import io.nextval.wire.Retry;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongPredicate;

/**
 * Opens connections to this node's own cluster on behalf of {@link GatewayUser}s, and runs blocking
 * work on a thread pool. One per node; thread-safe.
 *
 * <p>Each user has a client of its own, which takes memory here and a connection on each node that
 * it calls. {@link HeapPlan#gatewayUsers} limits them. Superusers are never refused.
 */
public final class Gateway implements AutoCloseable {
    private static final int CONNECT_MILLIS = 2_000;
    private static final int LOGIN_MILLIS = 6_000;
    private static final int ANSWER_MILLIS = 1_500;

    private final Endpoint own;
    private final TlsSettings tls;
    private final UserQuota users = new UserQuota();
    private volatile LocalBlocks blocks = (draw, user) -> draw.start();
    private volatile IntSupplier nodes = () -> 1;
    private volatile LongPredicate superusers = id -> false;
    private final ThreadPoolExecutor threads =
            new ThreadPoolExecutor(
                    ServerLimits.GATEWAY_CALLS.asInt(),
                    ServerLimits.GATEWAY_CALLS.asInt(),
                    10,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(ServerLimits.GATEWAY_CALLS_WAITING.asInt()),
                    new DefaultThreadFactory("gateway", true));

    private final RetryThreads retries = new RetryThreads(ServerLimits.GATEWAY_CALLS.asInt());

    /**
     * Creates the gateway without connecting.
     *
     * @param clientPort the bound address of this node's client port
     */
    public Gateway(HostPort clientPort, ServerTls tls) {
        this.own = new Endpoint(reachable(clientPort), clientPort.port());
        this.tls = tls.toCluster();
        threads.allowCoreThreadTimeOut(true);
    }

    /**
     * Supplies the cluster's number of nodes, and which user ids are superusers. Neither may block.
     */
    public void join(IntSupplier nodes, LongPredicate superusers) {
        this.nodes = nodes;
        this.superusers = superusers;
    }

    /** Lets draws use the blocks of the groups that this node leads. */
    public void use(LocalBlocks local) {
        blocks = local;
    }

    /** Starts a {@linkplain #draw prepared draw} for the user whose client has its program. */
    public void start(PendingDraw draw, SessionUser user) {
        blocks.draw(draw, user);
    }

    /**
     * Prepares a draw that takes no thread. The caller checks that the session may draw, and
     * records the number for currval.
     */
    public PendingDraw draw(
            PreparedProgram program, int count, long millis, DrawListener listener) {
        return new PendingDraw(
                program.sequences().get(0),
                count,
                TimeUnit.MILLISECONDS.toNanos(millis),
                retries.within(millis),
                listener);
    }

    /**
     * Starts a {@linkplain PreparedProgram#isServerCall call of a server} that takes no thread. The
     * caller checks that the session may write, and cancels the call by failing the future.
     */
    public CompletableFuture<Result> call(
            Client client,
            PreparedProgram program,
            List<@Nullable Object> parameters,
            ZoneId zone,
            long millis) {
        Deadline deadline = Deadline.after(TimeUnit.MILLISECONDS.toNanos(millis));
        deadline.count();
        try {
            CompletableFuture<Result> call =
                    client.start(program, parameters, zone, deadline, retries.within(millis));
            var unused =
                    call.exceptionally(
                            failure -> {
                                deadline.cancel();
                                return null;
                            });
            return call;
        } catch (ClientException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Returns the error that a client sees for the failure of a draw or a call. */
    public static SQLException error(Throwable failure, PreparedProgram program) {
        return Errors.of(
                failure instanceof ClientException e
                        ? NamePositions.placed(e, program)
                        : ClientException.internal(failure));
    }

    public RetryThreads retries() {
        return retries;
    }

    /** The user's client, without blocking; null unless it is logged in already. */
    public Clients.@Nullable Lease connected(GatewayUser user) {
        return Clients.leaseIfConnected(settings(user, ""));
    }

    private ClientSettings settings(GatewayUser user, String application) {
        return new ClientSettings(
                List.of(own),
                null,
                user.user().loggedIn() ? user.user().userName() : "",
                user.password(),
                application,
                tls,
                ChannelBindingMode.PREFER,
                CONNECT_MILLIS,
                LOGIN_MILLIS,
                ANSWER_MILLIS,
                true,
                null,
                0,
                true);
    }

    /** A node bound to the wildcard address connects to itself over loopback. */
    private static String reachable(HostPort address) {
        InetSocketAddress bound = address.toSocketAddress();
        return !bound.isUnresolved() && bound.getAddress().isAnyLocalAddress()
                ? "localhost"
                : address.host();
    }

    /**
     * Opens a connection, blocking until a node has accepted the login. This is cheap, because all
     * connections of a user share their sockets.
     *
     * @param application the client's application name; may be empty
     * @param statementMillis how long a statement is retried, on any node, before it fails
     * @throws SQLException as the driver does, or 53300 if the gateway has too many users
     */
    public NextvalConnection open(GatewayUser gatewayUser, String application, long statementMillis)
            throws SQLException {
        String name = gatewayUser.user().userName();

        try {
            Clients.Lease lease =
                    Clients.lease(
                            settings(gatewayUser, application),
                            TimeUnit.MILLISECONDS.toNanos(statementMillis),
                            () -> admit(gatewayUser.user()));
            return new NextvalConnection(
                    new ConnectionSettings(
                            "jdbc:nextval://" + own,
                            List.of("public"),
                            name,
                            application,
                            0,
                            TimeUnit.MILLISECONDS.toNanos(statementMillis),
                            false,
                            ReserveSettings.NONE),
                    lease.client(),
                    lease::close,
                    NextvalDatabaseMetaData::new);
        } catch (ClientException e) {
            throw Errors.of(e);
        }
    }

    private Runnable admit(SessionUser user) throws ClientException {
        boolean encrypted = tls.mode() != TlsSettings.Mode.DISABLE;
        return users.take(
                user.userId(),
                superusers.test(user.userId())
                        ? Integer.MAX_VALUE
                        : HeapPlan.OF_JVM.gatewayUsers(Math.max(1, nodes.getAsInt()), encrypted));
    }

    /**
     * Runs blocking work on a pool thread. The future fails with the work's exception. If no thread
     * is free within {@code waitMillis}, the work is not run and the future fails with a
     * SQLException of state 53000.
     */
    public <T> CompletableFuture<T> run(long waitMillis, Callable<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        long latest = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
        try {
            threads.execute(
                    () -> {
                        if (System.nanoTime() - latest > 0) {
                            result.completeExceptionally(Errors.of(busy()));
                            return;
                        }
                        try {
                            result.complete(work.call());
                        } catch (Throwable e) {
                            result.completeExceptionally(e);
                        }
                    });
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(Errors.of(busy()));
        }
        return result;
    }

    private static ClientException busy() {
        return new ClientException(
                SqlState.INSUFFICIENT_RESOURCES,
                Retry.SAFE,
                "too many statements are queued on this node; nothing was executed,"
                        + " try again soon");
    }

    /** Interrupts running work. That does not abort a statement, so close the connections first. */
    @Override
    public void close() {
        threads.shutdownNow();
        retries.shutdown();
    }
}
