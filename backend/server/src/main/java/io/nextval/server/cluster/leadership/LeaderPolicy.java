package io.nextval.server.cluster.leadership;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/**
 * Decides which of a node's groups to hand to which other node. It reads no clock and does no I/O.
 * Not thread-safe.
 *
 * <p>The rules, in their order:
 *
 * <ol>
 *   <li>A leader that is no candidate, or is outside the leader zone, hands over whatever the load.
 *   <li>A group returns to its preferred leader, unless the load holds it where it is.
 *   <li>With a leader zone, idle groups whose preferred leader cannot lead are spread by number.
 *   <li>A node hands a group to a less loaded node if that has been worthwhile for some time.
 * </ol>
 *
 * <p><b>Why it does not flap.</b> Only a group's leader moves it, and all nodes see about the same
 * loads and leaders. Rule 2 applies only where rule 4 is far from applying, see {@link NodeLoads},
 * and only after that has been so for minutes. Rule 4 needs the average and the latest second to
 * agree, so a short burst moves nothing. Overloaded nodes take turns, and each leader change makes
 * all of them start waiting again, so they do not pick the same idle node at once.
 */
final class LeaderPolicy {
    /** How long a transfer must have been worthwhile. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** How much longer a node waits for each overloaded node with a smaller id. */
    private static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** How long a group stays after the load has last held it. */
    private static final long HOLD_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** A healthy node may decline the first request, see {@link VoterReachability}. */
    private static final long FALLBACK_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A longer pause between two calls is no evidence of a lasting load. */
    private static final long STEP_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    /**
     * A group as this node sees it.
     *
     * @param leader empty if it is unknown
     * @param load the moving average of its commands per second
     * @param latestLoad the same in the last second
     * @param movable whether this node may hand it over now
     */
    record Group(
            int number,
            String leader,
            LeaderLayout.Choice choice,
            double load,
            double latestLoad,
            boolean movable) {}

    /** A leadership transfer; the reason is for the log. */
    record Transfer(int group, String target, String reason) {}

    /** Whether another node can lead a group now. May be slow, so it is asked last. */
    interface Health {
        boolean canLead(String node, int group);
    }

    private record Route(int group, String target) {}

    private final String self;

    /** For how long each transfer has been worthwhile, less the time for which it has not. */
    private final Map<Route, Long> worthwhileNanos = new HashMap<>();

    /** When the load last kept a group from returning to its preferred leader. */
    private final Map<Route, Long> heldAtNanos = new HashMap<>();

    private final Map<Integer, Long> busyAtNanos = new HashMap<>();

    /** Since when the preferred leader of each group has been unable to lead. */
    private final Map<Integer, Long> declinedSinceNanos = new HashMap<>();

    private List<Group> groups = List.of();
    private long nowNanos;

    LeaderPolicy(String self) {
        this.self = self;
    }

    /**
     * The transfer to make now; null if there is none. Call it several times a second.
     *
     * @param all every group, by number
     */
    @Nullable Transfer next(List<Group> all, Health health, long nanos) {
        observe(all, nanos);
        for (Group group : groups) {
            Transfer transfer = leads(group) && group.movable() ? byLayout(group, health) : null;
            if (transfer != null) {
                return transfer;
            }
        }
        return byLoad(health);
    }

    private boolean leads(Group group) {
        return group.leader().equals(self);
    }

    private static boolean displaced(Group group) {
        return !group.leader().equals(group.choice().preferred());
    }

    private static List<String> leaders(List<Group> groups) {
        return groups.stream().map(Group::leader).toList();
    }

    private void observe(List<Group> all, long nanos) {
        long step = groups.isEmpty() ? 0 : Math.min(nanos - nowNanos, STEP_NANOS_MAX);
        if (!leaders(all).equals(leaders(groups))) {
            worthwhileNanos.clear();
        }
        groups = all;
        nowNanos = nanos;
        for (Group group : groups) {
            if (!NodeLoads.isNegligible(group.load())) {
                busyAtNanos.put(group.number(), nanos);
            }
            if (!leads(group) || !displaced(group)) {
                declinedSinceNanos.remove(group.number());
                heldAtNanos.keySet().removeIf(route -> route.group() == group.number());
            } else if (returnOverloads(group) && !layoutIsBalanced()) {
                heldAtNanos.put(new Route(group.number(), group.choice().preferred()), nanos);
            }
        }
        heldAtNanos.values().removeIf(at -> nanos - at >= HOLD_NANOS);
        busyAtNanos.values().removeIf(at -> nanos - at >= HOLD_NANOS);
        Set<Route> worthwhile = new HashSet<>(worthwhile(self, Group::load));
        worthwhile.retainAll(worthwhile(self, Group::latestLoad));
        worthwhile.forEach(route -> worthwhileNanos.putIfAbsent(route, 0L));
        long most = 2 * patienceNanos();
        worthwhileNanos.replaceAll(
                (route, sum) -> Math.min(most, sum + (worthwhile.contains(route) ? step : -step)));
        worthwhileNanos.values().removeIf(sum -> sum < 0);
    }

