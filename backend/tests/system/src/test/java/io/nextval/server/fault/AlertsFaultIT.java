package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import static java.util.Objects.requireNonNull;

import io.nextval.authority.TestAuthority;
import io.nextval.authority.TestAuthority.Issued;
import io.nextval.server.fixtures.Prometheus;
import io.nextval.server.fixtures.Prometheus.Alert;
import io.nextval.server.manual.OperatingPage;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.FaultyMachine;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.ReleasedData;
import io.nextval.testkit.SmallDisk;
import io.nextval.testkit.SourceTree;
import io.nextval.testkit.Sql;
import io.nextval.testkit.SteadyCaller;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.WireClient;
import io.nextval.wire.Execute;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs a real Prometheus with the shipped alerts, causes the faults that they warn of, and checks
 * that the dashboard's queries return data. {@code .ci/prometheus} installs Prometheus, and tests
 * the cases in which the alerts must not fire.
 */
@Timeout(600)
@Tag("thorough")
class AlertsFaultIT {
    private static final Path RULES =
            SourceTree.ASSEMBLY.resolve("conf/prometheus/nextval.rules.yml");
    private static final String PAGES_NODES = "'db1:7652', 'db2:7652', 'db3:7652'";
    private static final Set<String> OF_ONE_NODE =
            Set.of(
                    "NextvalCallsRefused",
                    "NextvalCapacityEnds",
                    "NextvalCertificateExpires",
                    "NextvalDiskFilling",
                    "NextvalMemoryFilling",
                    "NextvalOldOpenNumbers",
                    "NextvalOverloaded",
                    "NextvalSequenceEnds",
                    "NextvalSlowCommit",
                    "NextvalSlowFsync");
    private static final Set<String> OF_THREE_NODES =
            Set.of(
                    "NextvalDown",
                    "NextvalGroupUnreachable",
                    "NextvalManyLeaderChanges",
                    "NextvalMemberCutOff",
                    "NextvalNoLeader",
                    "NextvalNodeDown");
    private static final Set<String> OF_CONSISTENCY =
            Set.of("NextvalDiverged", "NextvalSequenceDamaged", "NextvalWrongNode");
    private static final String OF_CLOCKS = "NextvalClockWrong";
    private static final Pattern NAME = Pattern.compile("- alert: (\\w+)");
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String DRAW_MOST = "SELECT NEXTVAL('small') FROM generate_series(1, 900)";
    private static final String DRAW_ACCOUNTS =
            "SELECT NEXTVAL('invoices') FROM generate_series(1, 50000)";
    private static final String MANY_ROWS =
            "SELECT count(*) FROM information_schema.columns a, information_schema.columns b";

    @RegisterExtension final Clusters clusters = new Clusters();
    @TempDir Path directory;

    private final Set<String> fired = new TreeSet<>();
    private Optional<SmallDisk> smallDisk = Optional.empty();

    /** Triggers an alert. It is repeated until the alert fires. */
    private interface Cause {
        void happen() throws Exception;
    }

    @AfterEach
    void unmount() {
        smallDisk.ifPresent(SmallDisk::close);
    }

    private static Path programs() {
        Optional<Path> programs = Prometheus.programs();
        assumeTrue(programs.isPresent(), "no Prometheus in -Dnextval.prometheus");
        return programs.orElseThrow();
    }

    @Test
    void eachAlertIsFiredHere() throws IOException {
        Set<String> all = new TreeSet<>(OF_ONE_NODE);
        all.addAll(OF_THREE_NODES);
        all.addAll(OF_CONSISTENCY);
        all.add(OF_CLOCKS);
        // RangeServiceIT and NumberingAlertsIT do the same for the groups that need a database.
        String rules = Files.readString(RULES).split("- name: nextval-ranges", -1)[0];
        assertThat(NAME.matcher(rules).results().map(found -> found.group(1)))
                .allMatch(all::contains)
                .containsAll(all);
    }

