package io.nextval.server.cluster.leadership;

import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftNode;

import java.util.concurrent.TimeUnit;

/**
 * Moves leaderships off this node while its disk is slow and another node's is not. Called by the
 * maintenance thread.
 *
 * <p>Every commit waits for the leader's own fsync, but not for that of a slow follower. A slot
 * move or a rename needs several commits in a row, and its callers wait for all of them. A leader
 * whose disk hangs cannot transfer anything; it steps down instead.
 */
public final class SlowDisk {
    /** Long enough for several slow fsyncs, and for the other nodes to time their own. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final RaftNode raft;
    private final TransferCandidates transferCandidates;
    private final Handover handover;
    private long moveNotBefore = System.nanoTime() + PATIENCE_NANOS;

    public SlowDisk(RaftNode raft, TransferCandidates transferCandidates) {
        this.raft = raft;
        this.transferCandidates = transferCandidates;
        this.handover = new Handover(raft, transferCandidates, "the disk of this node is slow");
    }

    /** Call it several times a second. Blocks while it asks other nodes and hands groups over. */
    public void tick() {
        if (!raft.diskSlow() || raft.diskOverdue()) {
            moveNotBefore = System.nanoTime() + PATIENCE_NANOS;
        } else if (System.nanoTime() - moveNotBefore >= 0
                && raft.replicas().stream().anyMatch(GroupReplica::leading)) {
            TransferCandidates.Survey survey = transferCandidates.survey();
            handover.run(
                    replica ->
                            replica.members().stream()
                                    .filter(node -> survey.canLeadFaster(node, replica))
                                    .sorted(LeaderLayout.zoneFirst(raft.replicas().get(0).state()))
                                    .toList());
            moveNotBefore = System.nanoTime() + RETRY_NANOS;
        }
    }
}
