package io.nextval.server.consensus.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.consensus.election.SplitVoteGuard.Candidate;

import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;

/** The remaining voters decide which of them campaigns after their leader has exited. */
@Timeout(30)
class LogEndsTest {
    private static final TermIndex OLDER = TermIndex.valueOf(3, 999);
    private static final TermIndex LAST = TermIndex.valueOf(3, 1_000);

    private final RaftGroupId group = RaftGroupId.randomId();

    private LogEnds ends(Candidate self, List<String> others) {
        LogEnds ends = new LogEnds(group, self);
        others.forEach(ends::expect);
        return ends;
    }

    @Test
    void theNewestLogIsFirstWhateverTheNames() {
        for (String other : List.of("n2", "n9", "a")) {
            LogEnds newer = ends(new Candidate("n1", LAST), List.of(other, "leader"));
            newer.gone("leader");
            newer.told(other, OLDER);
            LogEnds older = ends(new Candidate(other, OLDER), List.of("n1", "leader"));
            older.gone("leader");
            older.told("n1", LAST);

            assertThat(newer.first()).isTrue();
            assertThat(older.first()).isFalse();
            assertThat(older.firstByAnswers()).isFalse();
        }
    }

    @Test
    void exactlyOneOfSeveralWithTheSameLogIsFirst() {
        List<String> voters = List.of("n1", "n2", "n3", "n4");
        long first =
                voters.stream()
                        .filter(
                                self -> {
                                    LogEnds ends = ends(new Candidate(self, LAST), List.of());
                                    ends.gone("n5");
                                    voters.stream()
                                            .filter(other -> !other.equals(self))
                                            .forEach(other -> ends.told(other, LAST));
                                    return ends.first();
                                })
                        .count();
        assertThat(first).isEqualTo(1);
    }

    /** The sender of a reply may not yet have read everything that the leader sent. */
    @Test
    void aReplyDoesNotReplaceTheVotersAnnouncement() {
        LogEnds ends = ends(new Candidate("n1", LAST), List.of("n2", "n3"));
        ends.gone("n3");
        ends.answered("n2", OLDER);
        assertThat(ends.first()).isFalse();
        assertThat(ends.firstByAnswers()).isTrue();

        ends.told("n2", TermIndex.valueOf(3, 1_001));
        ends.answered("n2", OLDER);
        assertThat(ends.first()).isFalse();
        assertThat(ends.firstByAnswers()).isFalse();
    }

    @Test
    void noVoterIsFirstWithoutAQuorum() {
        LogEnds ends = ends(new Candidate("n1", LAST), List.of("n2", "n3"));
        ends.gone("n2");
        ends.gone("n3");

        assertThat(ends.first()).isFalse();
        assertThat(ends.firstByAnswers()).isFalse();
    }
}
