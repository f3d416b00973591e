package io.nextval.server.consensus.election;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

import java.io.IOException;

/**
 * Lets a learner vote when it is asked to. Stateless; blocks.
 *
 * <p>A candidate asks only the voters of its own configuration, so the learner is being promoted.
 * Ratis 3.3.0 refuses until the learner has the entry that completes the promotion, which only a
 * leader can send. If the leader is lost meanwhile and the new quorum needs the learner, the group
 * never elects another. Raft's rule is that every server answers by its term and log alone.
 */
public final class LearnerVotes {
    private LearnerVotes() {}

    /**
     * The answer of a learner; null if this node is a voter, for which Ratis answers.
     *
     * @param leaderSilent see {@link LeaderSilenceDetector#isDue}
     */
    public static @Nullable RequestVoteReplyProto answer(
            RaftServer.Division member, RequestVoteRequestProto request, boolean leaderSilent)
            throws IOException {
        synchronized (member) {
            DivisionInfo info = member.getInfo();
            // A learner that starts in the middle of its promotion is a follower that waits for a
            // leader.
            LifeCycle.State life = info.getLifeCycleState();
            if (!(life == LifeCycle.State.RUNNING
                    ? info.isListener()
                    : life == LifeCycle.State.STARTING
                            && info.isFollower()
                            && !member.getRaftConf()
                                    .getPreviousPeers(RaftPeerRole.LISTENER)
                                    .isEmpty())) {
                return null;
            }
            RaftRpcRequestProto from = request.getServerRequest();
            RaftPeerId candidate = RaftPeerId.valueOf(from.getRequestorId());
            TermIndex last = RatisInternals.lastEntry(member);
            boolean eligible =
                    request.getCandidateTerm() >= info.getCurrentTerm()
                            && (last == null
                                    || TermIndex.valueOf(request.getCandidateLastEntry())
                                                    .compareTo(last)
                                            >= 0);
            boolean granted =
                    eligible
                            && (request.getPreVote()
                                    ? leaderSilent || info.getLeaderId() == null
                                    : RatisInternals.vote(
                                            member, request.getCandidateTerm(), candidate));
            return RequestVoteReplyProto.newBuilder()
                    .setServerReply(
                            RaftRpcReplyProto.newBuilder()
                                    .setRequestorId(from.getRequestorId())
                                    .setReplyId(member.getId().toByteString())
                                    .setRaftGroupId(from.getRaftGroupId())
                                    .setCallId(from.getCallId())
                                    .setSuccess(granted))
                    .setTerm(info.getCurrentTerm())
                    .setLastEntry((last == null ? TermIndex.INITIAL_VALUE : last).toProto())
                    .build();
        }
    }
}
