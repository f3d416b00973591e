package io.nextval.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;

/** Which threads may wait for ids, in virtual time. */
@Timeout(30)
final class WaitLimitTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long TICK = SECOND / 10;

    private record Waiter(int number, Object sequence, long blockedNanos, int threads)
            implements WaitLimit.Waiter {
        /** A sequence is named after its group, as in "lost 7". */
        @Override
        public Object group() {
            return "group " + sequence.toString().replaceAll(" .*", "");
        }
    }

    private final WaitLimit<Waiter> limit = new WaitLimit<>();
    private final List<Waiter> waiting = new ArrayList<>();
    private int arrivals;
    private long now;

    @Test
    void allWaitForTwentySecondsAndThenTheOldestThree() {
        List<Waiter> all = arrive("orders", 10);
        pass(199);
        assertThat(waiting).isEqualTo(all);
        pass(1);
        assertThat(waiting).isEqualTo(all.subList(0, 3));
        assertThat(arrive("orders", 1)).isEmpty();
    }

    @Test
    void failedRefillsCountAsSilence() {
        now = 100 * SECOND;
        limit.silentSince(new Waiter(-1, "orders", now, 1), 85 * SECOND, now);
        arrive("orders", 10);
        pass(49);
        assertThat(waiting).hasSize(10);
        pass(1);
        assertThat(waiting).hasSize(3);
    }

    @Test
    void anAnswerEndsTheSilence() {
        arrive("orders", 10);
        pass(190);
        assertThat(answer("orders")).isFalse();
        pass(190);
        assertThat(waiting).hasSize(10);
    }

    /** Otherwise each of a thousand sequences would hold connections for twenty seconds. */
    @Test
    void aFurtherSequenceOfALostGroupGetsOnlyATrial() {
        arrive("lost 1", 3);
        pass(200);
        answer("healthy");
        arrive("lost 2", 5);
        pass(10);
        assertThat(waiting).hasSize(3);
    }

    /** Otherwise the threads that have queued at the pool would block it for as long again. */
    @Test
    void aFurtherGroupGetsOnlyATrialWhileNoneAnswers() {
        arrive("orders", 3);
        pass(200);
        assertThat(arrive("visits", 5)).hasSize(1);
        pass(10);
        assertThat(waiting).hasSize(3);
    }

    /** A slot that is on its way to a lost group causes this. */
    @Test
    void aSequenceCanBeDownWhileItsGroupAnswers() {
        arrive("orders 1", 10);
        for (int i = 0; i < 20; i++) {
            answer("orders 2");
            pass(10);
        }
        assertThat(waiting).hasSize(3);
    }

    @Test
    void oneAnswerOfAGroupThatWasDownFreesAllItsSequences() {
        arrive("lost", 3);
        arrive("orders 1", 1);
        pass(210);
        assertThat(answer("orders 2")).isTrue();
        pass(1);
        assertThat(arrive("orders 1", 10)).hasSize(10);
    }

    @Test
    void aGroupThatIsBackGetsItsTurnBesideBusyLostOnes() {
        arrive("lost", 3);
        pass(200);
        int trials = 0;
        for (int tick = 0; tick < 300; tick++) {
            for (int group = 0; group < 8; group++) {
                arrive("lost" + group, 1);
            }
            trials += arrive("last", 1).size();
            pass(1);
        }
        assertThat(trials).isGreaterThanOrEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void manySequencesShareTwoTrials(boolean othersAnswer) {
        for (int tick = 0; tick < 600; tick++) {
            for (int sequence = 0; sequence < 30; sequence++) {
                arrive("lost" + sequence % 4 + " " + sequence, 1);
            }
            if (othersAnswer) {
                answer("healthy");
            }
            pass(1);
            if (tick > 200) {
                assertThat(waiting).hasSizeBetween(3, 5);
            }
        }
        assertThat(arrive("healthy", 1)).hasSize(1);
    }

    @Test
    void aLostGroupDoesNotLimitTheSequencesOfOthers() {
        arrive("lost", 10);
        pass(200);
        answer("healthy");
        arrive("healthy", 10);
        pass(150);
        assertThat(waiting).hasSize(13);
    }

    @Test
    void aBurstGetsItsTrialAfterAPauseBecauseTheClusterMayBeBack() {
        arrive("orders", 3);
        pass(300);
        leaveUnanswered();
        pass(110);
        assertThat(arrive("orders", 10)).hasSize(10);
        pass(10);
        assertThat(waiting).hasSize(3);
    }

    @Test
    void aSilenceIsForgottenWhenNoThreadHasWaitedForAsLong() {
        arrive("orders", 3);
        pass(300);
        leaveUnanswered();
        pass(201);
        assertThat(limit.isIdle(now)).isTrue();
        arrive("orders", 10);
        pass(199);
        assertThat(waiting).hasSize(10);
    }

    @Test
    void theThreadsAtALockCountWithItsHolder() {
        assertThat(add("orders", 10)).isTrue();
        pass(199);
        assertThat(limit.admitsAnother("orders", now)).isTrue();
        pass(1);
        assertThat(waiting).isEmpty();

        assertThat(add("orders", 4)).isFalse();
        assertThat(add("orders", 3)).isTrue();
        assertThat(limit.admitsAnother("orders", now)).isFalse();
    }

    /** Returns the threads that are not refused at once. */
    private List<Waiter> arrive(String sequence, int count) {
        int before = waiting.size();
        for (int i = 0; i < count; i++) {
            add(sequence, 1);
        }
        return List.copyOf(waiting.subList(before, waiting.size()));
    }

    private boolean add(String sequence, int threads) {
        Waiter waiter = new Waiter(arrivals++, sequence, now, threads);
        if (limit.add(waiter, now)) {
            return waiting.add(waiter);
        }
        limit.remove(waiter);
        return false;
    }

    private boolean answer(String sequence) {
        return limit.answered(new Waiter(-1, sequence, now, 1), now);
    }

    private void leaveUnanswered() {
        waiting.forEach(limit::remove);
        waiting.clear();
    }

    private void pass(int ticks) {
        for (int i = 0; i < ticks; i++) {
            now += TICK;
            List<Waiter> surplus = limit.surplus(now);
            surplus.forEach(limit::remove);
            waiting.removeAll(surplus);
        }
    }
}
