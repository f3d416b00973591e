package io.nextval.server.cluster.bootstrap;

import io.nextval.server.cluster.consistency.SequenceChecks;
import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.AssignSlotsCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.NodeRecord;
import io.nextval.server.command.RememberDropsCommand;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.Slots;
import io.nextval.wire.SlotRun;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Completes the bootstrap of a cluster: the catalog's leader writes the slot map, and the leader of
 * each sequencer group adopts that group's slots. Called by the maintenance thread; blocks briefly.
 */
public final class SlotAssigner {
    private final RaftNode raft;
    private final SequenceChecks checks;

    public SlotAssigner(RaftNode raft, SequenceChecks checks) {
        this.raft = raft;
        this.checks = checks;
    }

    /** Takes the next step in each group that this node leads. */
    public void tick() {
        GroupReplica catalog = raft.replicas().get(0);
        if (catalog.leading() && catalog.state().slots().isEmpty() && allRegistered(catalog)) {
            List<SlotRun> runs = evenRuns(raft.replicas().size() - 1);
            var unused = IdempotentCommands.propose(catalog, new AssignSlotsCommand(runs));
        }
        for (GroupReplica replica : raft.replicas()) {
            if (replica.group() == 0 || !replica.leading()) {
                continue;
            }
            boolean isNew = awaitsSlots(replica.state(), catalog.state().slots());
            rememberDrops(replica, isNew);
            if (isNew && !catalog.state().slots().isEmpty()) {
                // First, so that the group keeps the invariants from its first sequence on.
                IdempotentCommands.await(checks.checkNew(replica));
                adoptSlots(replica, catalog.state().slots());
            }
        }
    }

    /** Whether the slot map exists and every group that this node leads has adopted its slots. */
    public boolean assigned() {
        List<SlotRun> slots = raft.replicas().get(0).state().slots();
        return !slots.isEmpty()
                && raft.replicas().stream()
                        .noneMatch(
                                replica ->
                                        replica.leading() && awaitsSlots(replica.state(), slots));
    }

    /** Whether a group still lacks what the bootstrap gives it. An added group needs no slots. */
    public static boolean awaitsSlots(GroupState group, List<SlotRun> slots) {
        return slots.isEmpty()
                || (!group.hadSlots()
                        && slots.stream().anyMatch(run -> run.group() == group.group()));
    }

    private static void adoptSlots(GroupReplica replica, List<SlotRun> runs) {
        for (SlotRun run : runs) {
            if (run.group() == replica.group()) {
                Command command = new AdoptSlotsCommand(run.firstSlot(), run.lastSlot());
                var unused = IdempotentCommands.propose(replica, command);
            }
        }
    }

    /**
     * Enables the record of dropped sequences once all voters support it. A new group waits for
     * their answers before it adopts slots, so that it misses no DROP.
     */
    private static void rememberDrops(GroupReplica replica, boolean waits) {
        Command command = new RememberDropsCommand();
        if (!replica.state().remembersDrops()) {
            CompletableFuture<Boolean> supported = replica.allSupport(command);
            if (waits
                    ? Boolean.TRUE.equals(IdempotentCommands.await(supported))
                    : supported.getNow(false)) {
                var unused = IdempotentCommands.propose(replica, command);
            }
        }
    }

    /**
     * No value may be issued before all voters are registered: the catalog could not detect that an
     * unregistered node has lost its disk.
     */
    private static boolean allRegistered(GroupReplica catalog) {
        List<String> known = catalog.state().nodes().stream().map(NodeRecord::id).toList();
        return known.containsAll(catalog.members());
    }

    /** Divides the slots evenly among the sequencer groups 1 to {@code groups}. */
    static List<SlotRun> evenRuns(int groups) {
        List<SlotRun> runs = new ArrayList<>();
        for (int g = 0; g < groups; g++) {
            int first = g * Slots.COUNT / groups;
            int last = (g + 1) * Slots.COUNT / groups - 1;
            runs.add(new SlotRun(first, last, g + 1));
        }
        return runs;
    }
}
