package io.nextval.server.consensus.election;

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
 * Answers the vote requests that Ratis 3.3.0 refuses because of a node's role. Raft's rule is that
 * every server answers by its term and log alone: only a leader can tell a node of a change of
 * roles, so a group that needs such a vote would never elect one. Stateless; blocks.
 *
 * <ul>
 *   <li>A learner votes. A candidate asks only the voters of its own configuration, so the learner
 *       is being promoted or demoted.
 *   <li>A voter that has missed a promotion votes for the promoted node, whose log is longer.
 * </ul>
 */
public final class RoleChangeVotes {
    private RoleChangeVotes() {}

    /**
     * Returns null if the request is one for Ratis to answer.
     *
     * @param leaderSilent see {@link LeaderSilenceDetector#isDue}
     */
    public static @Nullable RequestVoteReplyProto answer(
            RaftServer.Division member, RequestVoteRequestProto request, boolean leaderSilent)
            throws IOException {
        synchronized (member) {
            DivisionInfo info = member.getInfo();
            RaftRpcRequestProto from = request.getServerRequest();
            RaftPeerId candidate = RaftPeerId.valueOf(from.getRequestorId());
            boolean learner = isLearner(member);
            if (!learner && !knowsNoSuchVoter(member, candidate)) {
                return null;
            }
            TermIndex last = RatisInternals.lastEntry(member);
            int ahead =
                    last == null
                            ? 1
                            : TermIndex.valueOf(request.getCandidateLastEntry()).compareTo(last);
            if (!learner && ahead <= 0) {
                return null; // it is the candidate that has missed a change
            }
            boolean eligible = request.getCandidateTerm() >= info.getCurrentTerm() && ahead >= 0;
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

    /** A node that starts while its role changes is a follower that waits for a leader. */
    private static boolean isLearner(RaftServer.Division member) {
        DivisionInfo info = member.getInfo();
        LifeCycle.State life = info.getLifeCycleState();
        return life == LifeCycle.State.RUNNING
                ? info.isListener()
                : life == LifeCycle.State.STARTING
                        && info.isFollower()
                        && !member.getRaftConf().getPreviousPeers().isEmpty();
    }

    private static boolean knowsNoSuchVoter(RaftServer.Division member, RaftPeerId candidate) {
        return member.getInfo().getLifeCycleState() == LifeCycle.State.RUNNING
                && !member.getInfo().isLeader()
                && member.getRaftConf().getCurrentPeers().stream()
                        .noneMatch(voter -> voter.getId().equals(candidate));
    }
}
