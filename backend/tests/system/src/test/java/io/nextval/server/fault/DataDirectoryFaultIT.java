package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Clusters.Refusal;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Seed;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.SequenceRule;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Data directories that a server must refuse, at startup or later. It exits with code 3 and reports
 * the reason.
 */
@Timeout(180)
@Tag("thorough")
class DataDirectoryFaultIT {
    private static final int BAD_DATA = 3;

    /** The log of a busy sequence soon reaches this size, and no other file does. */
    private static final long LOG_BYTES_MAX = 100_000;

    private static final int LOG_HEADER_BYTES = 8;
    private static final int CHECKSUM_BYTES = 4;
    private static final int SECTOR_BYTES = 512;
    private static final int NOBODY = 65_534;
    private static final Set<PosixFilePermission> OWNER_ONLY =
            PosixFilePermissions.fromString("rwx------");
    private static final Pattern UUID_NAME = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-.{12}");

    @TempDir static Path shared;

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void refusesASecondProcessOnOneDirectoryWhileTheFirstKeepsServing() throws SQLException {
        TestCluster cluster = clusters.start(1);
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        Path data = cluster.nodes().get(0).address().data();
        NodeAddress second = NodeAddress.create("n1", clusters.newDirectory()).withData(data);

        assertExits(second, second.arguments(), data.toString());
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(1);
    }

    @Test
    void refusesADirectoryThatIsAFile() throws IOException {
        Path file = Files.writeString(clusters.newDirectory().resolve("data"), "no directory");
        NodeAddress node = NodeAddress.create("n1", clusters.newDirectory()).withData(file);

        assertRefused(node.arguments(), file.toString());
    }

    @Test
    void refusesADirectoryThatCanNotBeMade() throws IOException {
        Path file = Files.writeString(clusters.newDirectory().resolve("file"), "no directory");
        NodeAddress node =
                NodeAddress.create("n1", clusters.newDirectory()).withData(file.resolve("data"));

        assertRefused(node.arguments(), file.toString());
    }

