package io.nextval.server.cluster.planner;

import io.nextval.server.cluster.health.ClusterHealth;
import io.nextval.server.cluster.health.GroupHealth;
import io.nextval.server.cluster.health.Heartbeat;
import io.nextval.server.cluster.health.Heartbeat.Connectivity;
import io.nextval.server.cluster.health.NodeHealth;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.state.GroupState;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides to which voter this node hands a group. An instance serves one plan.
 *
 * <p>A group goes to the best voter that is strictly better than this node by its {@link Rank}.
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
        Rank own = rankAsLeader(self, group);
        if (own.isFlawless()) {
            return amongEquals(group, own).or(() -> withoutVoterInZone(group));
        }
        List<String> others =
                group.peers().voters().stream()
                        .map(PeerIds::node)
                        .filter(id -> !id.equals(self))
                        .toList();
        String best = best(others, group);
        Rank rank = rank(best, group);
        if (own.yieldsTo(rank)) {
            Flaw flaw = own.decidingFlaw(rank);
            // An election ignores zones, so its winner corrects that at once. The tenure keeps a
            // group from bouncing back to the previous leader, which cannot take it in this case.
            boolean early = flaw == Flaw.OUTSIDE_ZONE && group.replacesLostLeader();
            return transfer(group, best, flaw.of(self), own.hasUrgentFlaw(), early);
        }
        Optional<Action> blocked = withoutBetterVoter(group, own.worstFlaw(), others);
        return own.hasUrgentFlaw()
                ? blocked
                : amongEquals(group, own).filter(action -> action.step() != null).or(() -> blocked);
    }

    /** The obstacle names the best voter that lacks this node's flaw, or else the best of all. */
    private Optional<Action> withoutBetterVoter(GroupHealth group, Flaw flaw, List<String> others) {
        List<String> without = others.stream().filter(id -> !rank(id, group).has(flaw)).toList();
        String named = best(without.isEmpty() ? others : without, group);
        return blocked(
                group,
                "transfer leadership",
                flaw.of(self),
                rank(named, group).worstFlaw().of(named));
    }

    private Optional<Action> amongEquals(GroupHealth group, Rank own) {
        LeaderLayout.Choice choice = choices.get(group.number());
        LoadHistory loads = history.loads();
        Optional<Action> waiting = Optional.empty();
        String preferred = choice.preferred();
        if (!preferred.equals(self) && loads.mayReturn(group, this::canReturn)) {
            Rank rank = rank(preferred, group);
            String reason = "node " + preferred + " is the preferred leader";
            boolean canLead = rank.isAtLeastAsGoodAs(own);
            String obstacle = canLead ? doubtOfPreference() : rank.worstFlaw().of(preferred);
            if (obstacle.isEmpty()) {
                return transfer(group, preferred, reason);
            }
            waiting = blocked(group, "transfer leadership to " + preferred, reason, obstacle);
            if (!canLead
                    && choice.spread()
                    && !loads.wasBusy(group.number())
                    && !hasPartitionedFollower(group)) {
                List<String> fewer =
                        choice.peersOf(self).stream()
                                .filter(id -> led(id) + 1 < led(self))
                                .filter(id -> rank(id, group).isAtLeastAsGoodAs(own))
                                .toList();
                if (!fewer.isEmpty()) {
                    String target = best(fewer, group);
                    return transfer(group, target, "node " + target + " leads fewer groups");
                }
            }
        }
        for (LoadHistory.Route route : loads.due()) {
            if (rank(route.target(), health.groups().get(route.group())).isAtLeastAsGoodAs(own)) {
                return route.group() == group.number()
                        ? transfer(
                                group, route.target(), "node " + route.target() + " has less load")
                        : waiting;
            }
        }
        return waiting;
    }

    /**
     * With a leader zone, the preferred leaders depend on the voters of all groups. The nodes may
     * disagree on those of a group without a leader, and would hand other groups back and forth.
     *
     * @return empty if the nodes agree
     */
    private String doubtOfPreference() {
        return health.groups().stream()
                .filter(group -> !catalog.leaderZone().isEmpty() && group.leader().isEmpty())
                .map(group -> GroupHealth.name(group.number()) + " has no leader")
                .findFirst()
                .orElse("");
    }

    /**
     * A follower that is not ready may be cut off without knowing it. Another leader might not
     * reach such a follower, and replace it as a voter. That could make this node the preferred
     * leader, which would then give the vote back.
     */
    private boolean hasPartitionedFollower(GroupHealth group) {
        return group.followers().following().stream()
                .filter(id -> !id.equals(self))
                .map(id -> rank(id, group))
                .anyMatch(rank -> rank.has(Flaw.PARTIAL) || rank.has(Flaw.UNABLE));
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

    private Optional<Action> transfer(GroupHealth group, String target, String reason) {
        return transfer(group, target, reason, /* urgent= */ false, /* early= */ false);
    }

    /**
     * @param early whether a transfer that is not urgent may start within this leader's tenure
     */
    private Optional<Action> transfer(
            GroupHealth group, String target, String reason, boolean urgent, boolean early) {
        String text = "transfer leadership to " + target;
        if (!urgent && health.catalog().leader().isEmpty()) {
            // Nodes with different versions of the catalog might hand the group back and forth.
            return blocked(group, text, reason, "the catalog has no leader");
        } else if (!urgent && !early && !group.tenured()) {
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
                Comparator.comparing((String id) -> rank(id, group))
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
        return preferred.equals(self) || rank(preferred, group).isFlawless();
    }

    /** The rank of another node as the target of a transfer. */
    private Rank rank(String id, GroupHealth group) {
        NodeHealth node = health.node(id);
        Heartbeat reported = node.heartbeat();
        // Only its leader knows the followers of a group.
        boolean behind = health.leads(group) && !group.followers().following().contains(id);
        // A node that is cut off from the catalog has not learnt that this one leaves, and returns
        // the group.
        boolean returnsIt =
                catalog.isLeaving(self) && reported.connectivity() == Connectivity.CUT_OFF;
        return rankAsLeader(id, group)
                .with(Flaw.DOWN, behind && !node.responsive())
                .with(Flaw.BEHIND, behind)
                .with(Flaw.FAILED, history.avoids(id, nowNanos))
                .with(Flaw.UNABLE, !node.responsive() || !reported.ready().contains(group.number()))
                .with(Flaw.UNABLE, returnsIt)
                .with(Flaw.WARMING_UP, !reported.warm())
                .with(Flaw.RECOVERING, reported.recovering());
    }

    /** The rank of a node while it leads. These flaws also count against a target. */
    private Rank rankAsLeader(String id, GroupHealth group) {
        Heartbeat reported = health.node(id).heartbeat();
        LeaderLayout.Choice choice = choices.get(group.number());
        boolean isCatalog = group.number() == GroupState.CATALOG_GROUP;
        return Rank.FLAWLESS
                .with(Flaw.STOPPING, reported.stopping())
                .with(Flaw.UNABLE, id.equals(self) && health.differs())
                .with(Flaw.LEAVING, catalog.isLeaving(id))
                .with(Flaw.CUT_OFF, reported.connectivity() == Connectivity.CUT_OFF && !isCatalog)
                .with(Flaw.PARTIAL, reported.connectivity() != Connectivity.FULL)
                .with(Flaw.SLOW_DISK, reported.slowDisk())
                .with(Flaw.LOSES_VOTE, catalog.formed() && !choice.candidates().contains(id))
                .with(
                        Flaw.OUTSIDE_ZONE,
                        !choice.inZone().isEmpty() && !choice.inZone().contains(id));
    }
}
