package io.nextval.server.soak.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.command.Batch;
import io.nextval.server.consensus.raft.StoredGroup;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Slots;
import io.nextval.testkit.Health;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.history.Violation;
import io.nextval.wire.SlotRun;

import java.io.IOException;
import java.io.Reader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Compares the replicas of each group by the SHA-256 of their state at one common log entry. A
 * replica's state is its own latest snapshot, which it wrote from memory, and its own log.
 */
public final class ReplicaStates {
    private ReplicaStates() {}

    /**
     * Waits until all nodes have applied what any had, kills them, and compares what they stored.
     * No client may be running, and no slot may be moving.
     */
    public static List<Violation> compare(TestCluster cluster) throws IOException {
        await("all replicas have applied the same entries")
                .atMost(Testbed.RECOVERY_LIMIT)
                .untilAsserted(
                        () ->
                                assertThat(
                                                cluster.nodes().stream()
                                                        .map(ReplicaStates::applied)
                                                        .distinct())
                                        .hasSize(1));
        int groups = applied(cluster.nodes().get(0)).size();
        cluster.killAll();
        Map<String, Path> directories = new TreeMap<>();
        cluster.nodes().forEach(node -> directories.put(node.id(), node.address().data()));
        List<Violation> violations = compare(directories, groups);
        List<GroupState> states = new ArrayList<>();
        for (int group = 0; group < groups; group++) {
            Replica replica = Replica.read(cluster.nodes().get(0).address().data(), group);
            states.add(replica.stateAt(replica.end()));
        }
        violations.addAll(compareSlots(states));
        return violations;
    }

    /**
     * Each group owns the slots that the catalog gives it, and has no sequence of another slot. The
     * states are by group.
     */
    static List<Violation> compareSlots(List<GroupState> states) {
        List<SlotRun> map = states.get(GroupState.CATALOG_GROUP).slots();
        List<Violation> violations = new ArrayList<>();
        for (GroupState state : states.subList(1, states.size())) {
            IntPredicate given = slot -> Slots.owner(map, slot) == state.group();
            long slots =
                    IntStream.range(0, Slots.COUNT)
                            .filter(
                                    slot ->
                                            given.test(slot)
                                                    != (Slots.owner(state.ownedSlots(), slot)
                                                            != -1))
                            .count();
            long sequences =
                    state.sequenceInfos().stream()
                            .filter(info -> !given.test(Slots.of(info.schema(), info.name())))
                            .count();
            if (slots + sequences > 0) {
                String text =
                        "group %d and the catalog differ on %d slots and %d sequences"
                                .formatted(state.group(), slots, sequences);
                violations.add(new Violation(Violation.Kind.DIVERGED, text, List.of()));
            }
        }
        return violations;
    }

    /** Compares the data directories of stopped nodes, given by node id. */
    static List<Violation> compare(Map<String, Path> directories, int groups) throws IOException {
        List<Violation> violations = new ArrayList<>();
        for (int group = 0; group < groups; group++) {
            Map<String, String> hashes = hashes(directories, group);
            if (Set.copyOf(hashes.values()).size() > 1) {
                String text = "the replicas of group " + group + " differ: " + hashes;
                violations.add(new Violation(Violation.Kind.DIVERGED, text, List.of()));
            }
        }
        return violations;
    }

    private static List<String> applied(NodeProcess node) {
        URI metrics = URI.create("http://127.0.0.1:" + node.address().httpPort() + "/metrics");
        List<String> lines =
                Health.at(metrics)
                        .text()
                        .lines()
                        .filter(line -> line.startsWith("nextval_group_applied_entries"))
                        .toList();
        assertThat(lines).as("metrics of %s", node.id()).isNotEmpty();
        return lines;
    }

    private static Map<String, String> hashes(Map<String, Path> directories, int group)
            throws IOException {
        Map<String, Replica> replicas = new TreeMap<>();
        for (Map.Entry<String, Path> node : directories.entrySet()) {
            replicas.put(node.getKey(), Replica.read(node.getValue(), group));
        }
        long common = replicas.values().stream().mapToLong(Replica::end).min().orElseThrow();
        Map<String, String> hashes = new TreeMap<>();
        replicas.forEach((id, replica) -> hashes.put(id, replica.hashAt(common)));
        return hashes;
    }

    /** A group in a node's data directory. */
    static StoredGroup stored(Path data, int group) throws IOException {
        Properties identity = new Properties();
        try (Reader reader = Files.newBufferedReader(data.resolve("node.properties"))) {
            identity.load(reader);
        }
        UUID cluster = UUID.fromString(identity.getProperty("cluster"));
        return new StoredGroup(data.resolve("raft"), cluster, group);
    }

    /** The directory of a group on a node. */
    public static Path directory(NodeProcess node, int group) {
        try {
            return (Path) Internals.get(stored(node.address().data(), group), "directory");
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("cannot find group " + group + " of " + node.id(), e);
        }
    }

    /** The Raft id of a group, which need not exist yet. */
    public static UUID raftId(NodeProcess node, int group) {
        return UUID.fromString(directory(node, group).getFileName().toString());
    }

    private record Replica(GroupState state, List<Batch> log) {
        static Replica read(Path data, int group) throws IOException {
            List<GroupState> snapshot = new ArrayList<>();
            List<Batch> log = new ArrayList<>();
            stored(data, group).read(snapshot::add, log::add);
            return new Replica(snapshot.get(0), log);
        }

        long end() {
            return state.appliedEntries() + log.size();
        }

        GroupState stateAt(long entries) {
            for (Iterator<Batch> rest = log.iterator(); state.appliedEntries() < entries; ) {
                state.apply(rest.next());
            }
            return state;
        }

        String hashAt(long entries) {
            try {
                byte[] hash =
                        MessageDigest.getInstance("SHA-256").digest(stateAt(entries).snapshot());
                return HexFormat.of().formatHex(hash)
                        + " after "
                        + state.appliedEntries()
                        + " entries";
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
