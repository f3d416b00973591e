package io.nextval.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.StartupException;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.node.Node;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A new node cannot open a cluster that requires logins, but the operator of a member can. */
@Timeout(240)
@Tag("thorough")
final class WeakerAuthIT {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    private final Map<String, HostPort> places = InProcessCluster.places();
    private final Queue<Node> started = new ConcurrentLinkedQueue<>();

    @TempDir private Path directory = Path.of("");

    @AfterEach
    void close() {
        started.forEach(Node::close);
    }

    @Test
    void aNodeJoinsOnlyWithLoginsButMembersCanDropThemToResetAPassword() throws Exception {
        Node first = ready(start(config("n1", Auth.SCRAM, Map.of())));
        List<HostPort> cluster = List.of(first.raftAddress());
        NodeConfig open = config("n2", Auth.TRUST, Map.of()).joining(cluster);

        assertThatThrownBy(() -> start(open))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining(
                        "this node has auth=trust, which is weaker than auth=scram of node n1");

        ready(start(config("n2", Auth.SCRAM, Map.of()).joining(cluster))).close();
        Node second = ready(start(open));
        first.close();
        Node trusting = ready(start(config("n1", Auth.TRUST, Map.of())));
        execute(trusting, "", "ALTER USER nextval PASSWORD 'renewed'");
        second.close();
        trusting.close();
        execute(
                ready(start(config("n1", Auth.SCRAM, Map.of()))),
                "renewed",
                "CREATE SEQUENCE orders");
    }

    @Test
    void anInitialNodeWithoutLoginsTakesNoPartInTheBootstrap() throws Exception {
        Map<String, HostPort> peers = new TreeMap<>(places);
        peers.remove("n3");
        NodeConfig strict = config("n1", Auth.SCRAM, peers);
        NodeConfig open = config("n2", Auth.TRUST, peers);
        NodeConfig corrected = config("n2", Auth.SCRAM, peers);
        CompletableFuture<Node> first = CompletableFuture.supplyAsync(() -> start(strict));

        assertThatThrownBy(() -> start(open))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining("weaker than auth=scram of node n1");

        ready(start(corrected));
        execute(ready(first.get()), "secret", "CREATE SEQUENCE orders");
    }

    private NodeConfig config(String id, Auth auth, Map<String, HostPort> peers)
            throws IOException {
        Path password = Files.writeString(directory.resolve("password"), "secret");
        HostPort raft = Objects.requireNonNull(places.get(id));
        return new NodeConfig(id, directory.resolve(id), ANY, null, raft, ANY, peers)
                .with(new SecurityConfig(auth, "nextval", password, false, TlsConfig.OFF));
    }

    private Node start(NodeConfig config) {
        Node node = Node.start(config);
        started.add(node);
        return node;
    }

    private static Node ready(Node node) throws InterruptedException {
        assertThat(node.awaitReady(Duration.ofMinutes(2))).isTrue();
        return node;
    }

    private static void execute(Node node, String password, String sql) throws SQLException {
        String url = "jdbc:nextval://" + node.clientAddress();
        try (Connection connection = DriverManager.getConnection(url, "nextval", password);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
