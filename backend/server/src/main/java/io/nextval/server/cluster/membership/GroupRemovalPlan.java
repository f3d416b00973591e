package io.nextval.server.cluster.membership;

import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.state.GroupState;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;

/**
 * Simulates the {@link GroupLayout} steps that remove a node from one group. Each step needs a
 * quorum of the voters both before and after it; otherwise the group would stall. Used by {@link
 * NodeRemovalPlan}; not thread-safe.
 */
final class GroupRemovalPlan {
    /** More steps than any cluster needs. */
    private static final int STEPS_MAX = 1_000;

    private static final String RECOVERY =
            " If they are running, repair the network. Only if they are permanently lost, use"
                    + " nextval recover: see docs/incidents/lost-quorum.md.";

    private final String node;
    private final NodeRemovalPlan.Group group;
    private final NodeRemovalPlan.Cluster cluster;
    private final List<String> staying;
    private final List<String> wanted;
    private GroupPeers now;

    /**
     * @param cluster the cluster, with the node marked as leaving
     */
    GroupRemovalPlan(String node, NodeRemovalPlan.Group group, NodeRemovalPlan.Cluster cluster) {
        this.node = node;
        this.group = group;
        this.cluster = cluster;
        this.staying = cluster.nodes().stream().filter(n -> !n.leaving()).map(PeerIds::of).toList();
        this.wanted =
                GroupLayout.voters(
                        group.number(),
                        cluster.wantedGroups(),
                        cluster.nodes(),
                        cluster.replicas());
        this.now = group.peers();
    }

    /** Simulates all steps; returns what blocks the removal, or null. */
    NodeRemovalPlan.@Nullable Blocked simulate() {
        if (now.voters().isEmpty()) {
            return new NodeRemovalPlan.Blocked(
                    "this node does not have " + name() + " yet", "Try again in a moment.");
        } else if (tolerableFailures() < 0) {
            NodeRemovalPlan.Blocked lost =
                    blocked(" has no quorum that this node can reach", now.voters(), false);
            return new NodeRemovalPlan.Blocked(lost.cause(), lost.remedy() + RECOVERY);
        } else if (!now.stable()) {
            return new NodeRemovalPlan.Blocked(
                    name() + " has a membership change in progress",
                    "Try again soon; if that does not help, start all nodes.");
        }
        for (int i = 0; i < STEPS_MAX; i++) {
            GroupPeers next = GroupLayout.step(now, leader(), wanted, staying, this::answers);
            if (next == null) {
                next = stepAfterTransfer();
            }
            if (next == null) {
                break;
            }
            now = next;
            if (tolerableFailures() < 0) {
                return blocked(" would have no quorum without " + node, now.voters(), true);
            }
        }
        return now.voters().stream().map(PeerIds::node).anyMatch(node::equals)
                ? blocked(" has no voter other than " + node, now.learners(), false)
                : null;
    }

    /** A leader that is to become a learner transfers leadership, and its successor continues. */
    private @Nullable GroupPeers stepAfterTransfer() {
        String successor = GroupLayout.leader(now, leader(), wanted, staying);
        return answers(successor)
                ? GroupLayout.next(now, successor, wanted, staying, this::answers)
                : null;
    }

    /** The leader for the next step. A leaving leader transfers leadership first, if it can. */
    private String leader() {
        return now.voters().stream()
                .filter(voter -> staying.contains(voter) && answers(voter))
                .min(Comparator.comparing(voter -> !PeerIds.node(voter).equals(group.leader())))
                .orElse(now.voters().get(0));
    }

    private boolean answers(String peer) {
        return cluster.heard().contains(PeerIds.node(peer));
    }

    /** How many more voters may fail; negative if there is no quorum. */
    int tolerableFailures() {
        long answering = now.voters().stream().filter(this::answers).count();
        return (int) answering - (now.voters().size() / 2 + 1);
    }

    private NodeRemovalPlan.Blocked blocked(String what, List<String> needed, boolean orRemoved) {
        List<String> unreachable =
                needed.stream().filter(peer -> !answers(peer)).map(PeerIds::node).toList();
        return new NodeRemovalPlan.Blocked(
                name()
                        + what
                        + ": "
                        + NodeNames.and(unreachable)
                        + (unreachable.size() == 1 ? " does not answer" : " do not answer"),
                "Start "
                        + NodeNames.or(unreachable)
                        + " again"
                        + (orRemoved ? ", or remove " + unreachable.get(0) + " first." : "."));
    }

    /** Summarizes the result in one line; call it after {@link #simulate}. */
    String line() {
        boolean leads = group.leader().equals(node);
        List<String> voters = now.voters().stream().map(PeerIds::node).toList();
        return name()
                + ": "
                + (leads ? node + " transfers leadership, " : "")
                + NodeNames.and(voters)
                + (voters.size() == 1 ? " votes" : " vote");
    }

    private String name() {
        return group.number() == GroupState.CATALOG_GROUP
                ? "the catalog"
                : "group " + group.number();
    }
}
