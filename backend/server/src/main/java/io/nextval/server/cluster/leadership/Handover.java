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
import java.util.function.Function;

/** Transfers all leaderships of a node that is unfit to lead. Called by the maintenance thread. */
final class Handover {
    private static final Logger LOG = LoggerFactory.getLogger(Handover.class);

    /**
     * Without its groups this node may look fit again, and the balancer would return them. A failed
     * transfer stops its group for seconds, so its target is left alone for as long.
     */
    private static final long HOLD_OFF_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final RaftNode raft;
    private final TransferCandidates transferCandidates;
    private final String reason;
    private final Map<String, Long> failedNanos = new ConcurrentHashMap<>();

    /**
     * @param reason why this node should not lead, for the log
     */
    Handover(RaftNode raft, TransferCandidates transferCandidates, String reason) {
        this.raft = raft;
        this.transferCandidates = transferCandidates;
        this.reason = reason;
    }

    /**
     * Transfers all groups at once, because each transfer may take its full timeout. Blocks.
     *
     * @param successors the nodes to try for a group, best first; called on this thread
     */
    void run(Function<GroupReplica, List<String>> successors) {
        failedNanos.values().removeIf(failed -> System.nanoTime() - failed > HOLD_OFF_NANOS);
        List<Thread> moves = new ArrayList<>();
        for (GroupReplica replica : raft.replicas()) {
            List<String> nodes = replica.leading() ? successors.apply(replica) : List.of();
            if (!nodes.isEmpty()) {
                Thread move =
                        new Thread(
                                () -> move(replica, nodes),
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

    private void move(GroupReplica replica, List<String> successors) {
        for (String node : successors) {
            if (replica.leading()
                    && replica.members().contains(node)
                    && !failedNanos.containsKey(node)
                    && raft.caughtUp(replica, node)) {
                LOG.info(
                        "group {}: {}; transferring leadership to {}",
                        replica.group(),
                        reason,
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
