package io.nextval.benchmarks.comparison;

import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three nodes, started by the distribution's launcher with only their names and addresses set. */
final class Nextval {
    private static final String LAUNCHER =
            Path.of(System.getProperty("nextval.distribution", ""), "bin", "nextval").toString();

    private final Servers servers;
    private final List<Integer> clientPorts = FreePorts.next(Servers.NODES);
    private final List<Integer> raftPorts = FreePorts.next(Servers.NODES);
    private final List<Integer> httpPorts = FreePorts.next(Servers.NODES);
    private final List<Integer> postgresPorts = FreePorts.next(Servers.NODES);
    private final List<String> nodes;
    private final String url;

    /** Starts a new cluster, whose node names begin with the prefix. */
    Nextval(Servers servers, String prefix) throws Exception {
        this.servers = servers;
        nodes = IntStream.range(0, Servers.NODES).mapToObj(i -> prefix + i).toList();
        url =
                clientPorts.stream()
                        .map(Nextval::address)
                        .collect(Collectors.joining(",", "jdbc:nextval://", "/public"));
        new ProcessBuilder(LAUNCHER, "prepare").inheritIO().start().waitFor();
        for (String node : nodes) {
            start(node);
        }
        nodes.forEach(this::awaitStarted);
        // The cluster refuses series until all nodes have reported their version.
        TestCluster.onceAllAreSeen(
                () -> {
                    Sql.execute(url, "CREATE SEQUENCE first WITH SERIES");
                    return true;
                });
    }

    String url() {
        return url;
    }

    private String leader() throws SQLException {
        return Sql.rows(url, "SELECT leader FROM nextval.groups WHERE group_id = 1").get(0);
    }

    long pidOfLeader() throws SQLException {
        return servers.pid(leader());
    }

    /** Leaves one node, which has no quorum. */
    void killMajority() {
        nodes.subList(1, nodes.size()).forEach(servers::kill);
    }

    String postgresUrlOfLeader() throws SQLException {
        return "jdbc:postgresql://"
                + address(postgresPorts.get(nodes.indexOf(leader())))
                + "/nextval?user=nextval";
    }

    void start(String node) throws IOException {
        StringJoiner peers = new StringJoiner(",");
        for (int i = 0; i < Servers.NODES; i++) {
            peers.add(nodes.get(i) + "=" + address(raftPorts.get(i)));
        }
        int index = nodes.indexOf(node);
        servers.start(
                node,
                List.of(
                        LAUNCHER,
                        "server",
                        "--id=" + node,
                        "--data=" + Servers.directory(node).toAbsolutePath(),
                        "--listen=" + address(clientPorts.get(index)),
                        "--http=" + address(httpPorts.get(index)),
                        "--postgres=" + address(postgresPorts.get(index)),
                        "--peers=" + peers));
    }

    void awaitStarted(String node) {
        String http = address(httpPorts.get(nodes.indexOf(node)));
        URI health = URI.create("http://" + http + "/health/started");
        Servers.await(
                "the start of " + node,
                () -> {
                    health.toURL().openStream().close();
                    return true;
                });
    }

    /** The version, and how many sequencer groups have slots now. */
    String describe() throws SQLException {
        String groups = "SELECT count(*) FROM nextval.groups WHERE group_id > 0 AND slots > 0";
        try (Connection connection = DriverManager.getConnection(url)) {
            return Page.format(
                    "Nextval %s (sequencer groups: %s)",
                    connection.getMetaData().getDatabaseProductVersion(),
                    Sql.rows(url, groups).get(0));
        }
    }

    Target nextval() throws SQLException {
        return new Target("Nextval `nextval`", true, sequences(url, "plain", false));
    }

    Target numberFor() throws SQLException {
        return new Target("Nextval `number_for`", true, sequences(url, "keyed", true));
    }

    /** Creates the sequences, and returns how to connect a caller to them. */
    static Callable<Caller> sequences(String url, String prefix, boolean keyed)
            throws SQLException {
        List<String> names = IntStream.range(0, Target.COUNTERS).mapToObj(i -> prefix + i).toList();
        try (Connection connection = DriverManager.getConnection(url);
                Statement create = connection.createStatement()) {
            for (String sequence : names) {
                create.addBatch("CREATE SEQUENCE " + sequence);
            }
            create.executeBatch();
        }
        return () -> connect(url, names, keyed);
    }

    private static Caller connect(String url, List<String> names, boolean keyed)
            throws SQLException {
        Connection connection = DriverManager.getConnection(url);
        PreparedStatement draw =
                connection.prepareStatement(
                        keyed ? "SELECT number_for(?, ?)" : "SELECT nextval(?)");
        Keys keys = new Keys();
        return Caller.owning(
                counter -> {
                    draw.setString(1, names.get(counter));
                    if (keyed) {
                        draw.setString(2, keys.next());
                    }
                    return Caller.number(draw);
                },
                connection);
    }

    /** Creates a sequence of invoice numbers that has a series for each tenant. */
    void createInvoiceNumbers(String sequence, boolean accounts) throws SQLException {
        String options = " WITH SERIES PER YEAR FORMAT 'INV/{YYYY}/{N:6}'";
        Sql.execute(
                url, "CREATE SEQUENCE " + sequence + options + (accounts ? " WITH ACCOUNTS" : ""));
    }

    /** The statement that draws an invoice number. Its parameters are the series and the key. */
    static String nextcode(String sequence) {
        return "SELECT nextcode('"
                + sequence
                + "', series => ?, key => ?, on_date => '2026-06-01')";
    }

    static long numberOf(String code) {
        return Long.parseLong(code.substring(code.lastIndexOf('/') + 1));
    }

    private static String address(int port) {
        return "127.0.0.1:" + port;
    }

    /** One caller's idempotency keys, which differ from those of all other callers. */
    static final class Keys {
        private static final AtomicLong CALLERS = new AtomicLong();

        private final String prefix = "order " + CALLERS.incrementAndGet() + "-";
        private long count;

        String next() {
            return prefix + count++;
        }
    }
}
