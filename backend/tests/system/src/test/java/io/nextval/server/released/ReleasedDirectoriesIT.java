package io.nextval.server.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import static java.util.Objects.requireNonNull;

import io.nextval.server.cli.backup.Run;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.fixtures.ThreeNodes;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.testkit.ReleasedData;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The data directories of every release open whole when all nodes are upgraded at once. */
@Timeout(240)
@Tag("thorough")
final class ReleasedDirectoriesIT {
    private static final String SNAPSHOT_THRESHOLD = "nextval.raft.snapshotThreshold";
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.(\\d+)_\\d+");
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir private Path directory = Path.of("");

    @ParameterizedTest
    @MethodSource("io.nextval.testkit.ReleasedData#all")
    void aStoppedClusterIsUpgradedAndRestartsFromItsNewSnapshots(ReleasedData release)
            throws Exception {
        Contents contents = Contents.read(release, "cluster.txt");
        release.unpack("cluster.tar.gz", directory);
        Map<Path, Long> storedTerms = termsOfReplicas();

        System.setProperty(SNAPSHOT_THRESHOLD, "1");
        try (ThreeNodes nodes = new ThreeNodes(directory, ReleasedDirectoriesIT::moveToFreePorts)) {
            contents.assertFacts(nodes.url(1));
            contents.assertDraws(nodes.url(2), 0);
            await().atMost(LIMIT)
                    .ignoreException(UncheckedIOException.class) // a node deletes older snapshots
                    .untilAsserted(() -> assertNewSnapshots(storedTerms));
        } finally {
            System.clearProperty(SNAPSHOT_THRESHOLD);
        }

        try (ThreeNodes nodes = new ThreeNodes(directory, ReleasedDirectoriesIT::moveToFreePorts)) {
            contents.assertFacts(nodes.url(3));
            contents.assertDraws(nodes.url(1), 1);
            await().atMost(LIMIT).untilAsserted(() -> Run.of("status", nodes.url(1)).done());
        }
    }

    @ParameterizedTest
    @MethodSource("io.nextval.testkit.ReleasedData#all")
    void anEmbeddedNodeOpensTwice(ReleasedData release) throws Exception {
        Contents contents = Contents.read(release, "embedded.txt");
        Path data = release.unpack("embedded.tar.gz", directory).resolve("embedded");
        String url = "jdbc:nextval:embedded:" + data;

        for (int start = 0; start < 2; start++) {
            // The node runs as long as it has a connection.
            try (Connection running = DriverManager.getConnection(url)) {
                contents.assertFacts(url);
                contents.assertDraws(url, start);
                assertThat(running.isValid(0)).isTrue();
            }
        }
    }

    /**
     * Replaces the peers' addresses in {@code node.properties}, as a node does when it learns that
     * they have moved. It would otherwise try the stored ports first, which the test does not own.
     */
    private static NodeConfig moveToFreePorts(NodeConfig config) {
        Path file = config.data().resolve("node.properties");
        try {
            String text = Files.readString(file);
            for (int n = 1; n <= 3; n++) {
                int port = requireNonNull(config.peers().get("n" + n)).port();
                text = text.replaceFirst("(n" + n + "\\\\=127.0.0.1\\\\:)\\d+", "$1" + port);
            }
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return config;
    }

    /** Returns the current term of each replica, by its directory. */
    private Map<Path, Long> termsOfReplicas() throws IOException {
        Map<Path, Long> terms = new HashMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(each -> each.endsWith("current/raft-meta")).toList()) {
                Properties meta = new Properties();
                meta.load(new StringReader(Files.readString(file)));
                terms.put(
                        file.resolve("../..").normalize(), Long.valueOf(meta.getProperty("term")));
            }
        }
        assertThat(terms).hasSizeGreaterThanOrEqualTo(6);
        return terms;
    }

    /**
     * A snapshot of a later term covers every entry that the release has written. An idle group may
     * take its last one before the cluster has recorded the new format.
     */
    private static void assertNewSnapshots(Map<Path, Long> storedTerms) {
        List<String> all = new ArrayList<>();
        storedTerms.forEach((replica, term) -> all.addAll(newSnapshots(replica, term)));
        assertThat(all).contains("format " + SnapshotFormat.VERSION);
    }

    private static List<String> newSnapshots(Path replica, long storedTerm) {
        List<String> snapshots = new ArrayList<>();
        try (Stream<Path> files = Files.list(replica.resolve("sm"))) {
            for (Path file : files.toList()) {
                Matcher name = SNAPSHOT.matcher(file.getFileName().toString());
                if (name.matches() && Long.parseLong(name.group(1)) > storedTerm) {
                    snapshots.add("format " + Files.readAllBytes(file)[Integer.BYTES]);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertThat(snapshots).as("%s", replica).isNotEmpty();
        return snapshots;
    }
}
