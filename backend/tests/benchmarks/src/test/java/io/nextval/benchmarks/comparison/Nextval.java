package io.nextval.benchmarks.comparison;

import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three nodes, started by the distribution's launcher with only their names and addresses set. */
final class Nextval {
    static final String LAUNCHER =
            Path.of(System.getProperty("nextval.distribution", ""), "bin", "nextval").toString();

    /** The names must fit into 16 KiB. Each DROP of sequences with CACHE waits for leases. */
    private static final int NAMES_PER_DROP = 500;

    private final Servers servers;
    private final List<Integer> clientPorts = FreePorts.next(Servers.NODES);
    private final List<Integer> raftPorts = FreePorts.next(Servers.NODES);
    private final List<Integer> httpPorts = FreePorts.next(Servers.NODES);
    private final List<Integer> postgresPorts = FreePorts.next(Servers.NODES);
    private final List<String> nodes;
    private final Optional<Credentials> credentials;
    private final String url;

    /** Starts a new cluster, whose node names begin with the prefix. */
    Nextval(Servers servers, String prefix) throws Exception {
        this(servers, prefix, Optional.empty());
    }

    /** With credentials, the cluster requires TLS and a password. */
    Nextval(Servers servers, String prefix, Optional<Credentials> credentials) throws Exception {
        this.servers = servers;
        this.credentials = credentials;
        nodes = IntStream.range(0, Servers.NODES).mapToObj(i -> prefix + i).toList();
        url =
                clientPorts.stream()
                                .map(Nextval::address)
                                .collect(Collectors.joining(",", "jdbc:nextval://", "/public"))
                        + credentials.map(Credentials::jdbcProperties).orElse("");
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

    private String leader() {
        String query =
                "SELECT leader FROM nextval.groups WHERE group_id = 1 AND leader IS NOT NULL";
        return Servers.await("a leader", () -> Sql.rows(url, query).get(0));
    }

    long pidOfLeader() {
        return servers.pid(leader());
    }

    /** Leaves one node, which has no quorum. */
    void killMajority() {
        nodes.subList(1, nodes.size()).forEach(servers::kill);
    }

    String postgresUrlOfLeader() {
        return "jdbc:postgresql://"
                + address(postgresPorts.get(nodes.indexOf(leader())))
                + "/nextval?user=nextval"
                + credentials.map(Credentials::postgresProperties).orElse("");
    }

    HttpClient httpClientOfLeader() throws IOException {
        return new HttpClient(httpPorts.get(nodes.indexOf(leader())), credentials);
    }

    /** Returns how to connect a client to the port of the node that leads now. */
    Callable<Client> clients(Port port, boolean literals) {
        String postgres = postgresUrlOfLeader() + (literals ? "&preferQueryMode=simple" : "");
        int http = httpPorts.get(nodes.indexOf(leader()));
        return switch (port) {
            case JDBC -> () -> new SqlClient(url, literals);
            case POSTGRES -> () -> new SqlClient(postgres, literals);
            case HTTP -> () -> new HttpClient(http, credentials);
        };
    }

    void start(String node) throws IOException {
        StringJoiner peers = new StringJoiner(",");
        for (int i = 0; i < Servers.NODES; i++) {
            peers.add(nodes.get(i) + "=" + address(raftPorts.get(i)));
        }
        int index = nodes.indexOf(node);
        List<String> command =
                new ArrayList<>(
                        List.of(
                                LAUNCHER,
                                "server",
                                "--id=" + node,
                                "--data=" + Servers.directory(node).toAbsolutePath(),
                                "--listen=" + address(clientPorts.get(index)),
                                "--http=" + address(httpPorts.get(index)),
                                "--postgres=" + address(postgresPorts.get(index)),
                                "--peers=" + peers));
        credentials.map(Credentials::serverOptions).ifPresent(command::addAll);
        servers.start(node, command);
    }

    void awaitStarted(String node) {
        int port = httpPorts.get(nodes.indexOf(node));
        Servers.await(
                "the start of " + node,
                () -> {
                    try (HttpClient client = new HttpClient(port, credentials)) {
                        return client.send("GET /health/started");
                    }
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

    String strictness(String sequence) throws SQLException {
        String query = "SELECT strictness FROM nextval.sequences WHERE name = '" + sequence + "'";
        return Sql.rows(url, query).get(0);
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
        return sequences(url, names, "", keyed);
    }

    /** The options of CREATE SEQUENCE are empty, or begin with a space. */
    static Callable<Caller> sequences(String url, List<String> names, String options, boolean keyed)
            throws SQLException {
        forEach(url, names, "CREATE SEQUENCE %s" + options);
        return () -> connect(url, names, keyed);
    }

    /** Runs a statement for each name, which replaces its {@code %s}, in one JDBC batch. */
    static void forEach(String url, List<String> names, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement batch = connection.createStatement()) {
            for (String name : names) {
                batch.addBatch(sql.replace("%s", name));
            }
            batch.executeBatch();
        }
    }

    void dropSequences() throws SQLException {
        String guarded = "SELECT name FROM nextval.sequences WHERE protected";
        forEach(url, Sql.rows(url, guarded), "ALTER SEQUENCE %s NO PROTECTED");
        drop(Sql.rows(url, "SELECT sequencename FROM pg_sequences"));
    }

    void drop(List<String> names) throws SQLException {
        for (int from = 0; from < names.size(); from += NAMES_PER_DROP) {
            List<String> some = names.subList(from, Math.min(names.size(), from + NAMES_PER_DROP));
            Sql.execute(url, "DROP SEQUENCE " + String.join(", ", some));
        }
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
