package io.nextval.server.endpoint.postgres;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.node.Node;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;

/** A node in this JVM that PostgreSQL's clients can connect to. */
final class PostgresNode implements AutoCloseable {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    private final Node node;

    private PostgresNode(Node node) {
        this.node = node;
    }

    static PostgresNode start(Path directory, SecurityConfig security) throws InterruptedException {
        Node node =
                Node.start(
                        new NodeConfig("n1", directory.resolve("n1"), ANY, null, ANY, ANY, Map.of())
                                .with(security)
                                .withPostgres(ANY));
        if (!node.awaitReady(Duration.ofSeconds(60))) {
            node.close();
            throw new IllegalStateException("not ready");
        }
        return new PostgresNode(node);
    }

    int port() {
        return Objects.requireNonNull(node.postgresAddress()).port();
    }

    /** The URL for Nextval's own driver. */
    String nativeUrl() {
        return "jdbc:nextval://" + node.clientAddress() + "/";
    }

    String httpUrl() {
        return "http://" + node.httpAddress();
    }

    /** Connects with PostgreSQL's driver. */
    Connection connect(String user, String password, String options) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("user", user);
        properties.setProperty("password", password);
        return DriverManager.getConnection(
                "jdbc:postgresql://localhost:" + port() + "/nextval" + options, properties);
    }

    /** Connects with Nextval's driver, without a login. */
    Connection connectByOwnDriver() throws SQLException {
        return DriverManager.getConnection("jdbc:nextval://" + node.clientAddress() + "/");
    }

    @Override
    public void close() {
        node.close();
    }
}
