package io.nextval.server.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.soak.faults.FaultKind;
import io.nextval.server.soak.testbed.SlotHistory;
import io.nextval.server.soak.wire.Terms;
import io.nextval.server.soak.wire.Terms.Succession;
import io.nextval.server.state.value.Slots;
import io.nextval.testkit.history.Failures.LeaderChange;
import io.nextval.testkit.history.Gap;
import io.nextval.wire.SlotRun;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * In each episode here, the faults begin at second 10 and recover at 20, and the episode ends at
 * 30.
 */
@Timeout(30)
class LeaderFailuresTest {
    @ParameterizedTest
    @EnumSource(
            names = {
                "MOVE_SLOTS",
                "RENAME",
                "LEADER_TRANSFER",
                "JOIN",
                "REMOVE",
                "ROLLING_RESTART"
            })
    void anOrderlyEpisodeMayLoseNoBlockEvenAfterAnElection(FaultKind kind) {
        assertThat(change(1, 15, OptionalLong.empty(), kind).failed()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"9, false", "15, true", "31, true", "33, false"})
    void aLeaderHasFailedOnlyIfItIsSucceededDuringTheEpisode(int second, boolean failed) {
        assertThat(change(1, second, OptionalLong.empty(), FaultKind.KILL).failed())
                .isEqualTo(failed);
    }

    @ParameterizedTest
    @CsvSource({"15, true", "25, false"})
    void aHandoverMayLoseABlockOnlyUntilTheFaultHasRecovered(int second, boolean failed) {
        assertThat(change(1, second, OptionalLong.of(nanos(second)), FaultKind.HUNG_DISK).failed())
                .isEqualTo(failed);
    }

    @Test
    void aLeaderLosesOnlyTheBlocksOfItsGroupUnlessSlotsMove() {
        OptionalLong none = OptionalLong.empty();

        assertThat(change(1, 15, none, FaultKind.KILL).sequences()).accepts("ids");
        assertThat(change(2, 15, none, FaultKind.KILL).sequences()).rejects("ids");
        assertThat(change(2, 15, none, FaultKind.KILL, FaultKind.MOVE_SLOTS).sequences())
                .accepts("ids");
    }

    @Test
    void aTermEndsWithTheFirstSignOfAnyLaterLeader() {
        Terms terms = new Terms();
        terms.leads(1, "a", 10);
        terms.leads(4, "c", 20);
        terms.leads(2, "b", 30);
        terms.leads(4, "c", 40);

        assertThat(terms.successions())
                .containsExactly(
                        new Succession(1, "a", 20, OptionalLong.empty()),
                        new Succession(2, "b", 20, OptionalLong.empty()));
    }

    @Test
    void theTableSeparatesSingleFaultsFromPairs() {
        Schedule.Period pair =
                new Schedule.Period(nanos(60), period(FaultKind.KILL, FaultKind.JOIN).faults());
        List<Gap> gaps =
                List.of(
                        new Gap("a", 7, nanos(12)),
                        new Gap("b", 9, nanos(13)),
                        new Gap("a", 4, nanos(40)),
                        new Gap("a", 1, nanos(61)));

        assertThat(LostValues.of(List.of(period(FaultKind.KILL), pair), gaps).rows())
                .containsExactly(
                        List.of("kill", "1", "16", "9", "1", "4", "4"),
                        List.of("join", "0", "-", "-", "1", "4", "4"),
                        List.of("no fault", "1", "1", "1", "0", "-", "-"));
    }

    /** All slots are in group 1. */
    private static LeaderChange change(
            int group, int second, OptionalLong handover, FaultKind... faults) {
        SlotHistory slots = new SlotHistory();
        slots.note(0, List.of(new SlotRun(0, Slots.COUNT - 1, 1)));
        Schedule.Period period = period(faults);
        LeaderFailures failures = new LeaderFailures(List.of(period), period.faults(), slots);
        failures.add(group, new Succession(1, "n1", nanos(second), handover), Duration.ZERO);
        return failures.evidence().changes().get(0);
    }

    private static Schedule.Period period(FaultKind... faults) {
        return new Schedule.Period(
                nanos(30),
                Stream.of(faults)
                        .map(
                                kind ->
                                        new Schedule.Event(
                                                kind,
                                                "n1",
                                                nanos(10),
                                                nanos(15),
                                                nanos(20),
                                                Optional.of("seen")))
                        .toList());
    }

    private static long nanos(int seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