    private @Nullable Transfer byLayout(Group group, Health health) {
        if (!displaced(group)) {
            return null;
        }
        LeaderLayout.Choice choice = group.choice();
        boolean candidate = choice.candidates().contains(self);
        boolean outsideZone = !choice.inZone().isEmpty() && !choice.inZone().contains(self);
        if (candidate && !outsideZone && !mayReturn(group, health)) {
            return null;
        } else if (health.canLead(choice.preferred(), group.number())) {
            declinedSinceNanos.remove(group.number());
            return new Transfer(group.number(), choice.preferred(), "its preferred leader");
        }
        long since = declinedSinceNanos.computeIfAbsent(group.number(), number -> nowNanos);
        if (nowNanos - since < FALLBACK_NANOS) {
            return null;
        }
        Transfer transfer =
                outsideZone ? toAny(group, choice.inZone(), health, "in the leader zone") : null;
        if (transfer != null) {
            return transfer;
        } else if (!candidate) {
            return toAny(group, choice.candidates(), health, "which remains a voter");
        } else if (!choice.spread() || busyAtNanos.containsKey(group.number())) {
            return null;
        }
        List<String> fewer =
                choice.peersOf(self).stream().filter(node -> led(node) + 1 < led(self)).toList();
        return toAny(group, fewer, health, "which leads fewer groups");
    }

    /** A transfer to the node with the fewest groups among those that can lead. */
    private @Nullable Transfer toAny(
            Group group, List<String> nodes, Health health, String reason) {
        return nodes.stream()
                .sorted(Comparator.comparingLong(this::led))
                .filter(node -> health.canLead(node, group.number()))
                .findFirst()
                .map(node -> new Transfer(group.number(), node, reason))
                .orElse(null);
    }

    private long led(String node) {
        return groups.stream()
                .filter(group -> group.choice().spread() && group.leader().equals(node))
                .count();
    }

    /** A return may overload a node for a moment, if the other busy groups can return too. */
    private boolean mayReturn(Group group, Health health) {
        return !heldAtNanos.containsKey(new Route(group.number(), group.choice().preferred()))
                && (!returnOverloads(group)
                        || groups.stream().allMatch(other -> canReturn(other, health)));
    }

    private boolean canReturn(Group group, Health health) {
        String preferred = group.choice().preferred();
        return !displaced(group)
                || NodeLoads.isNegligible(group.load())
                || preferred.equals(self)
                || health.canLead(preferred, group.number());
    }

    private boolean returnOverloads(Group group) {
        String preferred = group.choice().preferred();
        return new NodeLoads(
                        groups,
                        other -> other.number() == group.number() ? preferred : other.leader(),
                        Group::load)
                .worthKeeping(group.load(), preferred, self);
    }

    /** Whether the load would be even enough if every group had its preferred leader. */
    private boolean layoutIsBalanced() {
        NodeLoads loads = new NodeLoads(groups, group -> group.choice().preferred(), Group::load);
        for (Group group : groups) {
            String preferred = group.choice().preferred();
            for (String target : group.choice().peersOf(preferred)) {
                if (loads.worthKeeping(group.load(), preferred, target)) {
                    return false;
                }
            }
        }
        return true;
    }

    private @Nullable Transfer byLoad(Health health) {
        long patience = patienceNanos();
        for (Route route : worthwhile(self, Group::load)) {
            if (worthwhileNanos.getOrDefault(route, 0L) >= patience
                    && groups.get(route.group()).movable()
                    && health.canLead(route.target(), route.group())) {
                worthwhileNanos.clear();
                return new Transfer(route.group(), route.target(), "which has less load");
            }
        }
        return null;
    }

    private long patienceNanos() {
        long before =
                leaders(groups).stream()
                        .distinct()
                        .filter(node -> node.compareTo(self) < 0)
                        .filter(node -> !worthwhile(node, Group::load).isEmpty())
                        .count();
        return PATIENCE_NANOS + before * TURN_NANOS;
    }

    /** The transfers that would relieve a node: the lightest group and the idlest target first. */
    private List<Route> worthwhile(String node, ToDoubleFunction<Group> load) {
        NodeLoads loads = new NodeLoads(groups, Group::leader, load);
        List<Route> routes = new ArrayList<>();
        for (Group group : groups) {
            if (group.leader().equals(node)) {
                for (String target : group.choice().peersOf(node)) {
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
