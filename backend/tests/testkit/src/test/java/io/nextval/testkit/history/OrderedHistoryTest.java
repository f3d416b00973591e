package io.nextval.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.history.Failures.LeaderChange;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The checker on planted histories of a sequence with {@code CACHE 10 ORDER}. */
@Timeout(60)
class OrderedHistoryTest {
    private static final String IDS = "ids";

    private final List<Operation> operations = new ArrayList<>();
    private final List<Position> positions = new ArrayList<>();
    private final List<LeaderChange> changes = new ArrayList<>();
    private long drained = Long.MAX_VALUE;
    private Optional<Duration> retryAfter = Optional.of(Duration.ofNanos(100));
    private SequenceRule rule = SequenceRule.ordered(IDS, 10);

    @Test
    void detectsADuplicateAndAMisorderDespiteAFailedLeader() {
        draw(0, 1, 1);
        leaderFails(2);
        draw(3, 4, 11);
        draw(5, 6, 2);
        draw(3, 6, 11);

        assertThat(check().counts())
                .containsEntry(Violation.Kind.DUPLICATE, 1L)
                .containsEntry(Violation.Kind.ORDER, 1L);
    }

    @Test
    void detectsOneLostValueWithoutACause() {
        draw(0, 1, 1);
        draw(2, 3, 3);

        assertGaps(1);
        assertThat(check().toString()).contains("2 of ids is missing", "only 0 of 1 lost values");
    }

    @ParameterizedTest
    @CsvSource({"1, 12, 0", "1, 13, 1", "2, 22, 0", "2, 23, 1"})
    void allowsOneBlockForEachFailedLeader(int leaders, long next, int violations) {
        draw(0, 1, 1);
        for (int i = 0; i < leaders; i++) {
            leaderFails(2 + i);
        }
        draw(8, 9, next);

        assertGaps(violations);
        assertThat(check().gaps()).containsExactly(new Gap(IDS, next - 2, 9));
    }

    @Test
    void allowsNoBlockForATransferOrTheLeaderOfOtherSequences() {
        draw(0, 1, 1);
        changes.add(new LeaderChange(2, 2, false, IDS::equals));
        changes.add(new LeaderChange(2, 2, true, "other"::equals));
        draw(3, 4, 3);

        assertGaps(1);
    }

    @Test
    void aFailureExplainsNoGapBeforeOrAfterIt() {
        draw(0, 1, 1);
        draw(2, 3, 3);
        leaderFails(4);
        draw(5, 6, 4);
        draw(7, 8, 6);

        assertGaps(2);
    }

    @Test
    void spendsABlockOnlyOnce() {
        changes.add(new LeaderChange(0, 50, true, IDS::equals));
        retryAfter = Optional.empty();
        draw(0, 1, 1);
        draw(2, 3, 8);
        draw(4, 5, 14);

        assertGaps(1);
    }

