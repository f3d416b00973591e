package io.nextval.server.cluster.planner;

import io.nextval.server.cluster.health.ClusterHealth;
import io.nextval.server.cluster.health.GroupHealth;
import io.nextval.server.cluster.health.NodeHealth;
import io.nextval.server.cluster.health.ProcessorUse;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * For how long each group has saturated its leader. Immutable.
 *
 * @param nanos by group: the time for which it has, less twice the time for which it has not
 * @param layout the slot map and the leaders. A change of them starts the wait again, so each step
 *     is measured before the next one
 */
public record Saturation(Map<Integer, Long> nanos, List<?> layout, long atNanos) {
    static final Saturation NONE = new Saturation(Map.of(), List.of(), 0);

    /** The use of its processors, or of one thread, at which a leader limits the throughput. */
    private static final int SATURATED_PERCENT = 90;

    /** A node whose processors are busier gains too little from leading another group. */
    private static final int SPARE_PERCENT = 60;

    /**
     * A split divides the work for clients between two leaders, but gives every node a second log,
     * whose entries cost the same whatever they carry. So it pays only if the clients take this
     * share of the leader's time. docs/internals/performance.md has the measurements.
     */
    private static final int CLIENTS_PERCENT_MIN = 40;

    /** Each further group takes a smaller part of a leader's clients away, so it needs more. */
    private static final int CLIENTS_PERCENT_PER_GROUP = 20;

    private static final int CLIENTS_PERCENT_MAX = 70;

    /** The state after one more observation. */
    Saturation observed(
            CatalogSummary catalog, ClusterHealth health, long patienceNanos, long nowNanos) {
        if (nanos.isEmpty() && health.groups().stream().noneMatch(group -> holds(group, health))) {
            return NONE;
        }
        List<?> now =
                List.of(
                        catalog.slots(),
                        health.groups().stream().map(GroupHealth::leader).toList());
        long step = nowNanos - atNanos;
        Map<Integer, Long> next = new HashMap<>();
        for (GroupHealth group : health.groups()) {
            Long before = now.equals(layout) ? nanos.get(group.number()) : null;
            boolean holds = holds(group, health);
            long sum = before == null ? (holds ? 0 : -1) : before + (holds ? step : -2 * step);
            if (sum >= 0) {
                next.put(group.number(), Math.min(sum, patienceNanos + patienceNanos / 4));
            }
        }
        return new Saturation(next, now, nowNanos);
    }

    /** Whether a group has saturated its leader for the given time. */
    boolean lasted(int group, long patienceNanos) {
        return nanos.getOrDefault(group, -1L) >= patienceNanos;
    }

    private static boolean holds(GroupHealth group, ClusterHealth health) {
        if (group.traffic().total() <= 0) {
            return false;
        }
        NodeHealth leader = health.node(group.leader());
        return leader.responsive()
                && percent(leader) >= SATURATED_PERCENT
                && leader.heartbeat().processors().clients() >= CLIENTS_PERCENT_MIN;
    }

    /** Whether adding one to this number of groups would relieve a saturated leader. */
    static boolean splitPays(NodeHealth leader, int groups) {
        int needed = CLIENTS_PERCENT_MIN + (groups - 1) * CLIENTS_PERCENT_PER_GROUP;
        return leader.heartbeat().processors().clients() >= Math.min(needed, CLIENTS_PERCENT_MAX);
    }

    /** How close a node is to the most calls that it can serve. */
    static int percent(NodeHealth node) {
        ProcessorUse use = node.heartbeat().processors();
        return Math.max(use.all(), use.thread());
    }

    /** Whether a node could take over a part of a saturated leader's work. */
    static boolean hasCapacity(NodeHealth node) {
        return node.responsive() && !node.heartbeat().slowDisk() && percent(node) <= SPARE_PERCENT;
    }
}
