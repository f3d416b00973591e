package io.nextval.server.consensus.raft;

import io.nextval.server.consensus.peers.PeerIds;

import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Transfers the leadership of groups that this node leads. Thread-safe; blocks for seconds. */
final class LeadershipTransfers {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfers.class);
    private static final long TIMEOUT_MILLIS = 3_000;
    private static final long COMMIT_MILLIS = 1_000;

    private final ClientId clientId = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();

    /** See {@link RaftNode#transfer}. */
    boolean transfer(RaftServer server, GroupReplica replica, String target) {
        String peer =
                replica.peers().voters().stream()
                        .filter(id -> PeerIds.node(id).equals(target))
                        .findFirst()
                        .orElse("");
        if (peer.isEmpty()) {
            return false;
        }
        CompletableFuture<?> returned = replica.memoryDraws().suspend();
        try {
            if (!DiskCheck.passes(replica, RaftPeerId.valueOf(peer))) {
                return false;
            }
            if (inTime(returned)) {
                boolean unused = inTime(replica.memoryDraws().drain());
            }
            return handOver(server, replica, target, peer);
        } finally {
            replica.memoryDraws().resume();
        }
    }

    /** Makes the leaders of these groups return their blocks, because this node is stopping. */
    static void returnBlocks(List<GroupReplica> replicas) {
        boolean unused =
                inTime(
                        CompletableFuture.allOf(
                                replicas.stream()
                                        .map(replica -> replica.memoryDraws().stop())
                                        .toArray(CompletableFuture<?>[]::new)));
    }

    /** A leader that cannot commit in time has failed, and availability matters more than a gap. */
    private static boolean inTime(CompletableFuture<?> committed) {
        boolean ended =
                committed
                        .handle((done, failure) -> true)
                        .completeOnTimeout(false, COMMIT_MILLIS, TimeUnit.MILLISECONDS)
                        .join();
        if (!ended) {
            LOG.info(
                    "a leader has not committed within {} ms, so its ordered sequences may get a gap",
                    COMMIT_MILLIS);
        }
        return ended;
    }

    private boolean handOver(RaftServer server, GroupReplica replica, String target, String peer) {
        replica.transferringLeadership(true);
        try {
            RaftClientReply reply =
                    server.transferLeadership(
                            new TransferLeadershipRequest(
                                    clientId,
                                    server.getId(),
                                    replica.groupId(),
                                    callIds.incrementAndGet(),
                                    RaftPeerId.valueOf(peer),
                                    TIMEOUT_MILLIS));
            return reply.isSuccess();
        } catch (IOException e) {
            LOG.info(
                    "group {}: the leadership transfer to {} failed: {}",
                    replica.group(),
                    target,
                    e.toString());
            return false;
        } finally {
            replica.transferringLeadership(false);
        }
    }
}
