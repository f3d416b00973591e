package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.testkit.Alone;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.FaultyMachine;
import io.nextval.testkit.FaultyMachine.Disk;
import io.nextval.testkit.Health;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.File;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Disks that hang, are slow, fail or fill up under running nodes. */
@Timeout(240)
@Tag("thorough")
class DiskFaultIT {
    private static final Duration WAIT_MAX = Duration.ofSeconds(5);
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final String OVERDUE = "is overdue; this node leaves its groups";
    private static final int EXIT_DATA = 3;

    @RegisterExtension final Clusters clusters = new Clusters();

    private final Map<NodeProcess, FaultyMachine> machines = new HashMap<>();

    @Test
    @Alone
    void aLeaderWithAHungDiskGivesUpItsGroupsUntilTheDiskAnswers() throws Exception {
        TestCluster cluster = start(3);
        cluster.awaitLeadersWhereTheyBelong();
        NodeProcess sick = cluster.leaderOf(cluster.groupOf("orders"));
        List<NodeProcess> healthy = others(cluster, sick);
        try (DiskCallers callers = new DiskCallers("orders")) {
            callers.jdbc(cluster.url());
            callers.jdbc(cluster.url(List.of(sick)));
            for (NodeProcess node : List.of(sick, healthy.get(0))) {
                callers.postgres(node);
                callers.http(node);
            }
            callers.awaitAnswers(20);
            callers.forgetWaits();

            machine(sick).disk(Disk.HUNG);
            await().atMost(PATIENCE).until(() -> machine(sick).diskHits() > 0);
            callers.awaitAnswers(20);
            callers.assertWaitedAtMost(WAIT_MAX);

            // A new client of the faulty node needs the catalog, which that node cannot read.
            String url = cluster.url(List.of(sick)) + "?applicationName=late";
            long begin = System.nanoTime();
            Sql.execute(url, "CREATE SEQUENCE late");
            assertThat(Sql.next(url, "late")).isEqualTo(1);
            assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(WAIT_MAX);

            // Longer than the balancer and the election timeouts take to act.
            await("the other nodes lead all groups")
                    .during(Duration.ofSeconds(5))
                    .atMost(PATIENCE)
                    .until(() -> leadAllGroups(cluster, healthy));
            assertThat(Health.of(sick).status()).isEqualTo(503);
            assertThat(Health.of(sick).text()).contains("disk of this node is overdue");
            await().atMost(PATIENCE)
                    .until(() -> problems(cluster).contains("disk_overdue node " + sick.id()));
            for (NodeProcess node : healthy) {
                await().atMost(PATIENCE).until(() -> Health.of(node).status() == 200);
            }

            machine(sick).disk(Disk.HEALTHY);
            cluster.awaitLeadersWhereTheyBelong();
            callers.awaitAnswers(20);
            callers.assertWaitedAtMost(WAIT_MAX);
        }
        await().atMost(PATIENCE).until(() -> Health.of(sick).status() == 200);
        assertThat(sick.errors()).containsOnlyOnce(OVERDUE).contains("the disk responds again");
    }

    /** The clients are idle during the election, so they still treat that node as the leader. */
    @Test
    @Alone
    @Tag("nightly")
    void aFormerLeaderWhoseDiskHangsDuringItsRestartHoldsUpNoClient() throws Exception {
        TestCluster cluster = start(3);
        NodeProcess sick = cluster.nodes().get(0);
        prefer(cluster, sick);
        await().atMost(PATIENCE).until(() -> leadAllGroups(cluster, List.of(sick)));
        Driver current = DriverManager.getDriver(cluster.url());
        Driver released = Distribution.released().map(Distribution::driver).orElse(current);
        try (Connection one = current.connect(cluster.url(), new Properties());
                Connection other = released.connect(cluster.url(), new Properties())) {
            assertThat(List.of(next(one), next(other))).containsExactly(1L, 2L);

            sick.kill();
            cluster.awaitLeaders();
            machine(sick).hangAtFsyncOf("*/raft/*");
            sick.start();
            await().atMost(PATIENCE).until(() -> machine(sick).diskHits() > 0);
            // A pool validates a connection before it lends it, which discards the dead socket.
            for (Connection connection : List.of(one, other)) {
                assertThat(connection.isValid(5)).isTrue();
            }

            assertThat(List.of(next(one), next(other))).containsExactly(3L, 4L);
            assertThat(Health.of(sick).text()).contains("has not joined its groups yet");
        }
    }

