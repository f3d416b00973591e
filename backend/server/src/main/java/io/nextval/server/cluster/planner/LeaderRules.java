package io.nextval.server.cluster.planner;

import io.nextval.server.cluster.health.ClusterHealth;
import io.nextval.server.cluster.health.GroupHealth;
import io.nextval.server.cluster.health.Heartbeat;
import io.nextval.server.cluster.health.Heartbeat.Connectivity;
import io.nextval.server.cluster.health.NodeHealth;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.consensus.raft.PeerIds;
import io.nextval.server.state.GroupState;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides to which voter this node hands a group. An instance serves one plan.
 *
 * <p>A group goes to the best voter that is strictly better than this node by its {@link Flaw}s.
 * Among voters of the same rank as this node, these rules apply, in their order:
 *
 * <ol>
 *   <li>A group returns to its preferred leader, unless the load holds it where it is.
 *   <li>With a leader zone, idle groups whose preferred leader cannot lead are spread by number.
 *   <li>A group goes to a less loaded node if that has been worthwhile for some time.
 * </ol>
 *
 * <p><b>Why it does not flap.</b> A voter's rank as a target is never better than the rank that it
 * gives itself as the leader, so transfers by rank cannot form a cycle. {@link LoadHistory} has the
 * argument for the load.
 */
final class LeaderRules {
    private final CatalogSummary catalog;
    private final ClusterHealth health;
    private final List<LeaderLayout.Choice> choices;
    private final History history;
    private final long nowNanos;
    private final String self;

    /** The leader of each group once the running and the planned transfers are complete. */
    private final List<String> leaders = new ArrayList<>();

    LeaderRules(
            CatalogSummary catalog,
            ClusterHealth health,
            List<LeaderLayout.Choice> choices,
            History history,
            long nowNanos) {
        this.catalog = catalog;
        this.health = health;
        this.choices = choices;
        this.history = history;
        this.nowNanos = nowNanos;
        this.self = health.self();
        for (GroupHealth group : health.groups()) {
            Action running = history.running().get(group.number());
            leaders.add(
                    running != null && running.step() instanceof Step.Transfer transfer
                            ? transfer.target()
                            : group.leader());
        }
    }

    /** The transfer of a group that this node leads, if one is due or blocked. */
    Optional<Action> next(GroupHealth group) {
        if (group.peers().voters().size() < 2
                || health.diskOverdue()
                || !leaders.get(group.number()).equals(self)) {
            return Optional.empty(); // With an overdue fsync, the leader steps down by itself.
        }
        int own = sharedFlaws(self, group);
        if (own != 0) {
            List<String> others =
                    group.peers().voters().stream()
                            .map(PeerIds::node)
                            .filter(id -> !id.equals(self))
                            .toList();
            String best = best(others, group);
            int rank = rank(best, group);
            // Among slow or partitioned nodes a transfer may fail repeatedly, so it must be urgent.
            if (rank < own && Flaw.isUrgent(own ^ rank) == Flaw.isUrgent(own)) {
                return transfer(group, best, Flaw.worst(own ^ rank).of(self), Flaw.isUrgent(own));
            }
            // The voter to name is one that would do, were it not for its own flaw.
            Flaw flaw = Flaw.worst(own);
            List<String> without =
                    others.stream().filter(id -> (rank(id, group) & flaw.when(true)) == 0).toList();
            String named = without.isEmpty() ? best : best(without, group);
            Optional<Action> blocked =
                    blocked(
                            group,
                            "transfer leadership",
                            flaw.of(self),
                            Flaw.worst(rank(named, group)).of(named));
            return Flaw.isUrgent(own)
                    ? blocked
                    : amongEquals(group, own)
                            .filter(action -> action.step() != null)
                            .or(() -> blocked);
        }
        return amongEquals(group, own).or(() -> withoutVoterInZone(group));
    }

    private Optional<Action> amongEquals(GroupHealth group, int own) {
        LeaderLayout.Choice choice = choices.get(group.number());
        LoadHistory loads = history.loads();
        Optional<Action> waiting = Optional.empty();
        String preferred = choice.preferred();
        if (!preferred.equals(self) && loads.mayReturn(group, this::canReturn)) {
            int rank = rank(preferred, group);
            String reason = "node " + preferred + " is the preferred leader";
            if (rank <= own) {
                return transfer(group, preferred, reason, false);
            }
            waiting =
                    blocked(
                            group,
                            "transfer leadership to " + preferred,
                            reason,
                            Flaw.worst(rank).of(preferred));
            if (choice.spread() && !loads.wasBusy(group.number())) {
                List<String> fewer =
                        choice.peersOf(self).stream()
                                .filter(id -> led(id) + 1 < led(self) && rank(id, group) <= own)
                                .toList();
                if (!fewer.isEmpty()) {
                    String target = best(fewer, group);
                    return transfer(group, target, "node " + target + " leads fewer groups", false);
                }
            }
        }
        for (LoadHistory.Route route : loads.due()) {
            if (rank(route.target(), health.groups().get(route.group())) <= own) {
                return route.group() == group.number()
                        ? transfer(
                                group,
                                route.target(),
                                "node " + route.target() + " has less load",
                                false)
                        : waiting;
            }
        }
        return waiting;
    }

