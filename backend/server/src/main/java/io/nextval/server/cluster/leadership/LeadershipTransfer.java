package io.nextval.server.cluster.leadership;

import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftNode;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Gives the leads of a node that is about to stop to others, so that no caller waits for an
 * election by those that remain. Blocks for a few seconds at most; what nobody takes in time, or
 * can take, is left to them.
 */
public final class LeadershipTransfer {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfer.class);

    /** No lead is offered later; one that is offered to a node that stands still takes 3 s more. */
    private static final long OFFER_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private LeadershipTransfer() {}

    /** One group after the other: the rest are served meanwhile. */
    public static void of(RaftNode raft, String id) {
        long end = System.nanoTime() + OFFER_NANOS_MAX;
        for (GroupReplica replica : raft.replicas()) {
            for (String heir : heirs(replica, id)) {
                if (!replica.leading() || System.nanoTime() - end > 0) {
                    break;
                }
                if (raft.caughtUp(replica, heir) && raft.transfer(replica, heir)) {
                    LOG.info("group {}: transferred leadership to {}", replica.group(), heir);
                    break;
                }
            }
        }
    }

    /** The other members; two groups that this node led by plan begin with different ones. */
    private static List<String> heirs(GroupReplica replica, String id) {
        List<String> heirs = new ArrayList<>(replica.members());
        int turn = replica.group() / Math.max(1, heirs.size());
        heirs.remove(id);
        Collections.rotate(heirs, turn);
        return heirs;
    }
}