    private static long next(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout((int) WAIT_MAX.toSeconds());
            try (ResultSet row = statement.executeQuery("SELECT nextval('orders')")) {
                return Sql.range(row, 1).first();
            }
        }
    }

    /**
     * Transfers leadership to a node whose disk hangs at the fsync of each path in turn: twice
     * while the candidate stores its term or vote, and then while the new leader applies its first
     * entry. The log is on disk by then, and a leader that is not ready accepts no further entry.
     */
    @Test
    @Alone
    @Tag("nightly")
    void aDiskThatHangsDuringATakeoverStallsNoGroup() throws Exception {
        TestCluster cluster = start(3);
        NodeProcess first = cluster.nodes().get(0);
        NodeProcess sick = cluster.nodes().get(2);
        try (DiskCallers callers = new DiskCallers("orders")) {
            callers.jdbc(cluster.url());
            callers.http(sick);
            for (String pattern : List.of("*/raft-meta.tmp", "*/current", "*/raft-meta.conf*")) {
                prefer(cluster, first);
                await().during(Duration.ofSeconds(1))
                        .atMost(PATIENCE)
                        .until(() -> leadAllGroups(cluster, List.of(first)));
                callers.forgetWaits();

                long hits = machine(sick).diskHits();
                machine(sick).hangAtFsyncOf(pattern);
                prefer(cluster, sick);
                await(pattern).atMost(PATIENCE).until(() -> machine(sick).diskHits() > hits);
                long begin = System.nanoTime();
                // The catalog's group is transferred first, and this statement needs it.
                Sql.execute(cluster.url(), "CREATE SCHEMA late" + hits);
                await().atMost(PATIENCE).until(() -> Health.of(sick).status() == 503);
                await("the other nodes lead all groups")
                        .atMost(PATIENCE)
                        .until(() -> leadAllGroups(cluster, others(cluster, sick)));
                Duration waited = Duration.ofNanos(System.nanoTime() - begin);
                System.out.println("all groups: " + waited.toMillis() + " ms, " + pattern);
                assertThat(waited).as(pattern).isLessThan(WAIT_MAX);
                callers.awaitAnswers(20);

                machine(sick).disk(Disk.HEALTHY);
                await().atMost(PATIENCE).until(() -> leadAllGroups(cluster, List.of(sick)));
                callers.awaitAnswers(20);
                callers.assertWaitedAtMost(WAIT_MAX);
            }
        }
    }

    /** A leader accepts no writes during a transfer, which only its timeout ends here. */
    @Test
    @Alone
    @Tag("nightly")
    void aTransferTimesOutAlthoughTheClockOfTheLeaderGoesBack() throws Exception {
        TestCluster cluster = start(3);
        NodeProcess leader = cluster.nodes().get(0);
        NodeProcess target = cluster.nodes().get(2);
        prefer(cluster, leader);
        await().during(Duration.ofSeconds(1))
                .atMost(PATIENCE)
                .until(() -> leadAllGroups(cluster, List.of(leader)));

        machine(target).hangAtFsyncOf("*/raft-meta.tmp");
        prefer(cluster, target);
        // Pause the target before its next heartbeat reply tells the leader of the new term.
        await().pollInterval(Duration.ofMillis(1))
                .atMost(PATIENCE)
                .until(() -> machine(target).diskHits() > 0);
        target.pause();
        machine(leader).clockOffset(Duration.ofHours(-1));

        long begin = System.nanoTime();
        String url = cluster.url(others(cluster, target));
        Sql.execute(url, "CREATE SCHEMA late");
        assertThat(Sql.next(url, "orders")).isEqualTo(1);
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(10));
        target.kill();
    }

    /** Retries until the node has registered its zone, which is named after it. */
    private static void prefer(TestCluster cluster, NodeProcess leader) {
        String sql = "ALTER CLUSTER SET LEADER ZONE '" + leader.id() + "'";
        await().atMost(PATIENCE)
                .ignoreExceptionsInstanceOf(SQLException.class)
                .untilAsserted(() -> Sql.execute(cluster.url(), sql));
    }

    @Test
    @Alone
    @Tag("nightly")
    void aLeaderWithASlowDiskHandsItsGroupsToFasterNodes() throws Exception {
        TestCluster cluster = start(3);
        cluster.awaitLeadersWhereTheyBelong();
        NodeProcess sick = cluster.leaderOf(cluster.groupOf("orders"));
        try (DiskCallers callers = new DiskCallers("orders")) {
            callers.jdbc(cluster.url());
            callers.awaitAnswers(20);
            callers.forgetWaits();

            machine(sick).disk(Disk.SLOW);
            await("the other nodes lead all groups")
                    .during(Duration.ofSeconds(5))
                    .atMost(PATIENCE)
                    .until(() -> leadAllGroups(cluster, others(cluster, sick)));

            machine(sick).disk(Disk.HEALTHY);
            cluster.awaitLeadersWhereTheyBelong();
            callers.assertWaitedAtMost(WAIT_MAX);
        }
        assertThat(sick.errors())
                .contains("node " + sick.id() + " has a slow disk")
                .doesNotContain(OVERDUE);
    }

    @Test
    @Alone
    @Tag("nightly")
    void slowDisksKeepServingAndSoDoDisksThatAllHangAndRecover() throws Exception {
        TestCluster cluster = start(3);
        cluster.awaitLeadersWhereTheyBelong();
        try (DiskCallers callers = new DiskCallers("orders")) {
            callers.jdbc(cluster.url());
            callers.awaitAnswers(20);

            machines.values().forEach(machine -> machine.disk(Disk.SLOW));
            callers.awaitAnswers(6);
            callers.assertWaitedAtMost(WAIT_MAX);
            assertThat(cluster.nodes()).noneMatch(node -> node.errors().contains(OVERDUE));
            assertThat(cluster.nodes())
                    .noneMatch(node -> node.errors().contains("has a slow disk"));

            machines.values().forEach(machine -> machine.disk(Disk.HUNG));
            await().during(Duration.ofSeconds(3))
                    .atMost(PATIENCE)
                    .until(
                            () ->
                                    cluster.nodes().stream()
                                            .allMatch(n -> n.errors().contains(OVERDUE)));
            machines.values().forEach(machine -> machine.disk(Disk.HEALTHY));
            callers.awaitAnswers(20);
        }
    }

    /** On such disks a vote outlasts the election timeout, so no leader may step down. */
    @Test
    @Tag("nightly")
    void disksThatAreAllOverdueKeepServingAndElectALeaderAfterTheyRecover() throws Exception {
        TestCluster cluster = start(3);
        cluster.awaitLeadersWhereTheyBelong();
        NodeProcess leader = cluster.leaderOf(cluster.groupOf("orders"));
        try (Connection warm = DriverManager.getConnection(cluster.url());
                Statement statement = warm.createStatement();
                DiskCallers callers = new DiskCallers("orders")) {
            statement.execute("SELECT nextval('orders')");

            // No call is in flight. Otherwise one follower could fsync it just before its disk
            // slows down, and the leader would rightly step down for that follower.
            machines.values().forEach(machine -> machine.disk(Disk.VERY_SLOW));
            callers.jdbc(cluster.url());
            // When a call follows a disk check closely, a spare follower fsyncs both entries at
            // once, and is ahead of the leader for a whole fsync.
            callers.awaitAnswers(6);
            assertThat(leader.errors()).doesNotContain("stepping down");
            assertThat(cluster.nodes()).allMatch(node -> node.errors().contains(OVERDUE));

            leader.kill();
            String timedOut = "no answer to REQUEST_VOTE";
            await().atMost(PATIENCE)
                    .until(
                            () ->
                                    cluster.nodes().stream()
                                            .anyMatch(n -> n.errors().contains(timedOut)));
            machines.values().forEach(machine -> machine.disk(Disk.HEALTHY));
            callers.awaitAnswers(20);
        }
    }

    @Test
    @Alone
    @Tag("nightly")
    void aLeaderWhoseDiskFailsOrIsFullStopsAndStartsAgainAfterTheRepair() throws Exception {
        TestCluster cluster = start(3);
        int group = cluster.groupOf("orders");
        try (DiskCallers callers = new DiskCallers("orders")) {
            callers.jdbc(cluster.url());
            for (Disk fault : List.of(Disk.FAILING, Disk.FULL)) {
                callers.awaitAnswers(20);
                callers.forgetWaits();
                NodeProcess sick = cluster.leaderOf(group);
                machine(sick).disk(fault);
                assertStopsForItsDisk(sick);
                callers.awaitAnswers(20);
                callers.assertWaitedAtMost(WAIT_MAX);

                sick.start();
                assertStopsForItsDisk(sick);
                machine(sick).disk(Disk.HEALTHY);
                cluster.restart(sick);
                await().atMost(PATIENCE).until(() -> Health.of(sick).status() == 200);
            }
        }
    }

    /** Ratis renames its file of term and vote into place even if it could not write it. */
    @Test
    @Tag("nightly")
    void nodesWhoseDisksFillUpDuringAnElectionStartAgain() throws Exception {
        TestCluster cluster = start(3);
        cluster.awaitLeadersWhereTheyBelong();
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(1);
        NodeProcess leader = cluster.leaderOf(0);
        List<NodeProcess> full = others(cluster, leader);

        full.forEach(node -> machine(node).disk(Disk.FULL));
        leader.kill();
        await("an empty file of term and vote")
                .atMost(PATIENCE)
                .until(() -> full.stream().anyMatch(DiskFaultIT::lostAVote));
        full.stream().filter(NodeProcess::alive).forEach(NodeProcess::kill);
        full.forEach(node -> machine(node).disk(Disk.HEALTHY));
        cluster.restartAll();

        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(2);
    }

    private static boolean lostAVote(NodeProcess node) {
        File[] groups = node.address().data().resolve("raft").toFile().listFiles(File::isDirectory);
        return Stream.of(groups)
                .anyMatch(group -> new File(group, "current/raft-meta").length() == 0);
    }

    @Test
    @Tag("nightly")
    void aSingleNodeServesFromASlowDiskAndAfterAHang() throws Exception {
        TestCluster cluster = start(1);
        NodeProcess node = cluster.nodes().get(0);
        try (DiskCallers callers = new DiskCallers("orders")) {
            callers.jdbc(cluster.url());
            machine(node).disk(Disk.SLOW);
            callers.awaitAnswers(4);
            assertThat(node.errors()).doesNotContain(OVERDUE);

            machine(node).disk(Disk.HUNG);
            await().atMost(PATIENCE).until(() -> node.errors().contains(OVERDUE));
            machine(node).disk(Disk.HEALTHY);
            callers.awaitAnswers(20);
        }
        assertThat(node.errors()).doesNotContain("not leading any more");
    }

    /**
     * Linux marks the pages of a failed fsync as clean: reads return them until the power is lost,
     * and no later fsync writes them. A hard link keeps hold of the file with those pages, so that
     * the test can lose them.
     */
    @Test
    void anEntryWhoseFsyncFailedIsWrittenAgainBeforeItIsServed() throws Exception {
        TestCluster cluster = start(1);
        NodeProcess node = cluster.nodes().get(0);
        Map<Path, byte[]> durable = new HashMap<>();
        try (DiskCallers callers = new DiskCallers("orders")) {
            Sql.next(cluster.url(), "orders");
            Path links = clusters.newDirectory();
            for (Path segment : openSegments(node)) {
                Path link = Files.createLink(links.resolve("segment" + durable.size()), segment);
                durable.put(link, Files.readAllBytes(link));
            }
            machine(node).disk(Disk.FAILING);
            callers.jdbc(cluster.url());
            assertStopsForItsDisk(node);
        }
        Map<Path, byte[]> cached = new HashMap<>();
        for (Path link : durable.keySet()) {
            cached.put(link, Files.readAllBytes(link));
        }
        machine(node).disk(Disk.HEALTHY);
        cluster.restart(node);
        long served = Sql.next(cluster.url(), "orders");
        node.kill();

        int lostBytes = 0;
        for (Map.Entry<Path, byte[]> file : durable.entrySet()) {
            byte[] unsynced = cached.getOrDefault(file.getKey(), new byte[0]);
            int from = Arrays.mismatch(file.getValue(), unsynced);
            if (from >= 0 && from < unsynced.length) {
                try (FileChannel channel =
                        FileChannel.open(file.getKey(), StandardOpenOption.WRITE)) {
                    lostBytes += channel.write(ByteBuffer.allocate(unsynced.length - from), from);
                }
            }
        }
        assertThat(lostBytes).as("bytes whose fsync failed").isPositive();
        cluster.restart(node);
        assertThat(Sql.next(cluster.url(), "orders")).isGreaterThan(served);
    }

    /** The problems that {@code nextval status} lists. */
    private static List<String> problems(TestCluster cluster) throws SQLException {
        List<String> problems = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(cluster.url());
                Statement statement = connection.createStatement();
                ResultSet rows =
                        statement.executeQuery("SELECT kind, subject FROM nextval.problems")) {
            while (rows.next()) {
                problems.add(rows.getString(1) + " " + rows.getString(2));
            }
        }
        return problems;
    }

    private static List<Path> openSegments(NodeProcess node) throws Exception {
        try (Stream<Path> files = Files.walk(node.address().data())) {
            return files.filter(file -> file.toString().contains("log_inprogress_")).toList();
        }
    }

    private static void assertStopsForItsDisk(NodeProcess node) {
        assertThat(node.awaitExit(PATIENCE)).as(node.errors()).isEqualTo(EXIT_DATA);
        assertThat(node.errors())
                .contains("cannot be written", "free space or repair the disk")
                .doesNotContain("\tat ");
    }

    private static boolean leadAllGroups(TestCluster cluster, List<NodeProcess> nodes) {
        return IntStream.rangeClosed(0, cluster.nodes().size())
                .allMatch(group -> cluster.findLeader(group).filter(nodes::contains).isPresent());
    }

    private static List<NodeProcess> others(TestCluster cluster, NodeProcess node) {
        return cluster.nodes().stream().filter(other -> !other.equals(node)).toList();
    }

    private FaultyMachine machine(NodeProcess node) {
        return machines.computeIfAbsent(
                node, n -> FaultyMachine.attach(n, clusters.newDirectory()));
    }

    private TestCluster start(int size) throws SQLException {
        assumeTrue(FaultyMachine.isPossible(), "no C compiler");
        TestCluster cluster = clusters.prepare(size, "--postgres=127.0.0.1:0");
        cluster.nodes().forEach(this::machine);
        cluster.nodes().forEach(node -> node.startBy(List.of("env", "NEXTVAL_ZONE=" + node.id())));
        cluster.restartAll();
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        return cluster;
    }
}
