package io.nextval.server.consensus.election;

import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/** Where the logs of a group's members end, as far as one of them knows. One thread. */
final class LogEnds {
    private final RaftGroupId group;
    private final SplitVoteGuard.Candidate self;
    private final Map<String, End> others = new HashMap<>();

    private enum Source {
        NONE,
        ANSWER,
        TOLD,
        GONE
    }

    private record End(Source source, @Nullable TermIndex last) {}

    LogEnds(RaftGroupId group, SplitVoteGuard.Candidate self) {
        this.group = group;
        this.self = self;
    }

    /** There is another member that votes. */
    void expect(String member) {
        others.put(member, new End(Source.NONE, null));
    }

    /** It has noticed that the leader has ended, so its log does not grow any more. */
    void told(String member, TermIndex last) {
        others.put(member, new End(Source.TOLD, last));
    }

    /** Its log goes at least so far. */
    void answered(String member, TermIndex last) {
        others.compute(
                member,
                (name, end) ->
                        end != null && end.source == Source.TOLD
                                ? end
                                : new End(Source.ANSWER, last));
    }

    /** It cannot be reached. What it told before holds. */
    void gone(String member) {
        others.compute(
                member,
                (name, end) ->
                        end != null && end.source == Source.TOLD
                                ? end
                                : new End(Source.GONE, null));
    }

    /** Whether all that are there have told where their logs end, and this member is first. */
    boolean first() {
        return others.values().stream()
                        .allMatch(e -> e.source == Source.TOLD || e.source == Source.GONE)
                && firstByAnswers();
    }

    /** Whether this member is first of those that are heard of, which are a majority. */
    boolean firstByAnswers() {
        int heard = 1;
        for (Map.Entry<String, End> other : others.entrySet()) {
            TermIndex last = other.getValue().last;
            if (last != null) {
                heard++;
                if (!SplitVoteGuard.precedes(
                        group, self, new SplitVoteGuard.Candidate(other.getKey(), last))) {
                    return false;
                }
            }
        }
        return heard * 2 > others.size() + 1;
    }
}
