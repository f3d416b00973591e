package io.nextval.server.consensus.election;

import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/** The last log entry of each voter of a group, as far as this node knows. Not thread-safe. */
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

    /** Registers another voter, whose log position is not known yet. */
    void expect(String member) {
        others.put(member, new End(Source.NONE, null));
    }

    /**
     * Records a voter's announcement. The voter has noticed the leader's exit, so its log no longer
     * grows.
     */
    void told(String member, TermIndex last) {
        others.put(member, new End(Source.TOLD, last));
    }

    /** Records a voter's pre-vote reply, which is only a lower bound: its log may still grow. */
    void answered(String member, TermIndex last) {
        others.compute(
                member,
                (name, end) ->
                        end != null && end.source == Source.TOLD
                                ? end
                                : new End(Source.ANSWER, last));
    }

    /** Records that a voter is unreachable. Its earlier announcement, if any, still counts. */
    void gone(String member) {
        others.compute(
                member,
                (name, end) ->
                        end != null && end.source == Source.TOLD
                                ? end
                                : new End(Source.GONE, null));
    }

    /**
     * Whether every reachable voter has announced its last entry, and {@link #firstByAnswers}
     * holds.
     */
    boolean first() {
        return others.values().stream()
                        .allMatch(e -> e.source == Source.TOLD || e.source == Source.GONE)
                && firstByAnswers();
    }

    /**
     * Whether this node precedes every voter whose last entry it knows, and forms a quorum with
     * them.
     */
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
