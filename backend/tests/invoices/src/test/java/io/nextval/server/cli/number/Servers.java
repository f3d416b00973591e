package io.nextval.server.cli.number;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.node.Node;
import io.nextval.server.postgres.SharedPostgres;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.PortForwarder;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * A node in this JVM, and a PostgreSQL server with a relay through which the command reaches it.
 */
final class Servers implements AutoCloseable {
    private final Path directory;
    private final NodeConfig config;
    private final SharedPostgres postgres;
    private final PortForwarder relay;
    private Node node;

    Servers(Path directory) throws IOException, InterruptedException {
        this(directory, SecurityConfig.TRUST);
    }

    Servers(Path directory, SecurityConfig security) throws IOException, InterruptedException {
        this.directory = directory;
        this.config =
                new NodeConfig(
                                "n1",
                                directory.resolve("n1"),
                                free(),
                                null,
                                free(),
                                free(),
                                Map.of())
                        .with(security);
        this.postgres = SharedPostgres.lease();
        this.relay = new PortForwarder(postgres.port());
        this.node = started(config);
    }

    private static HostPort free() {
        return new HostPort("127.0.0.1", FreePorts.next());
    }

    private static Node started(NodeConfig config) throws InterruptedException {
        Node started = Node.start(config);
        if (!started.awaitReady(Duration.ofSeconds(90))) {
            started.close();
            throw new IllegalStateException("the node is not ready");
        }
        return started;
    }

    Path directory() {
        return directory;
    }

    /** Returns the cluster's URL, with the superuser's login if the node requires one. */
    String cluster() {
        Path password = config.security().superuserPasswordFile();
        return "jdbc:nextval://"
                + node.clientAddress()
                + "/public"
                + (password == null ? "" : "?user=nextval&passwordFile=" + password);
    }

    int postgresPort() {
        return postgres.port();
    }

    /** Returns a URL that bypasses the relay. */
    String database(String name) {
        return postgres.url("postgres", name);
    }

    PortForwarder relay() {
        return relay;
    }

    void stopNode() {
        node.close();
    }

    void startNode() throws InterruptedException {
        node = started(config);
    }

    @Override
    public void close() throws IOException {
        node.close();
        relay.close();
        postgres.close();
    }
}
