package io.nextval.server.cluster.leadership;

import io.nextval.server.cluster.membership.GroupLayout;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.PeerIds;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.KnownNode;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Transfers the leadership of each group to its preferred leader according to {@link GroupLayout}.
 * Called by the maintenance thread; blocks during a transfer.
 */
public final class LeaderBalancer {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderBalancer.class);

    /** A new leader keeps its group for this long, unless it is leaving the cluster. */
    private static final long TENURE_NANOS_MIN = TimeUnit.SECONDS.toNanos(3);

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final RaftNode raft;
    private final String id;
    private final TransferCandidates transferCandidates;
    private long transferNotBefore = System.nanoTime();

    public LeaderBalancer(RaftNode raft, String id, TransferCandidates transferCandidates) {
        this.raft = raft;
        this.id = id;
        this.transferCandidates = transferCandidates;
    }

    /** Transfers at most one of the groups that this node leads. */
    public void tick() {
        long now = System.nanoTime();
        if (now - transferNotBefore < 0) {
            return;
        }
        GroupState catalog = raft.replicas().get(0).state();
        List<KnownNode> nodes = catalog.knownNodes();
        boolean leaving = nodes.stream().anyMatch(n -> n.leaving() && n.record().id().equals(id));
        for (GroupReplica replica : raft.replicas()) {
            if (!replica.leading()
                    || (!leaving && now - replica.leadingSinceNanos() < TENURE_NANOS_MIN)) {
                continue;
            }
            String target = preferredLeader(replica, nodes, catalog.replicas());
            if (!target.equals(id)
                    && raft.caughtUp(replica, target)
                    && transferCandidates.canLead(target, replica)) {
                LOG.info("group {}: transferring leadership to {}", replica.group(), target);
                if (!raft.transfer(replica, target)) {
                    transferNotBefore = now + RETRY_NANOS;
                }
                return;
            }
        }
    }

    private String preferredLeader(GroupReplica replica, List<KnownNode> nodes, int replicas) {
        String self =
                nodes.stream()
                        .filter(node -> node.record().id().equals(id))
                        .map(PeerIds::of)
                        .findFirst()
                        .orElse(id);
        return PeerIds.node(
                GroupLayout.leader(
                        replica.peers(),
                        self,
                        GroupLayout.members(
                                replica.group(), raft.replicas().size() - 1, nodes, replicas),
                        nodes.stream().filter(n -> !n.leaving()).map(PeerIds::of).toList()));
    }
}
