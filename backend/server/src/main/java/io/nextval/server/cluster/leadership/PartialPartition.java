package io.nextval.server.cluster.leadership;

import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftNode;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Moves leaderships off this node when it cannot hear the leader of some group, but another node
 * hears all. Called by the maintenance thread.
 *
 * <p>Raft keeps each group available on its own: in a partial partition, two leaders can each have
 * a quorum and still not reach each other. Whatever needs both then waits for the repair: tasks,
 * reads of the catalog, and changes of the members. Once the leaders are on nodes that hear all
 * leaders, they reach each other again.
 *
 * <p>A group that has no leader at all moves nothing, because then no node hears all.
 */
public final class PartialPartition {
    /** A node may hear of a new leader a moment later than the others do. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final RaftNode raft;
    private final TransferCandidates transferCandidates;
    private final Handover handover;

    private long moveNotBefore = System.nanoTime() + PATIENCE_NANOS;
    private boolean announced;

    public PartialPartition(RaftNode raft, TransferCandidates transferCandidates) {
        this.raft = raft;
        this.transferCandidates = transferCandidates;
        this.handover =
                new Handover(
                        raft,
                        transferCandidates,
                        "this node cannot reach the leader of every group");
    }

    /** Call it several times a second. Blocks while it asks other nodes and hands groups over. */
    public void tick() {
        if (!missesLeader()
                || raft.diskOverdue()
                || raft.replicas().stream().noneMatch(GroupReplica::leading)) {
            moveNotBefore = System.nanoTime() + PATIENCE_NANOS;
            announced = false;
        } else if (!announced) {
            transferCandidates.announceSurvey();
            announced = true;
        } else if (System.nanoTime() - moveNotBefore >= 0) {
            List<String> connected =
                    transferCandidates.connected().stream()
                            .sorted(LeaderLayout.zoneFirst(raft.replicas().get(0).state()))
                            .toList();
            if (missesLeader()) {
                handover.run(replica -> connected);
            }
            moveNotBefore = System.nanoTime() + PATIENCE_NANOS;
        }
    }

    private boolean missesLeader() {
        return raft.replicas().stream().anyMatch(replica -> replica.leader().isEmpty());
    }
}
