package io.nextval.server.cluster.simulation;

import io.nextval.server.cluster.health.Fill;
import io.nextval.server.cluster.health.ProcessorUse;
import io.nextval.server.cluster.health.SlotWeights;
import io.nextval.server.state.memory.GroupLimit;
import io.nextval.server.state.value.Slots;
import io.nextval.wire.SlotRun;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The calls and the data of a simulated cluster's slots. They are counted, but not written to a
 * log.
 */
final class Demand {
    /** The calls per second that saturate a leader. */
    static final double CAPACITY = 50_000;

    /** What a call costs a follower, compared with its leader. */
    private static final double FOLLOWER_SHARE = 0.3;

    /**
     * A node knows a group's size at once, and the sizes of its slots only from a periodic scan.
     */
    private static final long SCAN_NANOS = 10_000_000_000L;

    /** Calls per second, by slot. */
    final Map<Integer, Double> calls = new TreeMap<>();

    /** Shares of the limit on keys, by slot. */
    final Map<Integer, Double> keys = new TreeMap<>();

    /** How much of a busy node's time its clients take. */
    int clientsPercent = 60;

    /** Whether all nodes share their processors, so that each finds them as busy as the busiest. */
    boolean oneMachine;

    private final SimulatedCluster cluster;
    private final Map<Integer, Map<Integer, Integer>> counted = new HashMap<>();
    private final Map<Integer, Double> rates = new HashMap<>();
    private Map<Integer, Double> scannedKeys = Map.of();
    private long scanAgeNanos;

    /**
     * Cached by group: every node asks in every tick, and a high fill has a weight for each slot.
     */
    private final Map<Integer, Fill> fills = new HashMap<>();

    /** What {@link #fills} was computed from: the keys, their latest scan and the slot map. */
    private List<?> fillsSource = List.of();

    Demand(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Divides an amount evenly among so many sequences. */
    void spread(Map<Integer, Double> bySlot, int sequences, double amount) {
        for (int i = 0; i < sequences; i++) {
            bySlot.merge(cluster.random.nextInt(Slots.COUNT), amount / sequences, Double::sum);
        }
    }

    int owner(int slot) {
        return Slots.owner(cluster.catalog().slots(), slot);
    }

    void tick(long stepNanos) {
        scanAgeNanos += stepNanos;
        if (scanAgeNanos >= SCAN_NANOS) {
            scannedKeys = Map.copyOf(keys);
            scanAgeNanos = 0;
        }
        rates.clear();
        calls.forEach(
                (slot, rate) -> {
                    SimulatedGroup group = cluster.groups.get(owner(slot));
                    if (group.leader != null) {
                        int more =
                                (int)
                                        (rate
                                                * cluster.random.nextDouble(0.8, 1.2)
                                                * stepNanos
                                                / 1e9);
                        counted.computeIfAbsent(group.number, first -> new HashMap<>())
                                .merge(slot, more, Integer::sum);
                        rates.merge(group.number, rate, Double::sum);
                        group.commands += more;
                    }
                });
    }

    int counted(int group, int slot) {
        return counted.getOrDefault(group, Map.of()).getOrDefault(slot, 0);
    }

    ProcessorUse processors(SimulatedNode node) {
        double share =
                oneMachine
                        ? cluster.nodes.stream().mapToDouble(this::share).max().orElseThrow()
                        : share(node);
        return new ProcessorUse((int) Math.min(100, 100 * share), 0, clientsPercent);
    }

    private double share(SimulatedNode node) {
        double work = 0;
        for (Map.Entry<Integer, Double> group : rates.entrySet()) {
            work +=
                    group.getValue()
                            * (cluster.groups.get(group.getKey()).leader == node
                                    ? 1
                                    : FOLLOWER_SHARE);
        }
        return work / CAPACITY;
    }

    Fill fill(int group) {
        if (keys.isEmpty()) {
            return Fill.NONE;
        }
        List<SlotRun> slots = cluster.catalog().slots();
        if (!fillsSource.equals(List.of(keys, scannedKeys, slots))) {
            fillsSource = List.of(new TreeMap<>(keys), scannedKeys, slots);
            fills.clear();
        }
        return fills.computeIfAbsent(group, this::computeFill);
    }

    private Fill computeFill(int group) {
        Map<Integer, Double> own = new HashMap<>(keys);
        own.keySet().removeIf(slot -> owner(slot) != group);
        Fill total =
                new Fill(
                        new GroupLimit.Use(
                                GroupLimit.KEYS,
                                own.values().stream().mapToDouble(share -> share).sum()),
                        SlotWeights.NONE);
        return total.isHigh()
                ? new Fill(
                        total.use(),
                        new SlotWeights(
                                slot ->
                                        own.containsKey(slot)
                                                ? scannedKeys.getOrDefault(slot, 0.0)
                                                : 0))
                : total;
    }
}
