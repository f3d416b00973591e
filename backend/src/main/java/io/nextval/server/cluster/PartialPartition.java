package io.nextval.server.cluster;

import io.nextval.server.raft.GroupMember;
import io.nextval.server.raft.RaftNode;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Moves leaderships off this node when it cannot hear the leader of some group, but another node
 * hears all. The thread of {@link Steward} only.
 *
 * <p>Raft keeps each group available on its own: in a partial partition, two leaders can each have
 * a quorum and still not reach each other. Whatever needs both then waits for the repair: tasks,
 * reads of the catalog, and changes of the members. Once the leaders are on nodes that hear all
 * leaders, they reach each other again.
 *
 * <p>A group that has no leader at all moves nothing, because then no node hears all.
 */
final class PartialPartition {
    private static final Logger LOG = LoggerFactory.getLogger(PartialPartition.class);

    /** A node may hear of a new leader a moment later than the others do. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * After the move this node may hear all leaders, and the balancer would undo it. A failed
     * transfer stops its group for seconds, so its target is left alone for as long.
     */
    private static final long HOLD_OFF_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final RaftNode raft;
    private final Successors successors;
    private final Map<String, Long> failedNanos = new ConcurrentHashMap<>();
    private long moveNotBefore = System.nanoTime() + PATIENCE_NANOS;

    PartialPartition(RaftNode raft, Successors successors) {
        this.raft = raft;
        this.successors = successors;
    }

    /** Call it several times a second. Blocks while it asks other nodes and hands groups over. */
    void look() {
        if (successors.hearsAllLeaders()
                || raft.diskOverdue()
                || raft.members().stream().noneMatch(GroupMember::leading)) {
            moveNotBefore = System.nanoTime() + PATIENCE_NANOS;
        } else if (System.nanoTime() - moveNotBefore >= 0) {
            List<String> connected = successors.connected();
            if (!successors.hearsAllLeaders()) {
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
        for (GroupMember member : raft.members()) {
            if (member.leading() && !connected.isEmpty()) {
                Thread move =
                        new Thread(() -> move(member, connected), "hand-over-" + member.group());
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

    private void move(GroupMember member, List<String> connected) {
        for (String node : connected) {
            if (member.leading()
                    && member.members().contains(node)
                    && !failedNanos.containsKey(node)
                    && raft.caughtUp(member, node)) {
                LOG.info(
                        "group {}: this node does not hear the leaders of all groups; handing the lead to {}",
                        member.group(),
                        node);
                successors.declineUntil(System.nanoTime() + HOLD_OFF_NANOS);
                if (raft.transfer(member, node) || !member.leading()) {
                    return;
                }
                failedNanos.put(node, System.nanoTime());
            }
        }
    }
}
