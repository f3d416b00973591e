package io.nextval.server.consensus.election;

import io.nextval.server.consensus.internals.RatisInternals;

import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Starts an election on this node before Ratis' own timeout would. Used by the leader failure
 * detectors of this package; stateless. A needless election cannot affect safety, because no
 * election loses a committed entry.
 */
final class Campaign {
    private static final Logger LOG = LoggerFactory.getLogger(Campaign.class);

    private Campaign() {}

    static boolean follows(RaftServer.Division member, RaftPeerId leader) {
        return member.getInfo().isFollower() && leader.equals(member.getInfo().getLeaderId());
    }

    /** Whether this node is a running follower and a voter, and fit to lead. */
    static boolean mayStart(RaftServer.Division member) {
        return member.getInfo().isFollower()
                && !Divergence.of(member)
                && member.getInfo().getLifeCycleState() == LifeCycle.State.RUNNING
                && member.getRaftConf().getCurrentPeers().stream()
                        .anyMatch(voter -> voter.getId().equals(member.getId()));
    }

    /** Builds a pre-vote request. The reply does not bind the voter. */
    static RequestVoteRequestProto preVote(
            RaftServer.Division member, RaftPeer voter, @Nullable TermIndex last) {
        RequestVoteRequestProto.Builder preVote =
                RequestVoteRequestProto.newBuilder()
                        .setServerRequest(
                                header(
                                        member.getMemberId().getGroupId(),
                                        member.getId(),
                                        voter.getId()))
                        .setCandidateTerm(member.getInfo().getCurrentTerm())
                        .setPreVote(true);
        if (last != null) {
            preVote.setCandidateLastEntry(last.toProto());
        }
        return preVote.build();
    }

    /**
     * Starts an election, unless this node's term or role has changed meanwhile. Ratis' request for
     * a leadership transfer cannot do this: it needs a log that ends in the current term.
     *
     * @param term this node's term when it decided to campaign
     * @param latestTerm the highest term that a voter is known to have
     * @param reason for the log
     * @param blocking runs calls that wait for the disk
     */
    static void start(
            RaftServer.Division member,
            long term,
            long latestTerm,
            String reason,
            Executor blocking) {
        try {
            blocking.execute(() -> start(member, term, latestTerm, reason));
        } catch (RejectedExecutionException e) {
            LOG.debug("too busy to start an election", e);
        }
    }

    private static void start(
            RaftServer.Division member, long term, long latestTerm, String reason) {
        RaftGroupId group = member.getMemberId().getGroupId();
        try {
            synchronized (member) {
                if (mayStart(member) && member.getInfo().getCurrentTerm() == term) {
                    LOG.info("{}: {}; starting an election", group, reason);
                    RatisInternals.becomeCandidate(member, latestTerm);
                }
            }
        } catch (IllegalStateException e) {
            LOG.debug("{}: cannot start an election although {}", group, reason, e);
        }
    }

    /** Builds the request with which a leader transfers leadership to a follower. */
    static StartLeaderElectionRequestProto request(
            RaftGroupId group, RaftPeerId leader, RaftPeerId follower, TermIndex last) {
        return StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(header(group, leader, follower))
                .setLeaderLastEntry(last.toProto())
                .build();
    }

    private static RaftRpcRequestProto.Builder header(
            RaftGroupId group, RaftPeerId from, RaftPeerId to) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(from.toByteString())
                .setReplyId(to.toByteString())
                .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString()));
    }
}
