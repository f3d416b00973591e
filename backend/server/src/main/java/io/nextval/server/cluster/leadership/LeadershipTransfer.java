package io.nextval.server.cluster.leadership;

import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftNode;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Transfers the leaderships of a node that is shutting down, so that clients need not wait for an
 * election. Called by the thread that closes the node; blocks for a few seconds at most. A group
 * that is not transferred in that time holds an election.
 */
public final class LeadershipTransfer {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfer.class);

    /** No transfer starts after this time. A transfer to an unresponsive node takes 3 s more. */
    private static final long START_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private LeadershipTransfer() {}

    /** Transfers one group at a time, so that the other groups keep serving. */
    public static void transferAll(RaftNode raft, String id) {
        long deadline = System.nanoTime() + START_NANOS_MAX;
        Comparator<String> zoneFirst = LeaderLayout.zoneFirst(raft.replicas().get(0).state());
        for (GroupReplica replica : raft.replicas()) {
            for (String target : targets(replica, id).stream().sorted(zoneFirst).toList()) {
                if (!replica.leading() || System.nanoTime() - deadline > 0) {
                    break;
                }
                if (raft.caughtUp(replica, target) && raft.transfer(replica, target)) {
                    LOG.info("group {}: transferred leadership to {}", replica.group(), target);
                    break;
                }
            }
        }
    }

    /**
     * The other voters, rotated so that groups with the same preferred leader start at different
     * ones.
     */
    private static List<String> targets(GroupReplica replica, String id) {
        List<String> targets = new ArrayList<>(replica.members());
        int rotation = replica.group() / Math.max(1, targets.size());
        targets.remove(id);
        Collections.rotate(targets, rotation);
        return targets;
    }
}
