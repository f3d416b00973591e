package io.nextval.server.cluster.leadership;

import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftNode;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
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
    private static final Logger LOG = LoggerFactory.getLogger(PartialPartition.class);

    /** A node may hear of a new leader a moment later than the others do. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * After the move this node may hear all leaders, and the balancer would undo it. A failed
     * transfer stops its group for seconds, so its target is left alone for as long.
     */
    private static final long HOLD_OFF_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final RaftNode raft;
    private final TransferCandidates transferCandidates;
    private final Map<String, Long> failedNanos = new ConcurrentHashMap<>();
    private long moveNotBefore = System.nanoTime() + PATIENCE_NANOS;
    private boolean announced;

    public PartialPartition(RaftNode raft, TransferCandidates transferCandidates) {
        this.raft = raft;
        this.transferCandidates = transferCandidates;
    }

    /** Call it several times a second. Blocks while it asks other nodes and hands groups over. */
    public void tick() {
        if (transferCandidates.hearsAllLeaders()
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
            if (!transferCandidates.hearsAllLeaders()) {
                failedNanos
                        .values()
                        .removeIf(failed -> System.nanoTime() - failed > HOLD_OFF_NANOS);
                moveAll(connected);
            }
            moveNotBefore = System.nanoTime() + PATIENCE_NANOS;
        }
    }

    /**
     * All at once: if this node cannot hear its successor, each transfer takes its full timeout.
     */
    private void moveAll(List<String> connected) {
        List<Thread> moves = new ArrayList<>();
        for (GroupReplica replica : raft.replicas()) {
            if (replica.leading() && !connected.isEmpty()) {
                Thread move =
                        new Thread(
                                () -> move(replica, connected),
                                "leadership-transfer-" + replica.group());
                move.setDaemon(true);
                move.start();
                moves.add(move);
            }
        }
        try {
            for (Thread move : moves) {
                move.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the node is closing
        }
    }

    private void move(GroupReplica replica, List<String> connected) {
        for (String node : connected) {
            if (replica.leading()
                    && replica.members().contains(node)
                    && !failedNanos.containsKey(node)
                    && raft.caughtUp(replica, node)) {
                LOG.info(
                        "group {}: this node cannot reach the leader of every group; transferring"
                                + " leadership to {}",
                        replica.group(),
                        node);
                transferCandidates.declineUntil(System.nanoTime() + HOLD_OFF_NANOS);
                if (raft.transfer(replica, node) || !replica.leading()) {
                    return;
                }
                failedNanos.put(node, System.nanoTime());
            }
        }
    }
}
