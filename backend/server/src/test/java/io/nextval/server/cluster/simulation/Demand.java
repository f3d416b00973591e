package io.nextval.server.cluster.simulation;

import io.nextval.server.cluster.health.ProcessorUse;
import io.nextval.server.state.value.Slots;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** The calls of a simulated cluster's slots. They are counted, but not written to a log. */
final class Demand {
    /** The calls per second that saturate a leader. */
    static final double CAPACITY = 50_000;

    /** What a call costs a follower, compared with its leader. */
    private static final double FOLLOWER_SHARE = 0.3;

    /** Calls per second, by slot. */
    final Map<Integer, Double> calls = new TreeMap<>();

    /** How much of a busy node's time its clients take. */
    int clientsPercent = 60;

    /** Whether all nodes share their processors, so that each finds them as busy as the busiest. */
    boolean oneMachine;

    private final SimulatedCluster cluster;
    private final Map<Integer, Map<Integer, Integer>> counted = new HashMap<>();
    private final Map<Integer, Double> rates = new HashMap<>();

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
}
