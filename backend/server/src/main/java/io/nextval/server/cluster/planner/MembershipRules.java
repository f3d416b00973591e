package io.nextval.server.cluster.planner;

import io.nextval.server.cluster.health.ClusterHealth;
import io.nextval.server.cluster.health.GroupHealth;
import io.nextval.server.cluster.membership.GroupLayout;
import io.nextval.server.cluster.membership.VoterReplacement;
import io.nextval.server.command.ForgetNodeCommand;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.KnownNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides the next change of a group's voters and learners: towards the {@link GroupLayout}, or
 * else the {@link VoterReplacement} of a dead voter. Nodes are named by their {@linkplain PeerIds
 * peer ids}.
 */
final class MembershipRules {
    private final String self;
    private final CatalogSummary catalog;
    private final ClusterHealth health;

    MembershipRules(String self, CatalogSummary catalog, ClusterHealth health) {
        this.self = self;
        this.catalog = catalog;
        this.health = health;
    }

    /** The change of a group that this node leads, if one is due or blocked. */
    Optional<Action> next(GroupHealth group) {
        if (!catalog.formed() || !catalog.membersChange()) {
            return Optional.empty();
        }
        GroupPeers now = group.peers();
        List<String> wanted = wanted(group);
        List<String> staying = staying(group);
        GroupHealth.Followers followers = group.followers();
        if (isComplete(now, wanted, staying) && followers.dead().isEmpty()) {
            return Optional.empty();
        }
        // A node on probation may fill a vacancy, but may not displace a voter.
        boolean full = now.voters().size() >= wanted.size() && staying.containsAll(now.voters());
        Function<String, String> obstacle = peer -> obstacle(group, peer, full);
        GroupPeers next = null;
        if (now.stable()) {
            next =
                    GroupLayout.next(
                            now, self, wanted, staying, peer -> obstacle.apply(peer).isEmpty());
            if (next == null) {
                next =
                        new VoterReplacement(
                                        wanted,
                                        catalog.nodes(),
                                        followers.dead()::contains,
                                        followers::follows)
                                .next(now);
            }
        }
        return next != null
                ? Optional.of(change(group, next, wanted))
                : blocked(group, wanted, staying, obstacle);
    }

    private static boolean isComplete(GroupPeers now, List<String> wanted, List<String> staying) {
        return now.voters().size() == wanted.size()
                && now.voters().containsAll(wanted)
                && now.voters().size() + now.learners().size() == staying.size()
                && staying.containsAll(now.learners());
    }

    /** Why a peer cannot get a vote, or cannot be counted on for a quorum; empty if it can. */
    private String obstacle(GroupHealth group, String peer, boolean full) {
        if (!group.followers().follows(peer)) {
            return Flaw.BEHIND.of(PeerIds.node(peer));
        } else if (group.peers().voters().contains(peer)) {
            return "";
        } else if (full && group.followers().onProbation().contains(peer)) {
            return node(peer) + " was away, and must follow the log for a while first";
        }
        return votesElsewhere(group, peer)
                ? ""
                : node(peer) + " must vote in the other groups first";
    }

    private Action change(GroupHealth group, GroupPeers next, List<String> wanted) {
        GroupPeers now = group.peers();
        String peer =
                Stream.of(now.voters(), now.learners(), next.learners())
                        .flatMap(List::stream)
                        .filter(
                                p ->
                                        now.has(p) != next.has(p)
                                                || now.voters().contains(p)
                                                        != next.voters().contains(p))
                        .findFirst()
                        .orElseThrow();
        boolean demoted = now.voters().contains(peer);
        boolean dead = demoted && group.followers().dead().contains(peer);
        String text;
        String reason = wantedVoters(wanted);
        if (!now.has(peer)) {
            text = "add " + node(peer) + " as a learner";
            reason = "every node stores every group";
        } else if (!next.has(peer)) {
            text = "remove " + node(peer);
        } else {
            text = "make " + node(peer) + (demoted ? " a learner" : " a voter");
        }
        if (now.has(peer) && !catalog.staying().contains(peer)) {
            reason = Flaw.LEAVING.of(PeerIds.node(peer));
        } else if (dead) {
            reason = node(peer) + " has not followed the log for too long";
        } else if (!demoted && next.voters().contains(peer) && !wanted.contains(peer)) {
            reason = "it stands in for a node that is down";
        }
        List<String> following =
                next.voters().stream()
                        .filter(group.followers()::follows)
                        .map(PeerIds::node)
                        .toList();
        Step step =
                new Step.Reconfigure(
                        now, next, catalog.nodes(), catalog.replicas(), following, dead);
        return Action.due(group.number(), Action.Kind.MEMBERSHIP, text, reason, step)
                .unless(health.catalog().leader().isEmpty() ? "the catalog has no leader" : "");
    }

