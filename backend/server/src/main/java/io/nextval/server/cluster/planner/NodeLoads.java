package io.nextval.server.cluster.planner;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * The load of each node under one assignment of leaders, in commands per second, and what a
 * leadership transfer would gain. Immutable.
 *
 * <p>The <em>relief</em> of a transfer is how far the higher of the two nodes' loads falls. A node
 * with one busy group has none to gain, so that group never moves. A transfer needs a much larger
 * relief to be made than to be kept, so noise does not undo it.
 */
final class NodeLoads {
    /** The relief that justifies a transfer: a share of the busiest node's load, and a minimum. */
    private static final double TRANSFER_SHARE = 0.2;

    private static final double TRANSFER_MIN = 500;

    /** The part of that relief which justifies keeping a group away from its preferred leader. */
    private static final double KEEP_FACTOR = 0.25;

    private final Map<String, Double> byNode = new HashMap<>();
    private final double transferRelief;

    <G> NodeLoads(List<G> groups, Function<G, String> leader, ToDoubleFunction<G> load) {
        for (G group : groups) {
            byNode.merge(leader.apply(group), load.applyAsDouble(group), Double::sum);
        }
        double busiest = byNode.values().stream().max(Double::compare).orElse(0.0);
        transferRelief = Math.max(TRANSFER_MIN, TRANSFER_SHARE * busiest);
    }

    /** Whether a group's load is too small to matter anywhere. */
    static boolean isNegligible(double load) {
        return load < KEEP_FACTOR * TRANSFER_MIN;
    }

    double of(String node) {
        return byNode.getOrDefault(node, 0.0);
    }

    /** Whether a group with this load should be transferred. */
    boolean worthMaking(double load, String from, String to) {
        return relief(load, from, to) >= transferRelief;
    }

    /** Whether that transfer, once made, should not be undone. */
    boolean worthKeeping(double load, String from, String to) {
        return relief(load, from, to) >= KEEP_FACTOR * transferRelief;
    }

    private double relief(double load, String from, String to) {
        return Math.min(load, of(from) - of(to) - load);
    }
}
