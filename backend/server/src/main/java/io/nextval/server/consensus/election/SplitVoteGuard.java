package io.nextval.server.consensus.election;

import io.nextval.server.consensus.transport.RaftTiming;

import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Keeps simultaneous candidates from splitting the vote, as they do when all nodes start at once.
 * After a split vote, Ratis retries only after two or three seconds. Called for each vote request;
 * thread-safe.
 *
 * <p>A voter grants its pre-vote to one candidate at a time, counting itself: the one with the
 * newest log or, among equals, the first in the group's order. Only pre-votes are changed, which
 * are not binding; real votes never are.
 */
final class SplitVoteGuard {
    /** How long a grant is remembered; longer than an election takes. */
    private static final long MEMORY_NANOS = TimeUnit.MILLISECONDS.toNanos(RaftTiming.millis(500));

    private final Map<RaftGroupId, Grant> grants = new HashMap<>();

    /** A candidate and the last entry of its log. */
    record Candidate(String name, TermIndex last) {}

    private record Grant(Candidate to, long nanos) {}

    /**
     * Returns Ratis' reply, turned into a refusal if it grants a pre-vote to a lesser candidate.
     */
    RequestVoteReplyProto answer(
            RaftServer.Division member,
            RequestVoteRequestProto request,
            RequestVoteReplyProto answer) {
        if (!request.getPreVote()
                || !answer.getServerReply().getSuccess()
                || member.getInfo().getLeaderId() != null) {
            return answer;
        }
        TermIndex last = member.getRaftLog().getLastEntryTermIndex();
        Candidate self =
                member.getInfo().isCandidate() && last != null
                        ? new Candidate(member.getId().toString(), last)
                        : null;
        Candidate requester =
                new Candidate(
                        request.getServerRequest().getRequestorId().toStringUtf8(),
                        TermIndex.valueOf(request.getCandidateLastEntry()));
        return agrees(member.getMemberId().getGroupId(), self, requester)
                ? answer
                : answer.toBuilder()
                        .setServerReply(answer.getServerReply().toBuilder().setSuccess(false))
                        .build();
    }

    /**
     * Whether this voter grants the pre-vote.
     *
     * @param self this voter, if it is a candidate too
     */
    synchronized boolean agrees(RaftGroupId group, @Nullable Candidate self, Candidate requester) {
        long now = System.nanoTime();
        Grant before = grants.get(group);
        if ((self != null && precedes(group, self, requester))
                || (before != null
                        && now - before.nanos < MEMORY_NANOS
                        && precedes(group, before.to, requester))) {
            return false;
        }
        grants.put(group, new Grant(requester, now));
        return true;
    }

    static boolean precedes(RaftGroupId group, Candidate one, Candidate other) {
        int newer = one.last.compareTo(other.last);
        return newer > 0 || (newer == 0 && order(group, one) < order(group, other));
    }

    /** The order differs per group, so that the groups do not all elect the same node. */
    private static int order(RaftGroupId group, Candidate candidate) {
        return group.hashCode() ^ (candidate.name.hashCode() * 0x9E37_79B9);
    }
}