    /** The node has a slow disk, a full disk, too many requests, and an expiring certificate. */
    @Test
    @Tag("nightly")
    void singleNodeAlertsFireOnlyAfterTheirCause() throws Exception {
        Path programs = programs();
        assumeTrue(FaultyMachine.isPossible(), "no C compiler");
        assumeTrue(SmallDisk.isPossible(clusters.newDirectory()), "this user cannot mount a disk");
        TestAuthority authority = new TestAuthority(directory, "ca", "365");
        TestCluster cluster = clusters.prepare(1, certificate(authority, "60"));
        NodeProcess node = cluster.nodes().get(0);
        SmallDisk disk = new SmallDisk(node.address());
        smallDisk = Optional.of(disk);
        FaultyMachine slowDisk = FaultyMachine.attach(node, directory);
        cluster.restartAll();

        try (Prometheus prometheus = watch(programs, cluster)) {
            drawSlowly(prometheus, cluster.url(), slowDisk);
            drawAndRefuse(prometheus, cluster.url());
            expect(
                    prometheus,
                    Set.of("NextvalCertificateExpires"),
                    once(() -> certificate(authority, "1")));
            expect(prometheus, Set.of("NextvalDiskFilling"), once(() -> disk.fill(0.015)));
            disk.empty();
            fillMemory(prometheus, cluster.url());
            expect(prometheus, Set.of("NextvalOverloaded"), () -> askTooMuch(node));
        }
        assertThat(fired).isEqualTo(OF_ONE_NODE);
    }

    /** The leader changes again and again, one node is cut off and killed, then all are killed. */
    @Test
    @Tag("nightly")
    void nodeLossAlertsFireOnlyAfterTheirCause() throws Exception {
        Path programs = programs();
        TestCluster cluster =
                clusters.start(3, certificate(new TestAuthority(directory, "ca", "365"), "60"));
        List<NodeProcess> nodes = cluster.nodes();

        try (Prometheus prometheus = watch(programs, cluster)) {
            Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
            Sql.next(cluster.url(), "orders");
            for (String query : Dashboard.queries("nextval")) {
                await(query).atMost(LIMIT).until(() -> !prometheus.query(query).isEmpty());
            }
            expect(
                    prometheus,
                    Set.of("NextvalManyLeaderChanges"),
                    () -> {
                        NodeProcess leader = cluster.leaderOf(1);
                        leader.pause();
                        cluster.awaitOtherLeader(1, leader);
                        leader.resume();
                    });
            cutOff(prometheus, nodes.get(2), directory.resolve("ca.pem"));
            expect(prometheus, Set.of("NextvalNodeDown"), once(nodes.get(2)::kill));
            expect(prometheus, Set.of("NextvalNoLeader"), once(nodes.get(1)::kill));
            expect(prometheus, Set.of("NextvalDown"), once(nodes.get(0)::kill));
        }
        assertThat(fired).isEqualTo(OF_THREE_NODES);
    }

    @Test
    @Tag("nightly")
    void aDivergedReplicaAndAWrongNodeFireTheirAlerts() throws Exception {
        Path programs = programs();
        TestCluster cluster = clusters.start(3, Inconsistencies.SETTINGS);
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        NodeProcess third = cluster.node("n3");
        try (Prometheus prometheus = watch(programs, cluster)) {
            assertThat(prometheus.firing()).isEmpty();
            Inconsistencies.diverge(third, "orders");
            await().atMost(LIMIT)
                    .until(() -> names(prometheus.firing()).contains("NextvalDiverged"));

            third.kill();
            cluster.prepareJoin(
                            NodeAddress.create("n0", clusters.newDirectory())
                                    .withRaftPort(third.address().raftPort()))
                    .start();
            await().atMost(LIMIT)
                    .until(() -> names(prometheus.firing()).contains("NextvalWrongNode"));
        }
    }

