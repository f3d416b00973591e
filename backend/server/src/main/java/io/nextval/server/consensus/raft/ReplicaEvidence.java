package io.nextval.server.consensus.raft;

import io.nextval.server.consensus.replication.PeerRpcType;
import io.nextval.server.consensus.replication.Witness;

import org.apache.ratis.server.RaftServer;

import java.util.List;
import java.util.Map;

/**
 * The data by which the consistency check compares a replica with the others of its group.
 *
 * @param applied the index of the last applied entry
 * @param digests the latest hashes of its state, by log index
 * @param leaders the nodes that it has lately seen acting as leaders
 * @param contradictedIndex a committed entry that a later leader contradicts; -1 if there is none
 */
public record ReplicaEvidence(
        int group,
        long applied,
        Map<Long, String> digests,
        List<Witness.Leader> leaders,
        long contradictedIndex) {

    /** Collects the evidence that this node has. Never blocks. */
    public static ReplicaEvidence of(GroupReplica replica) {
        RaftServer.Division division = replica.division();
        GroupStateMachine machine = replica.machine();
        if (division == null || machine == null) {
            return new ReplicaEvidence(replica.group(), -1, Map.of(), List.of(), -1);
        }
        Witness.Testimony seen =
                PeerRpcType.witness(division.getRaftServer()).of(replica.groupId());
        return new ReplicaEvidence(
                replica.group(),
                division.getInfo().getLastAppliedIndex(),
                machine.digests(),
                seen.leaders(),
                seen.contradictedIndex());
    }

    /** Keeps a replica's digests up to date. Call it every few seconds; it blocks briefly. */
    public static void renew(GroupReplica replica) {
        GroupStateMachine machine = replica.machine();
        if (machine != null) {
            machine.pollDigests();
        }
    }
}
