package io.nextval.server.consensus.election;

import io.nextval.server.consensus.internals.RatisInternals;

import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;

import java.io.IOException;

/**
 * Answers vote requests. Thread-safe; blocks. The caller makes a vote durable before it replies.
 *
 * <p><b>Real votes</b> are decided here and not by Ratis, whose method cannot run inside {@link
 * Candidacies}. The rule is Raft's: one vote per term, for a candidate whose log is at least as up
 * to date. Roles do not matter, because only a leader can tell a node that they have changed. So a
 * learner votes, and a voter that has missed a promotion votes for the promoted node. A candidate
 * counts only the voters of its own configuration.
 *
 * <p><b>Pre-votes</b> are not binding. Ratis answers those between voters.
 */
public final class Votes {
    /** How a request describes an empty log. */
    private static final TermIndex EMPTY_LOG = TermIndex.valueOf(0, 0);

    private final Candidacies candidacies;
    private final SplitVoteGuard splitVoteGuard = new SplitVoteGuard();

    public Votes(Candidacies candidacies) {
        this.candidacies = candidacies;
    }

    /**
     * Decides a vote or a pre-vote.
     *
     * @param leaderSilent see {@link LeaderSilenceDetector#isDue}
     */
    public RequestVoteReplyProto answer(
            RaftServer.Division member, RequestVoteRequestProto request, boolean leaderSilent)
            throws IOException {
        requireOpen(member);
        if (request.getPreVote()) {
            RequestVoteReplyProto reply = preVote(member, request, leaderSilent);
            return leaderSilent ? LeaderSilenceDetector.grant(member, request, reply) : reply;
        }
        DivisionInfo info = member.getInfo();
        boolean rival = info.isCandidate() && request.getCandidateTerm() == info.getCurrentTerm();
        if (rival || !considers(member, request)) {
            return reply(member, request, false);
        }
        return candidacies.withoutElection(
                member,
                request.getCandidateTerm(),
                () -> reply(member, request, vote(member, request)));
    }

    /** Runs while holding the replica's monitor. */
    private static boolean vote(RaftServer.Division member, RequestVoteRequestProto request)
            throws IOException {
        requireOpen(member);
        DivisionInfo info = member.getInfo();
        RaftPeerId candidate = candidate(request);
        long term = request.getCandidateTerm();
        boolean laterTerm = term > info.getCurrentTerm();
        if (!considers(member, request) || (!laterTerm && !isOpenTo(member, candidate))) {
            return false;
        }
        boolean granted = compareLogs(member, request) >= 0;
        RatisInternals.becomeFollower(member, term, isRunning(member), "candidate " + candidate);
        if (granted) {
            RatisInternals.grantVote(member, candidate);
        }
        if (granted || laterTerm) {
            RatisInternals.persistTermAndVote(member);
        }
        return granted;
    }

    /**
     * Whether the current term has no leader yet, and this replica has not voted for another node.
     */
    private static boolean isOpenTo(RaftServer.Division member, RaftPeerId candidate) {
        RaftPeerId votedFor = RatisInternals.votedFor(member);
        return member.getInfo().getLeaderId() == null
                && (votedFor == null || votedFor.equals(candidate));
    }

    /**
     * False for an outdated term, and for a candidate that has missed its own demotion or removal,
     * which must not depose the leader.
     */
    private static boolean considers(RaftServer.Division member, RequestVoteRequestProto request) {
        return request.getCandidateTerm() >= member.getInfo().getCurrentTerm()
                && (isKnownVoter(member, request) || compareLogs(member, request) > 0);
    }

    private RequestVoteReplyProto preVote(
            RaftServer.Division member, RequestVoteRequestProto request, boolean leaderSilent)
            throws IOException {
        DivisionInfo info = member.getInfo();
        if (isRunning(member) && !info.isListener() && isKnownVoter(member, request)) {
            return splitVoteGuard.answer(
                    member, request, member.getRaftServer().requestVote(request));
        }
        boolean leaderless = !info.isLeader() && (leaderSilent || info.getLeaderId() == null);
        return reply(
                member,
                request,
                leaderless && considers(member, request) && compareLogs(member, request) >= 0);
    }

    /** A replica that is not in its own configuration stays "starting" until it hears a leader. */
    private static void requireOpen(RaftServer.Division member) throws ServerNotReadyException {
        DivisionInfo info = member.getInfo();
        boolean waiting =
                info.getLifeCycleState() == LifeCycle.State.STARTING
                        && (info.isFollower() || info.isListener());
        if (!waiting && !isRunning(member)) {
            throw new ServerNotReadyException(member.getMemberId() + " is starting or closing");
        }
    }

    private static boolean isRunning(RaftServer.Division member) {
        return member.getInfo().getLifeCycleState() == LifeCycle.State.RUNNING;
    }

    private static boolean isKnownVoter(
            RaftServer.Division member, RequestVoteRequestProto request) {
        return member.getRaftConf().getPeer(candidate(request)) != null;
    }

    /** Positive if the candidate's log is more up to date than this replica's. */
    private static int compareLogs(RaftServer.Division member, RequestVoteRequestProto request) {
        TermIndex own = RatisInternals.lastEntry(member);
        return TermIndex.valueOf(request.getCandidateLastEntry())
                .compareTo(own == null ? EMPTY_LOG : own);
    }

    private static RaftPeerId candidate(RequestVoteRequestProto request) {
        return RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
    }

    private static RequestVoteReplyProto reply(
            RaftServer.Division member, RequestVoteRequestProto request, boolean granted) {
        RaftRpcRequestProto from = request.getServerRequest();
        TermIndex last = RatisInternals.lastEntry(member);
        return RequestVoteReplyProto.newBuilder()
                .setServerReply(
                        RaftRpcReplyProto.newBuilder()
                                .setRequestorId(from.getRequestorId())
                                .setReplyId(member.getId().toByteString())
                                .setRaftGroupId(from.getRaftGroupId())
                                .setCallId(from.getCallId())
                                .setSuccess(granted))
                .setTerm(member.getInfo().getCurrentTerm())
                .setLastEntry((last == null ? TermIndex.INITIAL_VALUE : last).toProto())
                .build();
    }
}