    @Test
    @Tag("nightly")
    void aClockThatJumpsFiresItsAlert() throws Exception {
        Path programs = programs();
        assumeTrue(FaultyMachine.isPossible(), "no C compiler");
        TestCluster cluster = clusters.prepare(1);
        FaultyMachine machine = FaultyMachine.attach(cluster.nodes().get(0), directory);
        cluster.restartAll();
        try (Prometheus prometheus = watch(programs, cluster)) {
            expect(prometheus, Set.of(OF_CLOCKS), () -> machine.clockOffset(Duration.ofHours(-3)));
        }
    }

    @Test
    void aDamagedSequenceFiresItsAlert() throws Exception {
        Path programs = programs();
        TestCluster cluster = clusters.prepare(1);
        Path parent = requireNonNull(cluster.nodes().get(0).address().data().getParent());
        new ReleasedData("0.2.0").unpack("stopped.tar.gz", parent);
        cluster.restartAll();
        try (Prometheus prometheus = watch(programs, cluster)) {
            await().atMost(LIMIT)
                    .until(() -> names(prometheus.firing()).contains("NextvalSequenceDamaged"));
        }
    }

    /**
     * Starts a Prometheus with the shipped alerts and shorter delays, which has scraped all nodes.
     */
    private Prometheus watch(Path programs, TestCluster cluster) throws IOException {
        String rules = Files.readString(RULES);
        Files.writeString(
                directory.resolve("nextval.rules.yml"),
                rules.replaceAll("for: \\w+", "for: 2s")
                        .replace("[5m]", "[10s]")
                        .replace("> 3600", "> 1"));
        Prometheus prometheus = new Prometheus(programs, directory, scraping(cluster.nodes()));
        await("first figures")
                .atMost(LIMIT)
                .until(
                        () ->
                                prometheus.query("nextval_node_info").size()
                                        == cluster.nodes().size());
        // The first scrape of a node loads many classes, and may time out.
        await("no node is reported as down")
                .atMost(LIMIT)
                .until(
                        () ->
                                names(prometheus.firing()).stream()
                                        .noneMatch(name -> name.endsWith("Down")));
        return prometheus;
    }

    @Test
    @Tag("nightly")
    void theDocumentedSettingsScrapeOverTls() throws Exception {
        Path programs = programs();
        String page = Files.readString(OperatingPage.DOCS.resolve("reference/metrics.md"));
        int begin = page.indexOf("```yaml\n") + 8;
        String settings = page.substring(begin, page.indexOf("```", begin));
        assertThat(settings).contains(PAGES_NODES);
        TestAuthority authority = new TestAuthority(directory, "ca", "365");
        TestCluster cluster = clusters.start(1, certificate(authority, "60"));
        NodeProcess node = cluster.nodes().get(0);
        Sql.execute(cluster.url(), "CREATE USER prometheus PASSWORD 'secret'");
        TestCluster.onceAllAreSeen(
                () -> {
                    Sql.execute(cluster.url(), "GRANT pg_monitor TO prometheus");
                    return true;
                });
        Files.copy(RULES, directory.resolve(RULES.getFileName()));
        Files.writeString(directory.resolve("password"), "secret");
        String target = "'127.0.0.1:" + node.address().httpPort() + "'";

        try (Prometheus prometheus =
                new Prometheus(programs, directory, settings.replace(PAGES_NODES, target))) {
            await("figures")
                    .atMost(LIMIT)
                    .until(() -> !prometheus.query("nextval_node_info").isEmpty());
        }
    }

    private static String scraping(List<NodeProcess> nodes) {
        return """
        rule_files: [nextval.rules.yml]
        scrape_configs:
          - job_name: nextval
            static_configs: [{targets: [%s]}]
        """
                .formatted(
                        nodes.stream()
                                .map(node -> "'127.0.0.1:" + node.address().httpPort() + "'")
                                .collect(Collectors.joining(", ")));
    }

    /** Restarts a node with TLS between nodes, which the other nodes do not use. */
    private void cutOff(Prometheus prometheus, NodeProcess node, Path ca) throws Exception {
        node.terminate();
        node.startBy(List.of("env", "NEXTVAL_TLS_CA=" + ca));
        node.start();
        expect(prometheus, Set.of("NextvalMemberCutOff", "NextvalGroupUnreachable"), () -> {});
    }

