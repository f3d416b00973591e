package io.nextval.server.cluster.planner;

import io.nextval.server.cluster.health.ClusterHealth;
import io.nextval.server.cluster.health.GroupHealth;
import io.nextval.server.cluster.health.Timing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * Which transfers the load has made worthwhile, and which groups it keeps away from their preferred
 * leaders. Immutable.
 *
 * <p><b>Why it does not flap.</b> Only a group's leader moves it, and all nodes see about the same
 * loads and leaders. A group returns only if it is far from being worth moving, see {@link
 * NodeLoads}, and only after that has been so for minutes. A transfer needs the average and the
 * latest second to agree, so a short burst moves nothing. Overloaded nodes take turns, and each
 * change of a leader makes all of them start waiting again, so they do not pick the same idle node.
 */
public final class LoadHistory {
    static final LoadHistory EMPTY = new LoadHistory(List.of(), List.of(), 0);

    /** A transfer of a group that this node leads. */
    record Route(int group, String target) {}

    private final List<GroupHealth> groups;
    private final List<LeaderLayout.Choice> choices;
    private final long nowNanos;

    /** For how long each transfer has been worthwhile, less the time for which it has not. */
    private final Map<Route, Long> worthwhileNanos = new HashMap<>();

    /** When the load last kept a group from returning to its preferred leader. */
    private final Map<Route, Long> heldAtNanos = new HashMap<>();

    private final Map<Integer, Long> busyAtNanos = new HashMap<>();
    private final List<Route> due = new ArrayList<>();

    private LoadHistory(
            List<GroupHealth> groups, List<LeaderLayout.Choice> choices, long nowNanos) {
        this.groups = groups;
        this.choices = choices;
        this.nowNanos = nowNanos;
    }

    /** The history after one more observation. */
    LoadHistory observed(ClusterHealth health, List<LeaderLayout.Choice> newChoices, long nanos) {
        boolean idle = busyAtNanos.isEmpty();
        for (GroupHealth group : health.groups()) {
            idle &= NodeLoads.isNegligible(group.load());
        }
        if (idle) {
            return EMPTY;
        }
        LoadHistory next = new LoadHistory(health.groups(), newChoices, nanos);
        next.noteHolds(this, health.self());
        next.noteWorthwhile(this, health.self());
        return next;
    }

    private void noteHolds(LoadHistory before, String self) {
        busyAtNanos.putAll(before.busyAtNanos);
        heldAtNanos.putAll(before.heldAtNanos);
        for (GroupHealth group : groups) {
            if (!NodeLoads.isNegligible(group.load())) {
                busyAtNanos.put(group.number(), nowNanos);
            }
            if (!group.leader().equals(self) || preferred(group).equals(self)) {
                heldAtNanos.keySet().removeIf(route -> route.group() == group.number());
            } else if (returnOverloads(group) && !layoutIsBalanced()) {
                heldAtNanos.put(new Route(group.number(), preferred(group)), nowNanos);
            }
        }
        heldAtNanos.values().removeIf(at -> nowNanos - at >= Timing.LOAD_HOLD);
        busyAtNanos.values().removeIf(at -> nowNanos - at >= Timing.LOAD_HOLD);
    }

    private void noteWorthwhile(LoadHistory before, String self) {
        long step = before.groups.isEmpty() ? 0 : nowNanos - before.nowNanos;
        if (leaders().equals(before.leaders())) {
            worthwhileNanos.putAll(before.worthwhileNanos);
        }
        List<Route> onAverage = worthwhile(self, GroupHealth::load);
        Set<Route> now = new HashSet<>(onAverage);
        now.retainAll(worthwhile(self, GroupHealth::latestLoad));
        now.forEach(route -> worthwhileNanos.putIfAbsent(route, 0L));
        long patience = patienceNanos(self);
        worthwhileNanos.replaceAll(
                (route, sum) -> Math.min(2 * patience, sum + (now.contains(route) ? step : -step)));
        worthwhileNanos.values().removeIf(sum -> sum < 0);
        onAverage.stream()
                .filter(route -> worthwhileNanos.getOrDefault(route, 0L) >= patience)
                .forEach(due::add);
    }

    /** The transfers that have been worthwhile for long enough, the best first. */
    List<Route> due() {
        return due;
    }

    boolean wasBusy(int group) {
        return busyAtNanos.containsKey(group);
    }

    /**
     * Whether the load lets a group return to its preferred leader. A return may overload that node
     * for a moment, if the other busy groups can return too.
     */
    boolean mayReturn(GroupHealth group, Predicate<GroupHealth> canReturn) {
        if (groups.isEmpty()) {
            return true;
        }
        return !heldAtNanos.containsKey(new Route(group.number(), preferred(group)))
                && (!returnOverloads(group)
                        || groups.stream()
                                .filter(other -> !other.leader().equals(preferred(other)))
                                .filter(other -> !NodeLoads.isNegligible(other.load()))
                                .allMatch(canReturn));
    }

    private String preferred(GroupHealth group) {
        return choices.get(group.number()).preferred();
    }

    private List<String> leaders() {
        return groups.stream().map(GroupHealth::leader).toList();
    }

    private boolean returnOverloads(GroupHealth group) {
        return new NodeLoads(
                        groups,
                        other ->
                                other.number() == group.number()
                                        ? preferred(group)
                                        : other.leader(),
                        GroupHealth::load)
                .worthKeeping(group.load(), preferred(group), group.leader());
    }

    /** Whether the load would be even enough if every group had its preferred leader. */
    private boolean layoutIsBalanced() {
        NodeLoads loads = new NodeLoads(groups, this::preferred, GroupHealth::load);
        for (GroupHealth group : groups) {
            for (String target : choices.get(group.number()).peersOf(preferred(group))) {
                if (loads.worthKeeping(group.load(), preferred(group), target)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** A node waits a third longer for each overloaded node with a smaller id. */
    private long patienceNanos(String self) {
        long before =
                leaders().stream()
                        .distinct()
                        .filter(node -> node.compareTo(self) < 0)
                        .filter(node -> !worthwhile(node, GroupHealth::load).isEmpty())
                        .count();
        return Timing.LOAD_PATIENCE + before * Timing.LOAD_PATIENCE / 3;
    }

    /** The transfers that would relieve a node: the lightest group and the idlest target first. */
    private List<Route> worthwhile(String node, ToDoubleFunction<GroupHealth> load) {
        NodeLoads loads = new NodeLoads(groups, GroupHealth::leader, load);
        List<Route> routes = new ArrayList<>();
        for (GroupHealth group : groups) {
            if (group.leader().equals(node)) {
                for (String target : choices.get(group.number()).peersOf(node)) {
                    if (loads.worthMaking(load.applyAsDouble(group), node, target)) {
                        routes.add(new Route(group.number(), target));
                    }
                }
            }
        }
        routes.sort(
                Comparator.comparingDouble(
                                (Route route) -> load.applyAsDouble(groups.get(route.group())))
                        .thenComparingDouble(route -> loads.of(route.target())));
        return routes;
    }
}
