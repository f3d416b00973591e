package io.nextval.server.consensus.election;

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
 * Keeps members that stand for election at the same moment from splitting the votes, as they do
 * when all nodes of a cluster are started at once: nobody wins then, and Ratis tries again after
 * two or three seconds. Any thread.
 *
 * <p>Before an election a candidate asks the others whether they would vote for it. Here a member
 * says so to one candidate at a time, itself included: to the one that comes first in the group's
 * order, unless the other has the newer log. Such an answer binds nobody, and only these questions
 * are touched, never a vote.
 */
public final class SplitVoteGuard {
    /** Longer than an election takes; a candidate that came to nothing is forgotten then. */
    private static final long MEMORY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Map<RaftGroupId, Agreed> agreed = new HashMap<>();

    /** A member that stands, and the end of its log. */
    record Candidate(String name, TermIndex last) {}

    private record Agreed(Candidate to, long nanos) {}

    /** The answer to a question that Ratis has answered; that to a vote stays as it is. */
    public RequestVoteReplyProto answer(
            RaftServer.Division member,
            RequestVoteRequestProto question,
            RequestVoteReplyProto answer) {
        if (!question.getPreVote()
                || !answer.getServerReply().getSuccess()
                || member.getInfo().getLeaderId() != null) {
            return answer;
        }
        TermIndex last = member.getRaftLog().getLastEntryTermIndex();
        Candidate self =
                member.getInfo().isCandidate() && last != null
                        ? new Candidate(member.getId().toString(), last)
                        : null;
        Candidate asking =
                new Candidate(
                        question.getServerRequest().getRequestorId().toStringUtf8(),
                        TermIndex.valueOf(question.getCandidateLastEntry()));
        return agrees(member.getMemberId().getGroupId(), self, asking)
                ? answer
                : answer.toBuilder()
                        .setServerReply(answer.getServerReply().toBuilder().setSuccess(false))
                        .build();
    }

    /**
     * Whether this member says yes.
     *
     * @param self this member, if it stands too
     */
    synchronized boolean agrees(RaftGroupId group, @Nullable Candidate self, Candidate asking) {
        long now = System.nanoTime();
        Agreed before = agreed.get(group);
        if ((self != null && precedes(group, self, asking))
                || (before != null
                        && now - before.nanos < MEMORY_NANOS
                        && precedes(group, before.to, asking))) {
            return false;
        }
        agreed.put(group, new Agreed(asking, now));
        return true;
    }

    static boolean precedes(RaftGroupId group, Candidate one, Candidate other) {
        int newer = one.last.compareTo(other.last);
        return newer > 0 || (newer == 0 && order(group, one) < order(group, other));
    }

    /** Another one for each group, so that not all of them get the same leader. */
    private static int order(RaftGroupId group, Candidate candidate) {
        return group.hashCode() ^ (candidate.name.hashCode() * 0x9E37_79B9);
    }
}
