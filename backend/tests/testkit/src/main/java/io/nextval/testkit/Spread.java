package io.nextval.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.wire.GroupInfo;
import io.nextval.wire.SlotRun;
import io.nextval.wire.Topology;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Which groups own the slots and which nodes lead them, as one node has reported it. Immutable. */
public record Spread(Topology topology) {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** Asks a node, which must answer. */
    public static Spread at(NodeProcess node) {
        Optional<Topology> topology = TestCluster.topology(node);
        assertThat(topology).as("answer of %s", node.id()).isPresent();
        return new Spread(topology.get());
    }

    /** Runs {@code ALTER CLUSTER SET GROUPS}, and waits until the slots have moved. */
    public static void setGroups(TestCluster cluster, int groups) {
        TestCluster.onceAllAreSeen(
                () -> {
                    Sql.execute(cluster.url(), "ALTER CLUSTER SET GROUPS " + groups);
                    return true;
                });
        awaitEach(
                cluster, spread -> assertThat(spread.isEvenOver(groups)).as("%s", spread).isTrue());
    }

    /** Waits until the report of every node passes an assertion. */
    public static void awaitEach(TestCluster cluster, Consumer<Spread> assertion) {
        await("the slots and leaders on every node")
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(250))
                .untilAsserted(() -> cluster.nodes().stream().map(Spread::at).forEach(assertion));
    }

    /** The number of slots of each group that has any. */
    public NavigableMap<Integer, Integer> slotsByGroup() {
        NavigableMap<Integer, Integer> slots = new TreeMap<>();
        for (SlotRun run : topology.slots()) {
            slots.merge(run.group(), run.lastSlot() - run.firstSlot() + 1, Integer::sum);
        }
        return slots;
    }

    /** Whether groups 1 to {@code groups} own equal shares, and the others nothing. */
    public boolean isEvenOver(int groups) {
        NavigableMap<Integer, Integer> slots = slotsByGroup();
        return slots.size() == groups
                && slots.lastKey() == groups
                && Collections.max(slots.values()) - Collections.min(slots.values()) <= 1;
    }

    /** For every node, the groups with slots that it leads. */
    public Map<String, List<Integer>> groupsByLeader() {
        Map<String, List<Integer>> led = new TreeMap<>();
        topology.nodes().forEach(node -> led.put(node.id(), ledBy(node.id())));
        return led;
    }

    private List<Integer> ledBy(String node) {
        return topology.groups().stream()
                .filter(group -> group.leaderNodeId().equals(node))
                .map(GroupInfo::group)
                .filter(slotsByGroup()::containsKey)
                .toList();
    }

    @Override
    public String toString() {
        Map<Integer, Integer> slots = slotsByGroup();
        StringJoiner text = new StringJoiner("; ");
        groupsByLeader()
                .forEach(
                        (node, groups) ->
                                text.add(
                                        "%s leads %s with %d slots"
                                                .formatted(
                                                        node,
                                                        groups,
                                                        groups.stream()
                                                                .mapToInt(
                                                                        group ->
                                                                                slots.getOrDefault(
                                                                                        group, 0))
                                                                .sum())));
        return text.add("slots by group " + slots).toString();
    }
}
