package io.nextval.server.execution;

import static org.awaitility.Awaitility.await;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.NodeGroups;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.endpoint.binary.ClientListener;
import io.nextval.server.endpoint.binary.Replies;
import io.nextval.server.endpoint.binary.ServerIdentity;
import io.nextval.server.instruments.Events;
import io.nextval.server.instruments.Meters;
import io.nextval.server.node.CatalogLoginUsers;
import io.nextval.server.security.auth.Authenticator;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.status.ClusterStatusCollector;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.WireClient;
import io.nextval.wire.Frame;
import io.nextval.wire.Hello;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Welcome;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** A single node on loopback, with access to its dispatcher and counts of its requests. */
public final class LiveNode implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final Path directory;
    private final NodeGroups groups;
    private final ClientListener listener;
    private final ClusterView view;
    private final ClusterStatusCollector clusterStatus;
    private final Dispatcher dispatcher;
    private final Map<Class<? extends Frame>, AtomicLong> asked = new ConcurrentHashMap<>();
    private volatile @Nullable Dispatcher open;

    public LiveNode(Path directory) {
        this(directory, "", NodeConfig.BLOCK_VALIDITY_MILLIS);
    }

    public LiveNode(Path directory, String zone, long blockValidityMillis) {
        this.directory = directory;
        HostPort any = new HostPort("127.0.0.1", 0);
        NodeConfig config =
                new NodeConfig(
                        "live",
                        directory,
                        any,
                        null,
                        any,
                        any,
                        Map.of(),
                        SecurityConfig.TRUST,
                        blockValidityMillis,
                        List.of(),
                        zone,
                        false,
                        NodeConfig.SLOW_CALL_MILLIS,
                        null);
        groups =
                new NodeGroups(
                        config,
                        failure -> {
                            throw failure;
                        });
        ServerIdentity identity =
                new ServerIdentity(groups::clusterId, "live", "0.0", UUID.randomUUID());
        CatalogLoginUsers accounts = new CatalogLoginUsers();
        listener =
                new ClientListener(
                        any,
                        identity,
                        this::handle,
                        new Authenticator(SecurityConfig.TRUST, accounts),
                        ServerTls.OFF,
                        new Meters());
        view = groups.join(listener.address(), any, () -> false);
        accounts.join(view);
        Events events = new Events();
        clusterStatus =
                new ClusterStatusCollector(view, new Meters(), () -> 0, ServerTls.OFF, events);
        dispatcher = new Dispatcher(view, clusterStatus, events);
        await().atMost(LIMIT).until(() -> view.missing().join().isEmpty());
        open = dispatcher;
    }

    private void handle(Frame request, int requestId, Replies replies) {
        asked.computeIfAbsent(request.getClass(), type -> new AtomicLong()).incrementAndGet();
        Dispatcher opened = open;
        if (opened == null) {
            replies.reply(requestId, new Redirect(RedirectReason.NOT_READY, -1, ""));
        } else {
            opened.handle(request, requestId, replies);
        }
    }

    public ClusterView view() {
        return view;
    }

    public ClusterStatusCollector clusterStatus() {
        return clusterStatus;
    }

    /** Dispatches a request as if a client had sent it. */
    public void ask(Frame request, int requestId, Replies replies) {
        handle(request, requestId, replies);
    }

    /** How many texts the node parsed so far. */
    public long parses() {
        return dispatcher.parses();
    }

    /** How many frames of this type the node has received. */
    public long asked(Class<? extends Frame> type) {
        AtomicLong count = asked.get(type);
        return count == null ? 0 : count.get();
    }

    /**
     * A connection of the client with this name, which is its password: this node does not check
     * it.
     */
    public Connection connect(String client) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("password", client);
        return DriverManager.getConnection(
                "jdbc:nextval://127.0.0.1:" + listener.address().port() + "/public", properties);
    }

    /** A connection without a driver. */
    WireClient wire() throws IOException {
        int port = listener.address().port();
        WireClient client = WireClient.raw(new NodeAddress("live", directory, port, 0, 0), LIMIT);
        Frame welcome = client.request(new Hello(7, 7, "test", Map.of("user", "anna")));
        if (welcome instanceof Welcome) {
            return client;
        }
        client.close();
        throw new IOException("expected Welcome, got " + welcome);
    }

    @Override
    public void close() {
        open = null;
        dispatcher.close();
        clusterStatus.close();
        listener.close();
        groups.close();
    }
}
