package io.nextval.server.cluster.health;

import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.state.GroupState;

import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;

/**
 * What a node sees of itself and of its replicas at one moment.
 *
 * @param peers the ids of the other nodes
 * @param slowDisk whether its latest timed fsync was slow
 * @param diskOverdue whether an fsync is overdue; the node can then neither commit nor transfer
 * @param differs whether any replica of this node is marked as differing
 * @param warm see {@link Heartbeat#warm}
 * @param processors how busy it is
 * @param createdGroups how many groups it has finished creating, the catalog included
 * @param replicas by group number
 */
public record Observation(
        Set<String> peers,
        boolean slowDisk,
        boolean diskOverdue,
        boolean differs,
        boolean warm,
        ProcessorUse processors,
        int createdGroups,
        List<Replica> replicas) {
    /**
     * What Raft shows of one group.
     *
     * @param leader the id of the leader if it was heard from recently; otherwise empty
     * @param leading whether this node leads, and has applied all earlier terms
     * @param keepsUp whether this node has applied nearly all that is committed
     * @param following on the leader, the ids of the nodes that have nearly all of the log
     */
    public record Replica(
            GroupPeers peers,
            String leader,
            boolean leading,
            long term,
            boolean keepsUp,
            Set<String> following,
            Counts counts,
            GroupState state) {}

    /**
     * What this node has applied of one group so far.
     *
     * @param calls the draws and settles of a slot
     */
    public record Counts(long commands, IntUnaryOperator calls) {}
}
