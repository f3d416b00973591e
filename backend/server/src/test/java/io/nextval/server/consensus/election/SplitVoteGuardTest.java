package io.nextval.server.consensus.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Seed;

import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Three simultaneous candidates request each other's pre-votes, in any order. */
@Timeout(30)
class SplitVoteGuardTest {
    private static final TermIndex LAST = TermIndex.valueOf(3, 1_000);

    private final Random random = new Random(Seed.next("rivals"));

    /** The candidates that get a quorum of pre-votes, when the requests arrive in random order. */
    private List<SplitVoteGuard.Candidate> agreedTo(
            RaftGroupId group, List<SplitVoteGuard.Candidate> voters) {
        List<SplitVoteGuard> guards = voters.stream().map(voter -> new SplitVoteGuard()).toList();
        List<int[]> questions = new ArrayList<>();
        for (int asking = 0; asking < voters.size(); asking++) {
            for (int asked = 0; asked < voters.size(); asked++) {
                if (asked != asking) {
                    questions.add(new int[] {asking, asked});
                }
            }
        }
        Collections.shuffle(questions, random);
        List<SplitVoteGuard.Candidate> agreed = new ArrayList<>();
        for (int[] question : questions) {
            SplitVoteGuard.Candidate asking = voters.get(question[0]);
            if (guards.get(question[1]).agrees(group, voters.get(question[1]), asking)) {
                agreed.add(asking);
            }
        }
        return agreed.stream().distinct().toList();
    }

    /** So at most two candidates vote for themselves, and the third voter decides. */
    @Test
    void theFirstOfThreeAlwaysWinsThePreVoteAndTheLastNeverDoes() {
        for (int i = 0; i < 500; i++) {
            RaftGroupId group = RaftGroupId.randomId();
            List<SplitVoteGuard.Candidate> voters =
                    List.of(
                            new SplitVoteGuard.Candidate("n1", LAST),
                            new SplitVoteGuard.Candidate("n2", LAST),
                            new SplitVoteGuard.Candidate("n3", LAST));
            List<SplitVoteGuard.Candidate> order =
                    voters.stream()
                            .sorted((a, b) -> SplitVoteGuard.precedes(group, a, b) ? -1 : 1)
                            .toList();
            assertThat(agreedTo(group, voters)).contains(order.get(0)).doesNotContain(order.get(2));
        }
    }

    @Test
    void theNewestLogComesFirst() {
        for (int i = 0; i < 100; i++) {
            SplitVoteGuard.Candidate newest =
                    new SplitVoteGuard.Candidate("n2", TermIndex.valueOf(3, 1_001));
            assertThat(
                            agreedTo(
                                    RaftGroupId.randomId(),
                                    List.of(
                                            new SplitVoteGuard.Candidate("n1", LAST),
                                            newest,
                                            new SplitVoteGuard.Candidate("n3", LAST))))
                    .contains(newest);
        }
    }

    @Test
    void theGroupsHaveDifferentOrders() {
        SplitVoteGuard.Candidate one = new SplitVoteGuard.Candidate("n1", LAST);
        SplitVoteGuard.Candidate other = new SplitVoteGuard.Candidate("n2", LAST);
        long first =
                random.ints(1_000)
                        .filter(i -> SplitVoteGuard.precedes(RaftGroupId.randomId(), one, other))
                        .count();
        assertThat(first).isBetween(350L, 650L);
    }
}
