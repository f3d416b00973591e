package io.nextval.server.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.server.consensus.raft.CrashImages.Image;
import io.nextval.server.consensus.raft.CrashImages.Kind;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.FaultyMachine;
import io.nextval.testkit.FileRecorder;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Seed;
import io.nextval.testkit.SimulatedDisk;
import io.nextval.testkit.Size;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node starts from whatever a crash leaves of its data directory, and loses nothing that it
 * acknowledged. Real processes are recorded through their life: one forms a cluster, serves and
 * restarts; another joins, receives snapshots, follows and votes. Then a node is started on a
 * sample of the {@link CrashImages}, or on all with {@code -Dnextval.faults.long=true}.
 */
@Tag("thorough")
@SuppressWarnings("try") // a reserved port is only held
@Tag("sized")
class CrashPointsFaultIT {
    private static final boolean ALL = Boolean.getBoolean("nextval.faults.long");
    private static final int SAMPLE_PER_KIND = Size.of(12, 20);

    /** A join takes ten times as long as another start. */
    private static final int SAMPLE_OF_JOINS = Size.of(3, 5);

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int SNAPSHOT_ENTRIES = 30;
    private static final List<String> SETTINGS =
            List.of(
                    "-Dnextval.raft.snapshotThreshold=" + SNAPSHOT_ENTRIES,
                    "-Dnextval.raft.groups=1",
                    "-Dnextval.raft.logPreserve=1");

    /** This many keys fill a log segment; twice as many fill a snapshot chunk. */
    private static final int KEYS_PER_SEGMENT = 600;

    private static final int KEY_CHARS = 1_000;

    @RegisterExtension final Clusters clusters = new Clusters();

    private final Random random = new Random(Seed.next("crash points"));

    @Test
    @Timeout(3_600)
    void startsFromEveryCrashPointAndLosesNothingAcknowledged() throws Exception {
        assumeTrue(FaultyMachine.isPossible(), "needs a C compiler");
        Path root = clusters.newDirectory().toRealPath();
        NodeAddress first = NodeAddress.create("n1", root);
        NodeAddress joiner = NodeAddress.create("n2", root);
        NodeAddress third = NodeAddress.create("n3", clusters.newDirectory());
        SimulatedDisk disk = new SimulatedDisk(root);
        CrashImages images = new CrashImages(disk, first, joiner);
        try (FileRecorder recorder = new FileRecorder(clusters.newDirectory())) {
            grow(recorder, serveAlone(recorder, first), joiner, third);
            recorder.replay(images);
        }
        assertThat(disk.cached()).as("the replayed trace").isEqualTo(SimulatedDisk.read(root));
        assertThat(images.all())
                .as("images with acknowledged values, entries and votes")
                .anyMatch(image -> image.value() > 0)
                .anyMatch(image -> !image.entries().isEmpty())
                .anyMatch(image -> !image.votes().isEmpty());

        List<String> failures = new ArrayList<>();
        try (Socket unused = reserve(joiner);
                Socket unusedToo = reserve(third)) {
            for (Kind kind : Kind.values()) {
                failures.addAll(check(kind, images.all(), first));
            }
        }
        assertThat(failures).isEmpty();
    }

    private NodeProcess serveAlone(FileRecorder recorder, NodeAddress address) throws Exception {
        NodeProcess node = recorder.start(address, address.arguments(), SETTINGS);
        awaitVoters(node, 1);
        Sql.execute(url(node), "CREATE SEQUENCE " + CrashedNode.SEQUENCE);
        Sql.execute(url(node), "CREATE SEQUENCE keyed");
        draw(recorder, node, 5);
        drawWithKeys(node, 2); // entries of several sectors
        assertThat(node.terminate()).isZero();
        node.start(); // the new term rolls the segment
        awaitVoters(node, 1);
        until("a purge", () -> draw(recorder, node, 3) && firstIndex(address) > 0);
        draw(recorder, node, 2);
        recorder.note(CrashImages.END_OF_FIRST, 0);
        return node;
    }

    private void grow(
            FileRecorder recorder, NodeProcess first, NodeAddress joiner, NodeAddress third)
            throws Exception {
        drawWithKeys(first, 2 * KEYS_PER_SEGMENT);
        draw(first, 3 * SNAPSHOT_ENTRIES);
        NodeProcess node = recorder.start(joiner, joining(joiner, first), SETTINGS);
        until("the join", () -> TestCluster.topology(node).isPresent());
        NodeProcess other =
                clusters.launch(third, joining(third, first), SETTINGS.toArray(String[]::new));
        awaitVoters(node, 3);
        draw(first, 10);
        assertThat(node.terminate()).isZero();

        // The others purge what it lacks, so that a snapshot replaces its log.
        long before = Math.max(firstIndex(first.address()), firstIndex(joiner));
        drawWithKeys(first, KEYS_PER_SEGMENT);
        long behind = before + KEYS_PER_SEGMENT / 2;
        until(
                "a purge on both other nodes",
                () ->
                        drawWithKeys(first, SNAPSHOT_ENTRIES)
                                && firstIndex(first.address()) > behind
                                && firstIndex(third) > behind);
        node.start();
        until("a snapshot installation", () -> node.log().contains("group 1: installed snapshot"));
        draw(first, 5);

        // Each leader that leaves needs this node to vote or to take over.
        awaitVoters(node, 3);
        assertThat(first.terminate()).isZero();
        draw(node, 5);
        assertThat(other.terminate()).isZero();
        assertThat(node.terminate()).isZero();
    }