    /** What keeps the voters from being the wanted ones. Two nodes may both keep their votes. */
    private Optional<Action> blocked(
            GroupHealth group,
            List<String> wanted,
            List<String> staying,
            Function<String, String> obstacle) {
        GroupPeers now = group.peers();
        boolean differ = wanted.size() > 1 && !Set.copyOf(wanted).equals(Set.copyOf(now.voters()));
        if (!differ && staying.containsAll(now.voters())) {
            return Optional.empty();
        }
        String found =
                Stream.concat(wanted.stream(), now.voters().stream().filter(staying::contains))
                        .filter(peer -> !peer.equals(self))
                        .map(obstacle)
                        .filter(text -> !text.isEmpty())
                        .findFirst()
                        .orElse(node(self) + " must transfer its leadership first");
        return Optional.of(
                Action.blocked(
                        group.number(),
                        Action.Kind.MEMBERSHIP,
                        "change the voters",
                        wantedVoters(wanted),
                        now.stable() ? found : "the previous change is not committed yet"));
    }

    private static String wantedVoters(List<String> wanted) {
        return wanted.stream()
                .map(PeerIds::node)
                .sorted()
                .collect(Collectors.joining(", ", "the voters should be ", ""));
    }

    private static String node(String peer) {
        return "node " + PeerIds.node(peer);
    }

    private List<String> wanted(GroupHealth group) {
        return catalog.layout().get(group.number());
    }

    /**
     * The catalog promotes a node last, once the other groups have no change in progress that needs
     * a quorum of their old voters. Operators check the catalog's voters before they stop the next
     * node. A leaving leader does not wait: see {@link #staying}.
     */
    private boolean votesElsewhere(GroupHealth group, String peer) {
        return group.number() != GroupState.CATALOG_GROUP
                || !catalog.staying().contains(self)
                || sequencers()
                        .filter(other -> wanted(other).contains(peer))
                        .allMatch(
                                other ->
                                        other.peers().stable()
                                                && other.peers().voters().contains(peer));
    }

    /**
     * The nodes that should remain in a group. The catalog keeps a leaving node until no other
     * group has it, because the node must learn that it has to transfer its leaderships. Only
     * another node can tell when that is: a group need not send a node the entry that removes it.
     * So a leaving leader transfers the catalog first.
     *
     * <p>A new node enters the catalog first, from which it learns that groups were added. It could
     * not follow a group that it has not created.
     */
    private List<String> staying(GroupHealth group) {
        List<String> staying = new ArrayList<>(catalog.staying());
        KnownNode leaving = catalog.leaving();
        if (group.number() != GroupState.CATALOG_GROUP) {
            staying.removeIf(
                    peer -> !group.peers().has(peer) && !health.catalog().peers().has(peer));
        } else if (leaving != null) {
            String peer = PeerIds.of(leaving);
            if (!peer.equals(self) && !sequencers().allMatch(other -> hasLeft(other, peer))) {
                staying.add(peer);
            }
        }
        return staying;
    }

    private Stream<GroupHealth> sequencers() {
        return health.groups().stream().skip(1);
    }

    private static boolean hasLeft(GroupHealth group, String peer) {
        return group.peers().stable() && !group.peers().has(peer);
    }

    /** This node's copy of a group's members may be from before the leaving node joined. */
    private static String obstacleToForget(GroupHealth group, String peer) {
        String name = GroupHealth.name(group.number());
        if (!hasLeft(group, peer)) {
            return "it has not left " + name + " yet";
        }
        return group.keepsUp()
                        && !group.leader().isEmpty()
                        && !group.leader().equals(PeerIds.node(peer))
                ? ""
                : "the catalog's leader has not caught up with " + name + " yet";
    }

    /** The catalog's leader deletes the record of a leaving node once that is in no group. */
    Optional<Action> forgetRemovedNode() {
        KnownNode node = catalog.leaving();
        if (node == null) {
            return Optional.empty();
        }
        String id = node.record().id();
        Step step = new Step.Propose(new ForgetNodeCommand(id, node.record().incarnation()));
        return Optional.of(
                Action.due(
                                GroupState.CATALOG_GROUP,
                                Action.Kind.MEMBERSHIP,
                                "complete the removal of node " + id,
                                Flaw.LEAVING.of(id),
                                step)
                        .unless(
                                health.groups().stream()
                                        .map(group -> obstacleToForget(group, PeerIds.of(node)))
                                        .filter(obstacle -> !obstacle.isEmpty())
                                        .findFirst()
                                        .orElse("")));
    }
}
