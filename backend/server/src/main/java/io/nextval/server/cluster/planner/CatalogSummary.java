package io.nextval.server.cluster.planner;

import io.nextval.server.cluster.membership.GroupLayout;
import io.nextval.server.command.Feature;
import io.nextval.server.command.value.Replicas;
import io.nextval.server.command.value.Task;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.SlotPlan;
import io.nextval.server.state.view.KnownNode;
import io.nextval.server.state.view.MoveInfo;
import io.nextval.server.state.view.PlacementInfo;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.wire.SlotRun;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.IntStream;

/**
 * What the planner needs of the catalog, as of one moment. Immutable.
 *
 * @param replicas the stored setting, a value of {@link Replicas}
 * @param staying the peer ids of the nodes that are not leaving
 * @param layout the voters that each of this node's groups should have, see {@link GroupLayout}
 * @param membersChange whether all nodes can be learners. One of the first release cannot
 * @param slots the slot map; empty until the bootstrap is complete
 * @param groups how many sequencer groups exist
 * @param wantedGroups how many should own slots
 * @param groupsFixed whether an operator has set that number
 * @param nextVoters the first voters of the next group that this node must create; empty for none
 * @param moves the slot moves that would give the groups equal shares
 * @param task the cross-group transaction that is under way
 * @param decided the latest slot moves, the oldest first
 * @param heapBytes the heap on which the memory budget is based; 0 if there is no budget
 */
public record CatalogSummary(
        List<KnownNode> nodes,
        int replicas,
        List<String> staying,
        List<List<String>> layout,
        boolean membersChange,
        List<SlotRun> slots,
        int groups,
        int wantedGroups,
        boolean groupsFixed,
        String leaderZone,
        List<String> nextVoters,
        List<Task.MoveSlots> moves,
        @Nullable TaskInfo task,
        List<MoveInfo> decided,
        long heapBytes) {
    /**
     * Reads a replica of the catalog, on any thread.
     *
     * @param localGroups how many replicas this node has, the catalog included
     * @param createdGroups how many of them it has finished creating
     */
    public static CatalogSummary of(GroupState catalog, int localGroups, int createdGroups) {
        TaskInfo task = catalog.currentTask(); // first: a task ends after it has changed the slots
        PlacementInfo placement = catalog.placement();
        List<KnownNode> nodes = catalog.knownNodes();
        int replicas = catalog.replicasSetting();
        List<SlotRun> slots = placement.slots();
        List<MoveInfo> decided = placement.moves();
        int wanted = placement.wantedGroups() == 0 ? localGroups - 1 : placement.wantedGroups();
        return new CatalogSummary(
                nodes,
                replicas,
                nodes.stream().filter(node -> !node.leaving()).map(PeerIds::of).toList(),
                IntStream.range(0, localGroups)
                        .mapToObj(
                                group ->
                                        GroupLayout.voters(
                                                group, wanted, nodes, Replicas.voters(replicas)))
                        .toList(),
                catalog.knows(Feature.MEMBERS),
                slots,
                placement.groups(),
                wanted,
                placement.fixed(),
                placement.leaderZone(),
                createdGroups <= placement.groups()
                        ? placement.firstVoters(createdGroups)
                        : List.of(),
                SlotPlan.moves(slots, wanted),
                task,
                decided,
                catalog.memory().budget().heapBytes());
    }

    /** Whether the cluster has a slot map. Before that, not all its nodes may be registered. */
    public boolean formed() {
        return !slots.isEmpty();
    }

    /** The latest slot move that was decided. */
    public @Nullable MoveInfo lastMove() {
        return decided.isEmpty() ? null : decided.get(decided.size() - 1);
    }

    IntStream slotsOf(int group) {
        return slots.stream()
                .filter(run -> run.group() == group)
                .flatMapToInt(run -> IntStream.rangeClosed(run.firstSlot(), run.lastSlot()));
    }

    /** The node that is being removed; at most one is. */
    @Nullable KnownNode leaving() {
        for (KnownNode node : nodes) {
            if (node.leaving()) {
                return node;
            }
        }
        return null;
    }

    boolean isLeaving(String id) {
        KnownNode leaving = leaving();
        return leaving != null && leaving.record().id().equals(id);
    }
}