    @Test
    void keepsALongLivedCauseForTheLaterGap() {
        draw(0, 1, 1);
        unknown(1, 2, 1);
        leaderFails(3);
        draw(4, 5, 12);
        draw(6, 7, 14);

        assertGaps(0);
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "6, 1"})
    void allowsTheValuesOfAnUnansweredCall(long next, int violations) {
        draw(0, 1, 1);
        unknown(2, 3, 3);
        draw(4, 5, next);

        assertGaps(violations);
    }

    @ParameterizedTest
    @CsvSource({"7, 0", "4, 1"})
    void anUnansweredCallTakesValuesOnlyUntilItHasDrained(long drainedNanos, int violations) {
        unknown(0, 1, 1);
        drained = drainedNanos;
        draw(5, 6, 1);
        draw(8, 9, 3);

        assertGaps(violations);
    }

    @ParameterizedTest
    @CsvSource({"102, 3, 0", "102, 4, 1", "101, 3, 1"})
    void allowsOneLostReplyToACallThatLastedLongEnoughForARetry(
            long end, long value, int violations) {
        draw(0, 1, 1);
        draw(2, end, value);

        assertGaps(violations);
    }

    @ParameterizedTest
    @CsvSource({"3, 0", "4, 1"})
    void allowsOneLostReplyToACallThatMetATransfer(long value, int violations) {
        draw(0, 1, 1);
        changes.add(new LeaderChange(3, 3, false, IDS::equals));
        draw(2, 4, value);

        assertGaps(violations);
    }

    @Test
    void allowsNoLostReplyToAClientThatDoesNotRetry() {
        retryAfter = Optional.empty();
        changes.add(new LeaderChange(3, 3, false, IDS::equals));
        draw(0, 500, 2);

        assertGaps(1);
    }

    @Test
    void allowsNoLostReplyToACallWithAKey() {
        changes.add(new LeaderChange(3, 3, false, IDS::equals));
        add("key", 0, 500, Range.of(2), Outcome.DEFINITE);

        assertGaps(1);
    }

    @Test
    void allowsNoBlockToAStrictSequence() {
        rule = SequenceRule.ascending(IDS);
        draw(0, 1, 1);
        leaderFails(2);
        draw(3, 4, 3);

        assertGaps(1);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 0", "3, 0", "4, 1"})
    void aReadLiesBetweenTheDrawsBeforeAndAfterIt(long lastValue, int violations) {
        draw(0, 1, 1);
        draw(2, 3, 2);
        draw(4, 7, 3);
        positions.add(new Position.Read(IDS, 5, 6, lastValue));
        draw(8, 9, 4);

        assertThat(check().count(Violation.Kind.ORDER)).isEqualTo(violations);
    }

    @Test
    void detectsAReadThatGoesBack() {
        draw(0, 1, 1);
        positions.add(new Position.Read(IDS, 2, 3, 11));
        positions.add(new Position.Read(IDS, 4, 5, 1));

        assertThat(check().toString()).contains("read as 1 after a call had returned 11");
    }

    @Test
    void detectsADrawFromBeforeTheTargetOfAnAdvance() {
        draw(0, 1, 1);
        positions.add(new Position.Advance(IDS, 2, 3, 1, 5));
        draw(4, 5, 2);

        assertThat(check().counts()).containsOnlyKeys(Violation.Kind.ORDER);
    }

    @ParameterizedTest
    @CsvSource({"true, 9, 0", "true, 10, 1", "false, 9, 0", "false, 10, 1"})
    void advancesSkipOnlyTheValuesUpToTheirTargets(boolean strict, long next, int violations) {
        rule = strict ? SequenceRule.ascending(IDS) : rule;
        draw(0, 1, 1);
        positions.add(new Position.Advance(IDS, 2, 3, 1, 5));
        positions.add(new Position.Advance(IDS, 4, 5, 1, 8));
        draw(6, 7, next);

        assertGaps(violations);
    }

    @Test
    void anAdvanceWhoseTargetWasIssuedExplainsNoGap() {
        draw(0, 1, 1);
        positions.add(new Position.Advance(IDS, 2, 9, 1, 3));
        draw(3, 4, 3);

        assertGaps(1);
    }

    private void assertGaps(int violations) {
        Report report = check();
        assertThat(report.violations())
                .as("%s", report)
                .hasSize(violations)
                .allMatch(violation -> violation.kind() == Violation.Kind.GAP);
    }

    private Report check() {
        Failures failures = new Failures(changes, retryAfter, ended -> drained);
        return HistoryChecker.check(
                new History(
                        1, List.of(rule), operations, List.of(), List.of(), positions, failures));
    }

    private void leaderFails(long nanos) {
        changes.add(new LeaderChange(nanos, nanos, true, IDS::equals));
    }

    private void draw(long invoke, long end, long value) {
        add(null, invoke, end, Range.of(value), Outcome.DEFINITE);
    }

    private void unknown(long invoke, long end, long count) {
        add(null, invoke, end, Range.asked(count), Outcome.UNKNOWN);
    }

    private void add(@Nullable String key, long invoke, long end, Range values, Outcome outcome) {
        operations.add(new Operation("a", IDS, 0, key, invoke, end, values, outcome));
    }
}
