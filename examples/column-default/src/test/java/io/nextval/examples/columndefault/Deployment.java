package io.nextval.examples.columndefault;

import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** A cluster with PostgreSQL ports, and the database servers of one test. */
final class Deployment {
    private final Path programs;
    private final Path directory;
    private final TestCluster cluster;
    private final List<Integer> ports;
    private final List<Server> servers = new ArrayList<>();

    Deployment(Version version, Path directory, Clusters clusters, int nodes) throws IOException {
        this.programs = version.programs();
        this.directory = directory;
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        Files.copy(
                Distribution.find().directory().resolve("examples/column-default/id_reserve.sql"),
                script());
        this.cluster = clusters.prepare(nodes);
        this.ports = FreePorts.next(nodes);
        for (int i = 0; i < nodes; i++) {
            cluster.nodes()
                    .get(i)
                    .startBy(List.of("env", "NEXTVAL_POSTGRES=127.0.0.1:" + ports.get(i)));
        }
        cluster.restartAll();
        cluster.awaitLeaders();
    }

    /** Returns this test's copy of the archive's SQL file. */
    Path script() {
        return directory.resolve("id_reserve.sql");
    }

    TestCluster cluster() {
        return cluster;
    }

    /** Runs statements on the cluster, as its administrator. */
    void onCluster(String... statements) throws SQLException {
        for (String statement : statements) {
            Sql.execute(cluster.url(), statement);
        }
    }

    /** Draws through a node's PostgreSQL port, and so waits until the node has found the leader. */
    void awaitDraw(int node, Server client) {
        String command = "psql -X -p %d -U nextval -c \"SELECT nextval('order_ids')\" nextval";
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> client.run(command.formatted(ports.get(node))));
    }

    /** Returns psql's options with the hosts and ports of the nodes. */
    String addresses() {
        return "-v hosts=%s -v ports=%s"
                .formatted(
                        String.join(",", Collections.nCopies(ports.size(), "127.0.0.1")),
                        ports.stream().map(String::valueOf).collect(Collectors.joining(",")));
    }

    /** Returns a server that has no data directory yet. */
    Server prepareServer() {
        Server server = new Server(programs, directory, "data" + servers.size());
        servers.add(server);
        return server;
    }

    Server startServer(String options) throws IOException, InterruptedException {
        Server server = prepareServer();
        server.run("initdb -N -A trust -U postgres -E UTF8 --no-locale --wal-segsize 1");
        server.start(options);
        return server;
    }

    /** Returns the PostgreSQL port of a node. */
    int port(int node) {
        return ports.get(node);
    }

    /** Restarts the only node with {@code auth=scram}, and does not wait for it. */
    void requirePasswords() {
        NodeProcess node = cluster.nodes().get(0);
        node.kill();
        node.startBy(List.of("env", "NEXTVAL_AUTH=scram", "NEXTVAL_POSTGRES=127.0.0.1:" + port(0)));
        node.start();
    }

    void install(Database database) throws IOException, InterruptedException {
        database.server().run(installation(database, ""));
    }

    /** Returns the command that runs the SQL file. The options of psql override the usual ones. */
    String installation(Database database, String options) {
        return "psql -Xq -U %s %s -v user=nextval -v password=none %s -f id_reserve.sql %s"
                .formatted(database.role(), addresses(), options, database.name());
    }

    /** Creates a database whose table {@code orders} takes its ids from {@code order_ids}. */
    Database shop(Server server, String name) throws Exception {
        onCluster("CREATE SEQUENCE IF NOT EXISTS order_ids");
        server.database("postgres").execute("CREATE DATABASE " + name);
        Database shop = server.database(name);
        install(shop);
        shop.execute("CREATE TABLE orders (id bigint NOT NULL, item text)");
        shop.execute("CALL id_reserve.take_over('orders', 'id', 'order_ids')");
        return shop;
    }

    void stopServers() throws IOException, InterruptedException {
        for (Server server : servers) {
            server.stop("immediate");
        }
    }
}
