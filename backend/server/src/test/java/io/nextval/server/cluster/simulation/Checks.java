package io.nextval.server.cluster.simulation;

import io.nextval.server.cluster.health.Timing;
import io.nextval.server.cluster.membership.GroupLayout;
import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.AssignSlotsCommand;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Command;
import io.nextval.server.command.DecideTaskCommand;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.ForgetNodeCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.value.Task;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Slots;
import io.nextval.wire.SlotRun;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What must hold in a simulated cluster: at every step, and once it has converged. The checks read
 * the model's own state, not what the nodes believe.
 */
final class Checks {
    private final SimulatedCluster cluster;
    private final long[] lastValues = new long[Clients.SEQUENCES];

    /** The first violation. A future that fails would swallow the exception. */
    private @Nullable AssertionError violation;

    Checks(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    void require(boolean condition, String problem) {
        if (!condition && violation == null) {
            List<String> latest =
                    cluster.trace.subList(
                            Math.max(
                                    0,
                                    cluster.trace.size() - Integer.getInteger("nextval.trace", 40)),
                            cluster.trace.size());
            violation =
                    new AssertionError(
                            problem
                                    + "\n"
                                    + String.join("\n", latest)
                                    + "\nactions: "
                                    + cluster.actions());
        }
        throwIfViolated();
    }

    void throwIfViolated() {
        if (violation != null) {
            throw violation;
        }
    }

    /** Quorums before and after a change intersect, and the change does not cost the quorum. */
    void change(SimulatedGroup group, SimulatedNode leader, GroupPeers before, GroupPeers after) {
        long changed =
                cluster.nodes.stream()
                        .filter(
                                node ->
                                        before.voters().contains(node.peer)
                                                != after.voters().contains(node.peer))
                        .count();
        String change = "group " + group.number + ": " + before + " becomes " + after;
        require(before.stable() && changed <= 1, "more than one vote changes at once in " + change);
        require(after.voters().contains(leader.peer), "the leader loses its vote in " + change);
        require(
                after.voters().stream().allMatch(before::has),
                "a node votes without the log in " + change);
        boolean known = cluster.time.nanos() - cluster.disturbedNanos > VirtualTime.SECONDS;
        require(
                !known || !group.hasQuorum(leader, before) || group.hasQuorum(leader, after),
                "the quorum is lost in " + change);
    }

    void committed(SimulatedGroup group, Command command, Answer answer) {
        for (SimulatedNode node : cluster.nodes) {
            if (node.version < command.feature().version()
                    && !cluster.catalog().removed(node.record.incarnation())) {
                require(false, node.id + " cannot read " + command);
            }
        }
        if (command instanceof NextByNameCommand next && answer instanceof Answer.Granted granted) {
            int sequence = Integer.parseInt(next.name().substring(1));
            require(
                    granted.first() == ++lastValues[sequence],
                    next.name() + " issues " + granted.first() + " out of order");
            require(
                    cluster.clients.owner(next.name()) == group.number,
                    "group " + group.number + " serves a slot of another group");
        } else if (command instanceof FinishTaskCommand || command instanceof AdoptSlotsCommand) {
            servesOnlyItsSlots(group);
        } else if (command instanceof DecideTaskCommand) {
            cluster.groups.forEach(this::servesOnlyItsSlots);
        } else if (command instanceof ForgetNodeCommand forget) {
            String peer = cluster.node(forget.node()).peer;
            require(
                    cluster.groups.stream().noneMatch(each -> each.peers.voters().contains(peer)),
                    peer + " is removed while it votes");
        }
        if (command instanceof AssignSlotsCommand || command instanceof AdoptSlotsCommand) {
            require(
                    cluster.nodes.stream().anyMatch(node -> node.everOlder)
                            || group.state.clusterVersion() == ClusterVersion.CURRENT,
                    "group " + group.number + " has slots before the version");
        }
    }

    private boolean stays(SimulatedNode node) {
        return !cluster.catalog().removed(node.record.incarnation())
                && cluster.catalog().knownNodes().stream()
                        .noneMatch(known -> known.leaving() && known.record().equals(node.record));
    }

    /**
     * The slot map has one owner for each slot. Any other group that has the slot has frozen it.
     */
    private void servesOnlyItsSlots(SimulatedGroup group) {
        BitSet served = new BitSet();
        group.state.ownedSlots().forEach(run -> served.set(run.firstSlot(), run.lastSlot() + 1));
        if (group.state.currentTransfer() instanceof Task.MoveSlots frozen) {
            served.clear(frozen.firstSlot(), frozen.lastSlot() + 1);
        }
        served.andNot(slotsOf(group));
        require(served.isEmpty(), "group " + group.number + " serves slots of another group");
    }

    private BitSet slotsOf(SimulatedGroup group) {
        BitSet slots = new BitSet();
        for (SlotRun run : cluster.catalog().slots()) {
            if (run.group() == group.number) {
                slots.set(run.firstSlot(), run.lastSlot() + 1);
            }
        }
        return slots;
    }

    /** What an idle cluster without faults still has to do; empty if nothing. */
    String unconverged() {
        throwIfViolated();
        GroupState catalog = cluster.catalog();
        List<SimulatedNode> members = cluster.members();
        int wantedGroups = catalog.placement().wantedGroups();
        if (catalog.slots().isEmpty()
                || catalog.currentTask() != null
                || catalog.nodes().size() != members.size()
                || !members.stream().allMatch(this::stays)) {
            return "the catalog has work left";
        } else if (cluster.time.nanos() - cluster.movedNanos <= Timing.STEP_MAX) {
            return "a node may not have planned since the last change";
        } else if (!cluster.actions().stream()
                .allMatch(
                        action ->
                                action.obstacle().contains("no voter in zone")
                                        || action.obstacle().contains("only a recommendation")
                                        || !isUpgraded())) {
            return "actions are left";
        }
        for (SimulatedGroup group : cluster.groups) {
            String problem = unconverged(group, members, wantedGroups);
            if (!problem.isEmpty()) {
                return "group " + group.number + " " + problem;
            }
        }
        return cluster.groups.size() > wantedGroups ? "" : "a group is missing";
    }

    private boolean isUpgraded() {
        return cluster.members().stream().allMatch(node -> node.version == ClusterVersion.CURRENT);
    }

    private String unconverged(
            SimulatedGroup group, List<SimulatedNode> members, int wantedGroups) {
        GroupState catalog = cluster.catalog();
        List<String> layout =
                GroupLayout.voters(
                        group.number, wantedGroups, catalog.knownNodes(), catalog.replicas());
        List<String> inZone =
                layout.stream()
                        .filter(
                                peer ->
                                        cluster.node(peer)
                                                .zone
                                                .equals(catalog.placement().leaderZone()))
                        .toList();
        int share =
                group.number == 0 || group.number > wantedGroups ? 0 : Slots.COUNT / wantedGroups;
        int owned =
                group.state.ownedSlots().stream()
                        .mapToInt(run -> run.lastSlot() - run.firstSlot() + 1)
                        .sum();
        if (group.leader == null
                || !members.stream()
                        .allMatch(node -> group.peers.has(node.peer) && node.has(group.number))) {
            return "lacks a leader or a replica";
        } else if (group.peers.voters().size() + group.peers.learners().size() != members.size()) {
            return "has a removed node";
        } else if (isUpgraded() && group.state.clusterVersion() != ClusterVersion.CURRENT) {
            return "lacks the version";
        } else if (owned < share
                || owned > share + Math.min(share, 1)
                || owned != slotsOf(group).cardinality()
                || group.state.lockingTask() != 0) {
            return "has " + owned + " slots";
        } else if (members.size() < 3) {
            return ""; // One node or both may vote.
        } else if (!Set.copyOf(layout).equals(Set.copyOf(group.peers.voters()))) {
            return "has the voters " + group.peers.voters();
        }
        return (inZone.isEmpty() ? layout.subList(0, 1) : inZone).contains(group.leader.peer)
                ? ""
                : "is led by " + group.leader.id;
    }

    /** A voter without any fault to which this leader could hand the group; null if none. */
    @Nullable SimulatedNode betterLeader(SimulatedGroup group, SimulatedNode leader) {
        boolean connected =
                cluster.nodes.stream()
                        .allMatch(
                                one ->
                                        cluster.nodes.stream()
                                                .allMatch(other -> cluster.connects(one, other)));
        if (!connected || !group.hasQuorum(leader, group.peers) || !group.latestPeers().stable()) {
            return null;
        }
        return group.peers.voters().stream()
                .map(cluster::node)
                .filter(
                        node ->
                                node != leader
                                        && group.accepts(leader, node)
                                        && !node.slowDisk
                                        && !node.lags
                                        && stays(node))
                .filter(node -> node.version == ClusterVersion.CURRENT)
                .findFirst()
                .orElse(null);
    }

    /** Whether every leader with a slow disk has handed over, if there is a better voter. */
    boolean slowLeadersHaveHandedOver() {
        return cluster.groups.stream()
                .noneMatch(
                        group ->
                                group.leader != null
                                        && group.leader.slowDisk
                                        && betterLeader(group, group.leader) != null);
    }

    /** Every sequence still exists, under one name. */
    void sequencesExist() {
        for (int n = 0; n < Clients.SEQUENCES; n++) {
            long copies =
                    Stream.of("s" + n, "r" + n)
                            .flatMap(
                                    name ->
                                            cluster.groups.stream()
                                                    .map(
                                                            group ->
                                                                    group.state.sequenceInfo(
                                                                            "public", name)))
                            .filter(Objects::nonNull)
                            .count();
            require(copies == 1, "sequence " + n + " exists " + copies + " times");
        }
    }
}