    private Optional<Action> withoutVoterInZone(GroupHealth group) {
        return catalog.leaderZone().isEmpty() || !choices.get(group.number()).inZone().isEmpty()
                ? Optional.empty()
                : blocked(
                        group,
                        "transfer leadership",
                        Flaw.OUTSIDE_ZONE.of(self),
                        "the group has no voter in zone " + catalog.leaderZone());
    }

    private Optional<Action> transfer(
            GroupHealth group, String target, String reason, boolean urgent) {
        String text = "transfer leadership to " + target;
        if (!urgent && health.catalog().leader().isEmpty()) {
            // Nodes with different versions of the catalog might hand the group back and forth.
            return blocked(group, text, reason, "the catalog has no leader");
        } else if (!urgent && !group.tenured()) {
            return blocked(group, text, reason, "the group has just changed its leader");
        }
        leaders.set(group.number(), target);
        return Optional.of(
                Action.due(
                        group.number(),
                        Action.Kind.LEADERSHIP,
                        text,
                        reason,
                        new Step.Transfer(target, urgent)));
    }

    private static Optional<Action> blocked(
            GroupHealth group, String text, String reason, String obstacle) {
        return Optional.of(
                Action.blocked(group.number(), Action.Kind.LEADERSHIP, text, reason, obstacle));
    }

    /** By rank; then the preferred leader; then the node that leads the fewest groups. */
    private String best(List<String> nodes, GroupHealth group) {
        String preferred = choices.get(group.number()).preferred();
        return Collections.min(
                nodes,
                Comparator.comparingInt((String id) -> rank(id, group))
                        .thenComparing(id -> !id.equals(preferred))
                        .thenComparingInt(this::led));
    }

    /** How many of the groups that should own slots a node leads. */
    private int led(String id) {
        return Collections.frequency(
                leaders.subList(1, Math.min(leaders.size(), catalog.wantedGroups() + 1)), id);
    }

    private boolean canReturn(GroupHealth group) {
        String preferred = choices.get(group.number()).preferred();
        return preferred.equals(self) || rank(preferred, group) == 0;
    }

    /** The flaws of another node as the target of a transfer. */
    private int rank(String id, GroupHealth group) {
        NodeHealth node = health.node(id);
        Heartbeat reported = node.heartbeat();
        // Only its leader knows the followers of a group.
        boolean behind = health.leads(group) && !group.followers().following().contains(id);
        // A node of the first release returns a group to its preferred leader without asking.
        Heartbeat own = health.node(self).heartbeat();
        boolean returnsIt =
                reported.version() == ClusterVersion.FIRST
                        && (own.slowDisk() || own.connectivity() != Connectivity.FULL);
        return Flaw.DOWN.when(behind && !node.responsive())
                | Flaw.BEHIND.when(behind)
                | Flaw.FAILED.when(history.avoids(id, nowNanos))
                | Flaw.UNABLE.when(!node.responsive() || !reported.ready().contains(group.number()))
                | Flaw.UNABLE.when(returnsIt)
                | Flaw.WARMING_UP.when(!reported.warm())
                | Flaw.RECOVERING.when(reported.recovering())
                | sharedFlaws(id, group);
    }

    /** The flaws that count against a leader as they do against a target. */
    private int sharedFlaws(String id, GroupHealth group) {
        Heartbeat reported = health.node(id).heartbeat();
        LeaderLayout.Choice choice = choices.get(group.number());
        boolean isCatalog = group.number() == GroupState.CATALOG_GROUP;
        return Flaw.STOPPING.when(reported.stopping())
                | Flaw.LEAVING.when(catalog.isLeaving(id))
                | Flaw.CUT_OFF.when(reported.connectivity() == Connectivity.CUT_OFF && !isCatalog)
                | Flaw.PARTIAL.when(reported.connectivity() != Connectivity.FULL)
                | Flaw.SLOW_DISK.when(reported.slowDisk())
                | Flaw.LOSES_VOTE.when(catalog.formed() && !choice.candidates().contains(id))
                | Flaw.OUTSIDE_ZONE.when(
                        !choice.inZone().isEmpty() && !choice.inZone().contains(id));
    }
}
