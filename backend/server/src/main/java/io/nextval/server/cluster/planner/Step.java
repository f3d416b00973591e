package io.nextval.server.cluster.planner;

import io.nextval.server.command.Command;
import io.nextval.server.command.value.Task;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.state.view.KnownNode;

import java.util.List;

/** The work of an {@link Action}. Every step is safe to repeat, and to abandon at any point. */
public sealed interface Step {
    /**
     * Transfers the group's leadership.
     *
     * @param urgent whether this node is unfit to lead; other transfers wait for each other
     */
    record Transfer(String target, boolean urgent) implements Step {}

    /**
     * Changes the group's Raft configuration, if a linearizable read of the catalog confirms the
     * nodes and the setting on which the change is based.
     *
     * @param following the ids of the future voters that follow the log; they must still do so
     *     after the read, which may have waited for an election
     * @param replacesDead whether a dead voter loses its vote
     */
    record Reconfigure(
            GroupPeers before,
            GroupPeers after,
            List<KnownNode> nodes,
            int replicas,
            List<String> following,
            boolean replacesDead)
            implements Step {}

    /** Writes a command to the group's log. */
    record Propose(Command command) implements Step {}

    /**
     * Starts to move a batch of these slots.
     *
     * @param aborted how many moves in a row were aborted
     * @param targetHasSlots whether the slot map gives the target any
     */
    record BeginMove(Task.MoveSlots run, int aborted, boolean targetHasSlots) implements Step {}

    /** Creates the group on this node. */
    record CreateGroup(List<String> voters) implements Step {}
}
