package io.nextval.server.consensus.replication;

import io.nextval.server.consensus.internals.RatisInternals;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.RejectedExecutionException;

/**
 * Ends the phase in which a leader adds a follower, in two cases where Ratis does not. Called by
 * the follower's appender thread; never blocks.
 *
 * <ul>
 *   <li>A node that joined as a learner stays in that phase until the leader changes, even after
 *       its promotion. Ratis would ignore its higher term, and stop replicating to it when another
 *       node fails to join.
 *   <li>Ratis checks whether to give up only when the node answers or the group is idle, so under
 *       load a silent node would block all membership changes forever.
 * </ul>
 */
final class JoiningFollower {
    private static final Logger LOG = LoggerFactory.getLogger(JoiningFollower.class);

    private final RaftServer.Division leader;
    private final LeaderState state;
    private final FollowerInfo follower;
    private final PeerService service;
    private boolean joined;

    JoiningFollower(
            RaftServer.Division leader,
            LeaderState state,
            FollowerInfo follower,
            PeerService service) {
        this.leader = leader;
        this.state = state;
        this.follower = follower;
        this.service = service;
    }

    void check() {
        if (joined || !state.isFollowerBootstrapping(follower)) {
            return;
        }
        joined =
                leader.getRaftConf()
                                .getPeer(
                                        follower.getId(),
                                        RaftPeerRole.FOLLOWER,
                                        RaftPeerRole.LISTENER)
                        != null;
        if (joined) {
            try {
                // A leader that steps down holds its lock while it waits for the appender thread.
                service.waiting().execute(this::markCaughtUp);
            } catch (RejectedExecutionException e) {
                LOG.debug("this node is stopping", e);
            }
        } else if (follower.getLastRpcResponseTime().elapsedTimeMs() > service.timeoutMillis()) {
            state.onFollowerSuccessAppendEntries(follower); // only schedules Ratis' check
        }
    }

    private void markCaughtUp() {
        synchronized (leader) {
            RatisInternals.markCaughtUp(leader, follower);
        }
    }
}