    private List<String> check(Kind kind, List<Image> all, NodeAddress first) throws IOException {
        List<Image> images =
                all.stream()
                        .filter(image -> image.kind() == kind)
                        .collect(Collectors.toCollection(ArrayList::new));
        assertThat(images).as("images of %s", kind).isNotEmpty();
        Collections.shuffle(images, random);
        int sample = kind == Kind.JOIN ? SAMPLE_OF_JOINS : SAMPLE_PER_KIND;
        int count = ALL ? images.size() : Math.min(images.size(), sample);
        List<String> failures = new ArrayList<>();
        long start = System.nanoTime();
        Path scratch = clusters.newDirectory();
        List<CompletableFuture<Void>> stopping = new ArrayList<>();
        for (Image image : images.subList(0, count)) {
            Path directory = Files.createTempDirectory(scratch, "image-");
            CrashedNode node = new CrashedNode(image, directory, first);
            try (Socket unused = image.formed() ? reserve(first) : new Socket()) {
                node.check();
            } catch (Exception | AssertionError e) {
                Path kept = Files.createTempDirectory(scratch, "failed-");
                SimulatedDisk.write(image.files(), kept);
                failures.add("%s at %s (%s): %s%n".formatted(kind, image.description(), kept, e));
            }
            CompletableFuture<Void> stopped = node.stop();
            stopping.add(stopped.thenRun(() -> delete(directory)));
            if (!image.formed() && !image.node().equals(first.id())) {
                stopped.join(); // the next image may need the first node's port
            }
        }
        stopping.forEach(CompletableFuture::join);
        System.out.printf(
                "crash points: %-21s %4d images, %4d started, %3d failed, %3d s%n",
                kind,
                images.size(),
                count,
                failures.size(),
                Duration.ofNanos(System.nanoTime() - start).toSeconds());
        return failures;
    }

    private static void delete(Path directory) {
        try {
            FileUtils.deleteFully(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Keeps a stopped node's Raft port from other tests; it refuses connections meanwhile. */
    private static Socket reserve(NodeAddress node) throws IOException {
        Socket socket = new Socket();
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), node.raftPort()));
        return socket;
    }

    private static boolean draw(FileRecorder recorder, NodeProcess node, int count)
            throws SQLException, IOException {
        for (int i = 0; i < count; i++) {
            recorder.note(CrashImages.VALUE, Sql.next(url(node), CrashedNode.SEQUENCE));
        }
        return true;
    }

    private static void draw(NodeProcess node, int count) throws SQLException {
        for (int i = 0; i < count; i++) {
            Sql.next(url(node), CrashedNode.SEQUENCE);
        }
    }

    private boolean drawWithKeys(NodeProcess node, int count) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url(node));
                PreparedStatement draw =
                        connection.prepareStatement("SELECT number_for('keyed', ?)")) {
            for (int i = 0; i < count; i++) {
                StringBuilder key = new StringBuilder();
                random.ints(KEY_CHARS, 'a', 'z').forEach(key::appendCodePoint);
                draw.setString(1, key.toString());
                draw.executeQuery().close();
            }
        }
        return true;
    }

    /** Where the log of the group with the sequences starts: the latest start of any group. */
    private static long firstIndex(NodeAddress node) throws IOException {
        long latest = 0;
        for (Path group : list(node.data().resolve("raft"))) {
            if (!Files.isDirectory(group)) {
                continue;
            }
            long first =
                    list(group.resolve("current")).stream()
                            .map(file -> String.valueOf(file.getFileName()))
                            .filter(name -> name.startsWith("log_"))
                            .mapToLong(name -> Long.parseLong(name.split("\\D+", -1)[1]))
                            .min()
                            .orElse(0);
            latest = Math.max(latest, first);
        }
        return latest;
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    private static void awaitVoters(NodeProcess node, int voters) {
        until(
                voters + " voters and a leader in each group",
                () ->
                        TestCluster.topology(node).stream()
                                        .flatMap(topology -> topology.groups().stream())
                                        .filter(group -> group.members().size() == voters)
                                        .filter(group -> !group.leaderNodeId().isEmpty())
                                        .count()
                                == 2);
    }

    private static void until(String what, Callable<Boolean> condition) {
        await(what).atMost(LIMIT).pollInSameThread().until(condition);
    }

    private static List<String> joining(NodeAddress node, NodeProcess cluster) {
        List<String> arguments = new ArrayList<>(node.arguments());
        arguments.addAll(List.of("--join", cluster.address().raft()));
        return arguments;
    }

    private static String url(NodeProcess node) {
        return "jdbc:nextval://" + node.address().client() + "/public";
    }
}
