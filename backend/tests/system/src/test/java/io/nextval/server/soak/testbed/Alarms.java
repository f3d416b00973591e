package io.nextval.server.soak.testbed;

import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.TestCluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the nodes report about replicas that differ. Each report is a violation, unless the harness
 * has corrupted a replica. Used by one thread, the test's.
 */
public final class Alarms {
    private static final String MARK = "current/differs";

    private final TestCluster cluster;
    private final Set<String> expected = new HashSet<>();

    Alarms(TestCluster cluster) {
        this.cluster = cluster;
    }

    /** The lines of the nodes' logs that no fault explains. */
    public List<String> unexpected() {
        return cluster.nodes().stream()
                .flatMap(node -> node.log().lines())
                .filter(line -> line.contains("issued twice; stop the applications"))
                .filter(line -> !expected.contains(line))
                .toList();
    }

    /** Accepts the lines that were logged since {@link #unexpected} returned {@code earlier}. */
    public void expectAllBut(List<String> earlier) {
        unexpected().stream().filter(line -> !earlier.contains(line)).forEach(expected::add);
    }

    /** Whether the node has marked its replica of this group as differing. Thread-safe. */
    public static boolean isMarked(NodeProcess node, int group) {
        return Files.exists(ReplicaStates.directory(node, group).resolve(MARK));
    }

    /** Whether the node has marked one of its replicas as differing. Thread-safe. */
    public static boolean isMarked(NodeProcess node) {
        try (Stream<Path> groups = Files.list(node.address().data().resolve("raft"))) {
            return groups.anyMatch(group -> Files.exists(group.resolve(MARK)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
