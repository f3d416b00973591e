package io.nextval.server.node;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.NodeGroups;
import io.nextval.server.cluster.memory.BudgetController;
import io.nextval.server.cluster.memory.CapacityMonitor;
import io.nextval.server.cluster.memory.Summarizer;
import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.ServerVersion;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.endpoint.binary.ClientListener;
import io.nextval.server.endpoint.binary.ServerIdentity;
import io.nextval.server.endpoint.gateway.Gateway;
import io.nextval.server.endpoint.http.HttpPort;
import io.nextval.server.endpoint.http.api.SequenceApi;
import io.nextval.server.endpoint.postgres.PostgresPort;
import io.nextval.server.execution.Dispatcher;
import io.nextval.server.instruments.AuditLog;
import io.nextval.server.instruments.Events;
import io.nextval.server.instruments.Meters;
import io.nextval.server.instruments.ShutdownLogFilter;
import io.nextval.server.instruments.SlowCalls;
import io.nextval.server.prometheus.MetricsPage;
import io.nextval.server.security.auth.Authenticator;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.status.ClusterStatusCollector;
import io.nextval.server.statuspage.Page;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * One running node. {@link #start} returns once it listens and takes part in its groups; {@link
 * #awaitReady} waits until the groups have leaders. Thread-safe.
 */
public final class Node implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);
    private static final long READY_POLL_MILLIS = 20;

    private final NodeConfig config;
    private final Meters meters;
    private final Events events = new Events();
    private final CatalogLoginUsers loginUsers = new CatalogLoginUsers();
    private final GatedHandler gate = new GatedHandler();
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private final AtomicBoolean closing = new AtomicBoolean();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile @Nullable NodeGroups joinedGroups;
    private volatile @Nullable ClusterView view;
    private volatile @Nullable StartupException failure;
    private @Nullable HostPort clientAddress;
    private @Nullable HostPort httpAddress;
    private @Nullable HostPort raftAddress;
    private volatile @Nullable PostgresPort postgresPort;
    private volatile @Nullable HttpPort httpPort;

    private Node(NodeConfig config) {
        this.config = config;
        this.meters = new Meters(new SlowCalls(config.slowCallMillis()));
    }

    /**
     * Starts a node.
     *
     * @throws StartupException if it cannot start, with the exit code and a message for the
     *     operator; nothing is left behind
     */
    public static Node start(NodeConfig config) {
        Node node = new Node(config);
        try {
            node.open();
            return node;
        } catch (RuntimeException e) {
            node.close();
            throw e;
        }
    }

    private void open() {
        ServerTls tls = opened(ServerTls.of(config));
        NodeGroups groups = opened(new NodeGroups(config, tls, this::fail));
        raftAddress = groups.raftAddress();
        ServerIdentity identity =
                new ServerIdentity(
                        groups::clusterId, config.id(), ServerVersion.current(), UUID.randomUUID());
        Authenticator authenticator = new Authenticator(config.security(), loginUsers);
        HttpPort http =
                opened(
                        new HttpPort(
                                config.http(),
                                config.security()
                                        .withHttpHosts(
                                                config.http().host(),
                                                config.listen().host(),
                                                config.raft().host(),
                                                config.clientAddress(0).host()),
                                authenticator,
                                tls,
                                () -> problem(ClusterView::notReady)));
        http.check("/health/started", () -> problem(ClusterView::notStarted));
        httpPort = http;
        httpAddress = http.address();
        Page.showFiles(http);
        ClientListener listener =
                opened(
                        new ClientListener(
                                config.listen(), identity, gate, authenticator, tls, meters));
        clientAddress = listener.address();
        Gateway gateway = opened(new Gateway(listener.address(), tls));
        HostPort postgres = config.postgres();
        if (postgres != null) {
            postgresPort =
                    opened(
                            new PostgresPort(
                                    postgres,
                                    authenticator,
                                    gateway,
                                    tls,
                                    meters,
                                    this::hearsAnyLeader));
        }
        auditStart(groups, listener);
        ClusterView joined = groups.join(listener.address(), http.address(), closing::get);
        listener.forwardTo(() -> joined.topology().nodes());
        gateway.join(() -> joined.nodes().size(), joined::isSuperuser);
        meters.join(() -> joined.replicas().stream().map(GroupReplica::meters).toList());
        meters.slowCalls().nameBy((group, id) -> sequenceName(joined, group, id));
        opened(new BudgetController(joined));
        opened(new Summarizer(joined));
        opened(new CapacityMonitor(joined));
        ClusterStatusCollector clusterStatus =
                opened(
                        new ClusterStatusCollector(
                                joined, meters, listener::connections, tls, events));
        gate.open(opened(new Dispatcher(joined, clusterStatus, events)));
        gateway.use(new PortDraws(joined, meters));
        opened(loginUsers).join(joined);
        opened(new Page(http, joined, clusterStatus, events));
        MetricsPage page =
                opened(
                        new MetricsPage(
                                joined,
                                groups.clusterId(),
                                meters,
                                listener::connections,
                                () -> tls.certificate().ends()));
        http.addPage("/metrics", page::answer);
        http.countClientsIn(meters.clients());
        SequenceApi.serve(http, gateway);
        opened(http::awaitCalls); // a node that fails also lets the calls end before its groups
        if (needsUsers()) {
            opened(new FirstSuperuser(config.security(), joined, config.data(), this::fail));
        }
        joinedGroups = groups;
        view = joined;
    }

    private void auditStart(NodeGroups groups, ClientListener listener) {
        SecurityConfig security = config.security();
        AuditLog.write(
                AuditLog.Event.START,
                "",
                "",
                "node "
                        + config.id()
                        + " version "
                        + ServerVersion.current()
                        + ", auth "
                        + security.auth()
                        + ", tls "
                        + security.tls().mode()
                        + ", tls between nodes "
                        + security.tls().mutualBetweenNodes()
                        + ", insecure "
                        + security.insecure()
                        + ", listen "
                        + listener.address()
                        + ", raft "
                        + groups.raftAddress()
                        + ", peers "
                        + config.peers().keySet(),
                AuditLog.OK);
    }

    private static String sequenceName(ClusterView view, int group, long id) {
        GroupReplica replica = view.replica(group);
        SequenceInfo known =
                replica == null ? null : replica.lastKnown(state -> state.sequenceInfo(id));
        return known == null ? Long.toString(id) : known.schema() + '.' + known.name();
    }

    private boolean hearsAnyLeader() {
        ClusterView joined = view;
        return joined != null
                && joined.replicas().stream().anyMatch(replica -> !replica.leader().isEmpty());
    }

    private boolean needsUsers() {
        return config.security().auth() != Auth.TRUST;
    }

    private <T extends AutoCloseable> T opened(T part) {
        synchronized (parts) {
            parts.push(part);
        }
        return part;
    }

    /** Returns the bound address of the client port. */
    public HostPort clientAddress() {
        return known(clientAddress);
    }

    /** Returns the bound address of the HTTP port. */
    public HostPort httpAddress() {
        return known(httpAddress);
    }

    /** Returns the bound address of the PostgreSQL port, or null if it is disabled. */
    public @Nullable HostPort postgresAddress() {
        PostgresPort port = postgresPort;
        return port == null ? null : port.address();
    }

    /** Returns the bound address of the Raft port. */
    public HostPort raftAddress() {
        return known(raftAddress);
    }

    /** Returns this node's metrics. */
    public Meters meters() {
        return meters;
    }

    /** The directory this node keeps its log in. */
    public Path dataDirectory() {
        return config.data();
    }

    private static HostPort known(@Nullable HostPort address) {
        if (address == null) {
            throw new IllegalStateException("the node has not started");
        }
        return address;
    }

    /** Why this node cannot serve at all, or else what the check of its groups finds. */
    private CompletableFuture<String> problem(
            Function<ClusterView, CompletableFuture<String>> check) {
        ClusterView joined = view;
        if (closing.get()) {
            return CompletableFuture.completedFuture("this node is stopping");
        } else if (joined == null) {
            return CompletableFuture.completedFuture("this node has not joined its groups yet");
        } else if (needsUsers() && !loginUsers.anyExist()) {
            return CompletableFuture.completedFuture("the first user has not been created yet");
        }
        return check.apply(joined)
                .thenApply(
                        problem ->
                                problem.isEmpty() && needsUsers() && !loginUsers.ready()
                                        ? "this node has not loaded the current users yet"
                                        : problem);
    }

    private boolean ready() throws InterruptedException {
        try {
            return problem(ClusterView::missing).get().isEmpty();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the readiness check failed unexpectedly", e);
        }
    }

    /** Waits until every group serves clients here; false after the limit or if stopped. */
    public boolean awaitReady(Duration limit) throws InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        while (!ready()) {
            if (System.nanoTime() - end > 0
                    || stopped.await(READY_POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                return false;
            }
        }
        return true;
    }

    /** Waits until the node has stopped, for whatever reason. */
    public void awaitStopped() throws InterruptedException {
        stopped.await();
    }

    /** Why the node stopped by itself; null if it was closed or still runs. */
    public @Nullable String failure() {
        StartupException reason = failure;
        return reason == null ? null : reason.getMessage();
    }

    /** The exit code for the process once the node has stopped: 0 after {@link #close}. */
    public int exitCode() {
        StartupException reason = failure;
        return reason == null ? 0 : reason.exitCode();
    }

    /** A broken node must not serve: it stops by itself, from a thread of its own. */
    private void fail(StartupException reason) {
        synchronized (parts) {
            if (failure != null || closing.get()) {
                return;
            }
            failure = reason;
        }
        LOG.atLevel(reason.exitCode() == StartupException.EXIT_OK ? Level.INFO : Level.ERROR)
                .log("node {} is stopping: {}", config.id(), reason.getMessage());
        if (!config.embedded()) {
            ShutdownLogFilter.mute();
        }
        Thread closer = new Thread(this::close, "node-shutdown");
        closer.start();
    }

    /**
     * Ends the use of leader blocks, so that the end of this node leaves no gap. It still serves.
     */
    public void returnBlocks() {
        NodeGroups joined = joinedGroups;
        if (joined != null && failure == null && stopped.getCount() > 0) {
            joined.returnBlocks();
        }
    }

    @Override
    public void close() {
        if (!closing.compareAndSet(false, true)) {
            return;
        }
        PostgresPort postgres = postgresPort;
        if (postgres != null) {
            postgres.beginShutdown();
        }
        returnBlocks();
        NodeGroups led = joinedGroups;
        if (led != null && failure == null) {
            led.transferLeaderships();
        }
        if (postgres != null && failure == null) {
            postgres.awaitSessions();
        }
        HttpPort http = httpPort;
        if (http != null && failure == null) {
            http.awaitCalls();
        }
        gate.close();
        for (AutoCloseable part = next(); part != null; part = next()) {
            try {
                part.close();
            } catch (Exception e) {
                LOG.warn("{} did not close cleanly", part.getClass().getSimpleName(), e);
            }
        }
        stopped.countDown();
    }

    private @Nullable AutoCloseable next() {
        synchronized (parts) {
            return parts.poll();
        }
    }
}