    /** Covers the directory itself, and a subdirectory that the node would have to create. */
    @Test
    void refusesADirectoryThatItsUserMayNotEnter() throws IOException {
        assumeTrue(Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0), "needs root");
        Path closed = clusters.newDirectory();
        Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("rwx------"));
        for (Path data : List.of(closed, closed.resolve("data"))) {
            NodeAddress node = NodeAddress.create("n1", clusters.newDirectory()).withData(data);

            Refusal refusal = clusters.launchInVain(node, node.arguments(), NOBODY);
            assertThat(refusal.exitCode()).as(refusal.errors()).isEqualTo(BAD_DATA);
            assertThat(refusal.errors()).contains(data.toString()).doesNotContain("\tat ");
        }
    }

    @Test
    void refusesTheDirectoryOfAnotherNode() throws Exception {
        NodeAddress used = usedDirectory();
        NodeAddress other = NodeAddress.create("n9", clusters.newDirectory()).withData(used.data());

        assertRefused(other.arguments(), "n9");
    }

    @Test
    void refusesTheDirectoryOfAnotherCluster() throws Exception {
        NodeAddress used = usedDirectory();
        List<NodeAddress> others =
                List.of(
                        used,
                        NodeAddress.create("n2", clusters.newDirectory()),
                        NodeAddress.create("n3", clusters.newDirectory()));

        assertRefused(used.arguments(others), "cluster");
    }

    @Test
    void refusesADirectoryThatLostAGroup() throws Exception {
        NodeAddress used = usedDirectory();
        delete(groupDirectories(used.data()).get(0));

        assertRefused(used.arguments(), "group");
    }

    @Test
    void refusesADirectoryThatLostAllGroups() throws Exception {
        NodeAddress used = usedDirectory();
        for (Path group : groupDirectories(used.data())) {
            delete(group);
        }

        assertRefused(used.arguments(), "group");
    }

    /** Ratis would treat the group as new. */
    @Test
    void refusesADirectoryInWhichAGroupWasEmptied() throws Exception {
        NodeAddress used = usedDirectory();
        delete(groupDirectories(used.data()).get(0).resolve("current"));

        assertRefused(used.arguments(), "has lost the log of group");
    }

    /** Ratis would begin with an empty state, to which the rest of the log does not apply. */
    @Test
    void refusesADirectoryThatLostTheSnapshotBeforeItsLog() throws Exception {
        TestCluster cluster =
                clusters.start(
                        1,
                        "-Dnextval.raft.snapshotPeriodMillis=300",
                        "-Dnextval.raft.logPreserve=1");
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        NodeProcess node = cluster.nodes().get(0);
        assertThat(node.kill()).isEqualTo(137);
        cluster.restart(node); // the new term starts a new segment, so the first can be purged
        List<Path> first = files(node.address().data(), "log_0-");
        await("the first part of a log is gone")
                .atMost(Duration.ofSeconds(60))
                .until(
                        () -> {
                            Sql.next(cluster.url(), "orders");
                            return first.stream().anyMatch(Files::notExists);
                        });
        assertThat(node.kill()).isEqualTo(137);
        for (Path group : groupDirectories(node.address().data())) {
            delete(group.resolve("sm"));
        }

        assertRefused(node.address().arguments(), "has lost the log of group");
    }

    @Test
    void refusesADirectoryThatLostItsIdentityAndGivesOnlyFeasibleAdvice() throws Exception {
        NodeAddress used = usedDirectory();
        Files.delete(used.data().resolve("node.properties"));

        Refusal refusal = StartInJvm.refusal(used.arguments());

        assertThat(refusal.exitCode()).as(refusal.errors()).isEqualTo(BAD_DATA);
        assertThat(refusal.errors())
                .contains("has lost node.properties", "restore a backup into a new cluster")
                .doesNotContain("add it again", "estore it");
    }

    /** The snapshots contain password verifiers. */
    @Test
    void restrictsItsDirectoryToItsOwnerAtEachStart() throws Exception {
        TestCluster cluster = clusters.start(1);
        NodeProcess node = cluster.nodes().get(0);
        Path data = node.address().data();
        assertThat(Files.getPosixFilePermissions(data)).isEqualTo(OWNER_ONLY);
        assertThat(node.kill()).isEqualTo(137);
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-xr-x"));

        cluster.restart(node);

        assertThat(Files.getPosixFilePermissions(data)).isEqualTo(OWNER_ONLY);
        assertThat(NodeProcess.complaints(node.errors())).isEmpty();
    }

    /** Restricting the directory would lock other users out of their files. */
    @Test
    void keepsThePermissionsOfADirectoryWithForeignFiles() throws Exception {
        Path shared = Files.createDirectory(clusters.newDirectory().resolve("shared"));
        Files.writeString(shared.resolve("letter"), "not Nextval's");
        Files.setPosixFilePermissions(shared, PosixFilePermissions.fromString("rwxr-xr-x"));
        NodeAddress address = NodeAddress.create("n1", clusters.newDirectory()).withData(shared);

        NodeProcess node = clusters.launch(address, address.arguments());

        await("a warning")
                .atMost(Duration.ofSeconds(60))
                .until(() -> node.errors().contains("is accessible to other users"));
        assertThat(Files.getPosixFilePermissions(shared)).hasSize(7);
    }

    @Test
    void refusesAnIdentityThatCanNotBeRead() throws Exception {
        NodeAddress used = usedDirectory();
        for (Path identity : files(used.data(), "node.properties")) {
            Files.writeString(identity, "id=\\u00zz\n");
        }

        assertRefused(used.arguments(), "node.properties");
    }

    @Test
    void refusesAnEmptyDirectoryForANodeThatTheClusterKnows() throws Exception {
        TestCluster cluster = clusters.start(3);
        NodeProcess node = cluster.nodes().get(2);
        assertThat(node.kill()).isEqualTo(137);
        delete(node.address().data());

        node.start();

        assertThat(node.awaitExit(Duration.ofSeconds(60))).isEqualTo(BAD_DATA);
        assertThat(node.errors()).contains(node.address().data().toString());
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(1);
    }

    @Test
    void refusesALogWithFlippedBytes() throws Exception {
        NodeAddress used = usedDirectory();
        for (Path log : files(used.data(), "log_")) {
            flip(log, 40);
        }

        assertExits(used, used.arguments(), used.data().toString());
    }

    /** Only the first sector of the last entry reached the disk, so it was never acknowledged. */
    @Test
    void recoversFromAPowerLossInTheMiddleOfAnEntry() throws Exception {
        TestCluster cluster = clusters.start(1);
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(1);
        NodeProcess node = cluster.nodes().get(0);
        assertThat(node.kill()).isEqualTo(137);
        for (Path log : files(node.address().data(), "log_inprogress_")) {
            addHalfAnEntry(log);
        }

        cluster.restart(node);

        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(2);
        assertThat(node.log()).contains("partially written entry");
    }

    /** This happens when an older version reads the log of a newer one. */
    @Test
    void stopsAtAnUnknownEntryAndLogsItOnce() throws Exception {
        NodeAddress used = usedDirectory();
        List<Path> logs = files(used.data(), "log_inprogress_");
        addUnknownEntry(logs.get(logs.size() - 1));

        Refusal refusal = clusters.launchInVain(used, used.arguments());

        assertThat(refusal.exitCode()).as(refusal.errors()).isEqualTo(1);
        assertSaidOnce(refusal.errors(), "cannot be applied");
    }

    /** The log has one line with the cause, and no follow-on errors. */
    private static void assertSaidOnce(String log, String why) {
        assertThat(NodeProcess.complaints(log))
                .singleElement(STRING)
                .contains(" is stopping: ", why);
        assertThat(log).doesNotContain("\tat ");
    }

    /** The other nodes have every acknowledged entry, so the callers fail over to them. */
    @Test
    void stopsWhenItsLogCanNotBeWrittenAnyMoreAndNoCallerNoticesIt() throws Exception {
        long seed = Seed.next("full disk");
        HistoryRecorder recorder =
                new HistoryRecorder(seed, List.of(SequenceRule.ascending("orders")));
        recorder.plan("log failed");
        TestCluster cluster = clusters.start(3);
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        int group = cluster.groupOf("orders");
        cluster.awaitLeadersWhereTheyBelong();
        NodeProcess leader = cluster.leaderOf(group);
        try (Workload workload =
                new Workload("caller", cluster.url(), List.of("orders"), 8, seed, recorder)) {
            workload.awaitAnswers(100);
            leader.limitFiles(LOG_BYTES_MAX);
            while (leader.alive()) {
                workload.awaitAnswers(100);
            }
            assertThat(leader.awaitExit(Duration.ofSeconds(60))).isEqualTo(BAD_DATA);
            recorder.fired("log failed", leader.id() + " has ended");
            workload.awaitAnswers(200);
            workload.stop();
            assertThat(workload.exceptions()).isEmpty();
        }
        assertThat(leader.errors())
                .contains("the log of group " + group + " cannot be written (File too large)")
                .contains("free space or repair the disk, then restart this node");
        assertSaidOnce(leader.errors(), "cannot be written");
        cluster.restart(leader);
        Verdicts.assertHeld(recorder);
    }

    /** A copy of a directory in which a single node has served and was killed. */
    private NodeAddress usedDirectory() throws IOException, SQLException {
        Path original = shared.resolve("n1");
        if (Files.notExists(original)) {
            TestCluster cluster = clusters.start(1);
            for (int i = 1; i <= 9; i++) {
                Sql.execute(cluster.url(), "CREATE SEQUENCE s" + i);
                assertThat(Sql.next(cluster.url(), "s" + i)).isEqualTo(1);
            }
            NodeProcess node = cluster.nodes().get(0);
            assertThat(node.kill()).isEqualTo(137);
            Files.move(node.address().data(), original);
        }
        NodeAddress copy = NodeAddress.create("n1", clusters.newDirectory());
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        copy.data().resolve(original.relativize(file)),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        return copy;
    }

    private static void assertRefused(List<String> arguments, String named) {
        Refusal refusal = StartInJvm.refusal(arguments);
        assertThat(refusal.exitCode()).as(refusal.errors()).isEqualTo(BAD_DATA);
        assertThat(refusal.errors()).contains(named);
    }

    private void assertExits(NodeAddress node, List<String> arguments, String named) {
        Refusal refusal = clusters.launchInVain(node, arguments);
        assertThat(refusal.exitCode()).as(refusal.errors()).isEqualTo(BAD_DATA);
        assertThat(refusal.errors()).contains(named);
    }

    private static List<Path> groupDirectories(Path data) throws IOException {
        try (Stream<Path> all = Files.walk(data)) {
            List<Path> found =
                    all.filter(Files::isDirectory)
                            .filter(p -> UUID_NAME.matcher(p.getFileName().toString()).matches())
                            .sorted()
                            .toList();
            assertThat(found).as("group directories in " + data).isNotEmpty();
            return found;
        }
    }

    private static List<Path> files(Path data, String prefix) throws IOException {
        try (Stream<Path> all = Files.walk(data)) {
            List<Path> found =
                    all.filter(Files::isRegularFile)
                            .filter(p -> p.getFileName().toString().startsWith(prefix))
                            .toList();
            assertThat(found).as(prefix + " files in " + data).isNotEmpty();
            return found;
        }
    }

    /** Appends a 2,000-byte entry that is torn after its first whole sector. */
    private static void addHalfAnEntry(Path log) throws IOException {
        byte[] bytes = Files.readAllBytes(log);
        int end = end(bytes, new ArrayList<>());
        LogEntryProto entry =
                LogEntryProto.newBuilder()
                        .setTerm(1)
                        .setIndex(1_000)
                        .setStateMachineLogEntry(
                                StateMachineLogEntryProto.newBuilder()
                                        .setLogData(ByteString.copyFromUtf8("x".repeat(2_000))))
                        .build();
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        entry.writeDelimitedTo(whole);
        int there = (end / SECTOR_BYTES + 2) * SECTOR_BYTES - end;
        byte[] torn = Arrays.copyOf(bytes, Math.max(bytes.length, end + 2 * whole.size()));
        System.arraycopy(whole.toByteArray(), 0, torn, end, there);
        Files.write(log, torn);
    }

    /** Appends a complete entry that no version can decode. */
    private static void addUnknownEntry(Path log) throws IOException {
        byte[] bytes = Files.readAllBytes(log);
        List<LogEntryProto> entries = new ArrayList<>();
        int end = end(bytes, entries);
        LogEntryProto last = entries.get(entries.size() - 1);
        LogEntryProto unknown =
                LogEntryProto.newBuilder()
                        .setTerm(last.getTerm())
                        .setIndex(last.getIndex() + 1)
                        .setStateMachineLogEntry(
                                StateMachineLogEntryProto.newBuilder()
                                        .setClientId(ByteString.copyFromUtf8("sixteen letters."))
                                        .setLogData(ByteString.copyFromUtf8("of the future")))
                        .build();
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        unknown.writeDelimitedTo(whole);
        CRC32C checksum = new CRC32C();
        checksum.update(whole.toByteArray());
        new DataOutputStream(whole).writeInt((int) checksum.getValue());
        byte[] longer = Arrays.copyOf(bytes, Math.max(bytes.length, end + whole.size()));
        System.arraycopy(whole.toByteArray(), 0, longer, end, whole.size());
        Files.write(log, longer);
    }

    /** Adds the log's entries to {@code entries}, and returns the offset of their end. */
    private static int end(byte[] log, List<LogEntryProto> entries) throws IOException {
        int end = LOG_HEADER_BYTES;
        while (end < log.length && log[end] != 0) {
            CodedInputStream in = CodedInputStream.newInstance(log, end, log.length - end);
            int length = in.readRawVarint32();
            int begin = end + in.getTotalBytesRead();
            entries.add(LogEntryProto.parseFrom(Arrays.copyOfRange(log, begin, begin + length)));
            end = begin + length + CHECKSUM_BYTES;
        }
        return end;
    }

    private static void flip(Path file, int offset) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[offset] ^= (byte) 0xFF;
        Files.write(file, bytes);
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
