package io.nextval.server.cluster.planner;

import io.nextval.server.cluster.health.ClusterHealth;
import io.nextval.server.cluster.health.GroupHealth;
import io.nextval.server.cluster.health.SlotWeights;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.SlotPlan;
import io.nextval.server.state.value.StateLimits;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds a remedy for a group that saturates its leader: moving one busy slot to another group, or
 * else one more group. The catalog's leader asks while no slots are left to move, or while those
 * moves keep being aborted. The size of a group is no reason, because all groups share one heap.
 *
 * <p><b>Why it does not flap.</b> Groups are never merged. A slot moves only if that lowers the
 * higher of two weights by a minimum gain, so under a steady load the same rule cannot move it
 * back. A single busy sequence has no gain, wherever it is, and so changes nothing.
 */
final class SpreadRules {
    private static final int NODES_MIN = 3;

    /** The least gain, as a share of the leader's calls. */
    private static final double LOAD_GAIN = 0.1;

    /**
     * @param move null to add a group
     * @param advisory whether the operator decides. The cluster never merges groups, and only a
     *     second group has been shown to raise the throughput in the long term
     */
    record Remedy(Task.@Nullable MoveSlots move, String reason, boolean advisory) {}

    /**
     * A group that should give slots away.
     *
     * @param weight the calls of all groups that its leader has
     * @param receivers the same for the groups that may take a slot
     * @param mayAdd whether another group could take anything
     */
    private record Pressure(
            int group,
            SlotWeights slots,
            double weight,
            Map<Integer, Double> receivers,
            boolean mayAdd,
            boolean advisory,
            String reason) {}

    private final Settings settings;
    private final CatalogSummary catalog;
    private final ClusterHealth health;
    private final List<GroupHealth> owners;

    SpreadRules(Settings settings, CatalogSummary catalog, ClusterHealth health) {
        this.settings = settings;
        this.catalog = catalog;
        this.health = health;
        this.owners = health.groups().stream().skip(1).limit(catalog.wantedGroups()).toList();
    }

    Optional<Remedy> next(Saturation saturation) {
        return owners.stream()
                .filter(group -> saturation.lasted(group.number(), settings.patienceNanos()))
                .map(this::ofLoad)
                .flatMap(pressure -> remedy(pressure).stream())
                .reduce((first, next) -> first.advisory() && !next.advisory() ? next : first);
    }

    private Pressure ofLoad(GroupHealth busy) {
        Map<String, Double> byLeader = new HashMap<>();
        owners.forEach(
                group -> byLeader.merge(group.leader(), group.traffic().total(), Double::sum));
        List<String> leaders = possibleLeaders();
        List<String> spare =
                leaders.stream()
                        .filter(
                                id ->
                                        !id.equals(busy.leader())
                                                && Saturation.hasCapacity(health.node(id)))
                        .toList();
        Map<Integer, Double> receivers = new TreeMap<>();
        for (GroupHealth group : owners) {
            if (spare.contains(group.leader())) {
                receivers.put(group.number(), byLeader.getOrDefault(group.leader(), 0.0));
            }
        }
        double weight = byLeader.getOrDefault(busy.leader(), 0.0);
        return new Pressure(
                busy.number(),
                busy.traffic(),
                weight,
                receivers,
                !spare.isEmpty()
                        && catalog.nodes().size() >= NODES_MIN
                        && owners.size() < leaders.size()
                        && health.node(busy.leader()).responsive()
                        && Saturation.splitPays(health.node(busy.leader()), owners.size()),
                owners.size() > 1,
                String.format(
                        Locale.ROOT,
                        "group %d saturated node %s with %,.0f calls per second, while node %s had spare processor time",
                        busy.number(),
                        busy.leader(),
                        busy.traffic().total(),
                        spare.isEmpty() ? "" : spare.get(0)));
    }

    /** The ids of the nodes in the leader zone, or of all nodes if it has none. */
    private List<String> possibleLeaders() {
        String zone = catalog.leaderZone();
        boolean anywhere =
                zone.isEmpty()
                        || catalog.nodes().stream().noneMatch(node -> node.zone().equals(zone));
        return catalog.nodes().stream()
                .filter(node -> anywhere || node.zone().equals(zone))
                .map(node -> node.record().id())
                .toList();
    }

    private Optional<Remedy> remedy(Pressure pressure) {
        Map.Entry<Integer, Double> lightest =
                pressure.receivers().entrySet().stream()
                        .min(Map.Entry.comparingByValue())
                        .orElse(null);
        if (lightest != null) {
            int slot = bestSlot(pressure, lightest.getValue());
            if (slot >= 0) {
                return Optional.of(
                        new Remedy(
                                new Task.MoveSlots(slot, slot, pressure.group(), lightest.getKey()),
                                pressure.reason(),
                                false));
            }
        }
        boolean splits =
                pressure.mayAdd()
                        && settings.splits()
                        && !catalog.groupsFixed()
                        && owners.size() < StateLimits.GROUPS_MAX;
        return splits
                        && (bestSlot(pressure, 0) >= 0
                                || suffices(pressure, leavingInASplit(pressure), 0))
                ? Optional.of(new Remedy(null, pressure.reason(), pressure.advisory()))
                : Optional.empty();
    }

    /** The slot whose move to a receiver of this weight gains most; -1 if none gains enough. */
    private int bestSlot(Pressure pressure, double receiver) {
        SlotWeights slots = pressure.slots();
        return catalog.slotsOf(pressure.group())
                .filter(slot -> suffices(pressure, slots.of(slot), receiver))
                .boxed()
                .max(Comparator.comparingDouble(slot -> gain(pressure, slots.of(slot), receiver)))
                .orElse(-1);
    }

    private double leavingInASplit(Pressure pressure) {
        return SlotPlan.moves(catalog.slots(), owners.size() + 1).stream()
                .filter(move -> move.from() == pressure.group())
                .mapToDouble(move -> pressure.slots().of(move.firstSlot(), move.lastSlot()))
                .sum();
    }

    private static boolean suffices(Pressure pressure, double moved, double receiver) {
        return moved > 0 && gain(pressure, moved, receiver) >= LOAD_GAIN * pressure.weight();
    }

    /** How far the higher of the two weights falls. */
    private static double gain(Pressure pressure, double moved, double receiver) {
        return Math.min(moved, pressure.weight() - receiver - moved);
    }
}