    private void drawAndRefuse(Prometheus prometheus, String url) throws Exception {
        Sql.execute(url, "CREATE SEQUENCE small MAXVALUE 1000");
        expect(prometheus, Set.of("NextvalSequenceEnds"), once(() -> Sql.execute(url, DRAW_MOST)));
        expect(
                prometheus,
                Set.of("NextvalCallsRefused"),
                () -> Sql.failure(url, "SELECT NEXTVAL('no_such_sequence')"));
    }

    private void fillMemory(Prometheus prometheus, String url) throws Exception {
        Sql.execute(url, "CREATE SEQUENCE invoices WITH ACCOUNTS");
        expect(prometheus, Set.of("NextvalOldOpenNumbers"), once(() -> Sql.next(url, "invoices")));
        // 2,400,000 open numbers take 110 of the 130 MiB that a heap of 384 MiB gives to data.
        for (int i = 0; i < 48; i++) {
            await().atMost(LIMIT)
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptions()
                    .untilAsserted(() -> Sql.execute(url, DRAW_ACCOUNTS));
        }
        // The forecast warns long before the last of these draws.
        fired.add("NextvalCapacityEnds");
        expect(prometheus, Set.of("NextvalMemoryFilling", "NextvalCapacityEnds"), () -> {});
        await("the largest consumer")
                .atMost(LIMIT)
                .until(() -> prometheus.firing().toString().contains("sequence public.invoices"));
    }

    private void drawSlowly(Prometheus prometheus, String url, FaultyMachine disk)
            throws Exception {
        Sql.execute(url, "CREATE SEQUENCE orders");
        try (SteadyCaller caller = new SteadyCaller(url, "orders")) {
            Cause slow = once(() -> disk.disk(FaultyMachine.Disk.SLOW));
            expect(
                    prometheus,
                    Set.of("NextvalSlowFsync", "NextvalSlowCommit"),
                    () -> {
                        slow.happen();
                        caller.awaitAnswers(1);
                    });
            disk.disk(FaultyMachine.Disk.HEALTHY);
            caller.awaitAnswers(100);
        }
    }

    private static void askTooMuch(NodeProcess node) throws IOException {
        try (WireClient client = WireClient.connect(node.address(), LIMIT)) {
            int last = 0;
            for (int i = 0; i < 1000; i++) {
                last = client.send(new Execute(-1, null, "public", MANY_ROWS, List.of()));
            }
            client.awaitReply(last);
        }
    }

    /** Waits until these alerts fire, from a state in which only earlier ones do. */
    private void expect(Prometheus prometheus, Set<String> expected, Cause cause) throws Exception {
        // With the shortened delays, the previous cause can fire another alert for a moment.
        await("before " + expected)
                .atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThat(names(prometheus.firing())).isSubsetOf(fired));
        await(expected.toString())
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .until(
                        () -> {
                            cause.happen();
                            return names(prometheus.firing()).containsAll(expected);
                        });
        fired.addAll(expected);
        for (Alert alert : prometheus.firing()) {
            assertThat(alert.annotations().toString()).doesNotContain("{{", "<error", "<no value");
        }
    }

    private static Set<String> names(List<Alert> alerts) {
        return alerts.stream().map(Alert::name).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Cause once(Cause cause) {
        AtomicBoolean happened = new AtomicBoolean();
        return () -> {
            if (happened.compareAndSet(false, true)) {
                cause.happen();
            }
        };
    }

    /** Node settings with a certificate for the client port that expires after this many days. */
    private static String[] certificate(TestAuthority authority, String days) {
        Issued own = authority.issue("node", "IP:127.0.0.1", "ec", "prime256v1", days);
        return new String[] {
            "--tls=optional", "--tls_cert=" + own.cert(), "--tls_key=" + own.key()
        };
    }
}
