package io.nextval.server.state;

import static io.nextval.server.state.Requests.bounded;
import static io.nextval.server.state.Requests.cached;
import static io.nextval.server.state.Requests.createSequence;
import static io.nextval.server.state.Requests.next;
import static io.nextval.server.state.Requests.one;
import static io.nextval.server.state.Requests.plain;
import static io.nextval.server.state.Requests.reserve;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.BarrierCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.RememberDropsCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.state.estimate.TimeLeft;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.wire.Ticket;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Objects;

/** The draw rates that a group records for its sequences. */
@Timeout(60)
class RecentDrawsTest {
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;

    private final GroupState state = Requests.readyGroup();
    private long registration = Requests.CLIENT;
    private long calls;

    @Test
    void countsWhatWasDrawnInTheLastHourAndDay() {
        begin(plain());
        draw(0, 600);
        assertDrawn(600, 600);

        draw(HOUR - 1, 400);
        assertDrawn(1000, 1000);

        // Half of the hour before is less than an hour ago.
        draw(HOUR + HOUR / 2, 10);
        assertDrawn(510, 1010);

        draw(4 * HOUR, 1);
        assertDrawn(1, 1011);

        // A quarter of the day before is more than a day ago.
        draw(DAY + DAY / 4, 89);
        assertDrawn(89, 89 + 758);

        draw(5 * DAY, 3);
        assertDrawn(3, 3);
    }

    @Test
    void forgetsWithoutDrawsAsLogTimeGoesOn() {
        begin(plain());
        draw(0, 600);
        one(state, HOUR + HOUR / 4, new BarrierCommand(1, 1));
        assertDrawn(450, 600);
        one(state, 2 * HOUR, new BarrierCommand(1, 2));
        assertDrawn(0, 600);
        one(state, 2 * DAY, new BarrierCommand(1, 3));
        assertDrawn(0, 0);
    }

    @Test
    void countsNoJumps() {
        begin(plain());
        draw(0, 5);
        one(state, new SetValueCommand(ticket(), "public", "s", 1_000_000, true));
        one(state, restart(7));
        draw(1, 5);
        assertDrawn(10, 10);
    }

    @Test
    void countsBlocksWhenTheyAreReserved() {
        begin(cached());
        one(state, reserve(ticket(), "s", 50, 1000));
        draw(1, 1);
        assertDrawn(51, 51);
    }

    @Test
    void countsNothingBeforeAllNodesCanReadIt() {
        one(state, createSequence(ticket(), "s", plain()));
        draw(0, 600);
        assertDrawn(0, 0);
        assertThat(state.snapshot()[4]).isEqualTo((byte) 5);
    }

    @Test
    void copesWithMoreThan63BitsOfNumbers() {
        begin(bounded(Requests.MIN, 1, Requests.MIN, Requests.MAX, false));
        draw(0, Requests.MAX);
        draw(0, Requests.MAX);
        assertDrawn(Requests.MAX, Requests.MAX);
        assertThat(info().numbersLeft()).isEqualTo(2);
        assertThat(info().usedRatio()).isEqualTo(1);
        assertThat(info().secondsLeftByHour()).isZero();
    }

    @Test
    void estimatesWhenADescendingSequenceIsExhausted() {
        begin(bounded(-1, -1, -1000, -1, false));
        assertThat(info().secondsLeftByHour()).isNull();
        draw(0, 100);
        assertThat(info().numbersLeft()).isEqualTo(900);
        assertThat(info().usedRatio()).isEqualTo(0.1);
        assertThat(info().secondsLeftByHour()).isEqualTo(9 * 3600);
        assertThat(info().secondsLeftByDay()).isEqualTo(9 * 86400);
        assertThat(TimeLeft.text(info())).isEqualTo("9 hours");
        draw(0, 900);
        assertThat(TimeLeft.text(info())).isEqualTo("ended");
    }

    @Test
    void estimatesNoExhaustionForACyclingSequence() {
        begin(bounded(1, 1, 1, 1000, true));
        draw(0, 100);
        assertThat(info().drawnLastHour()).isEqualTo(100);
        assertThat(info().secondsLeftByHour()).isNull();
        assertThat(TimeLeft.text(info())).isNull();
    }

    /** A lagging replica installs a snapshot, and must then have the same bytes as the others. */
    @Test
    void hasTheSameBytesAfterARestoreAtAnyTime() {
        begin(plain());
        for (int i = 0; i < 60; i++) {
            GroupState restored = GroupState.restore(state.snapshot());
            assertThat(restored.snapshot()).isEqualTo(state.snapshot());
            long time = state.logTimeMillis() + (i % 7 == 0 ? i * HOUR : HOUR / 3);
            registerAt(time, state, restored);
            Command draw = next(ticket(), "s", i + 1);
            assertThat(one(state, draw)).isInstanceOf(Answer.Granted.class);
            one(restored, draw);
            assertThat(restored.snapshot()).isEqualTo(state.snapshot());
            assertThat(restored.sequenceInfos()).isEqualTo(state.sequenceInfos());
        }
    }

    private void begin(SequenceDefinition definition) {
        one(state, new RememberDropsCommand());
        one(state, createSequence(ticket(), "s", definition));
    }

    private void draw(long logTimeMillis, long count) {
        registerAt(logTimeMillis, state);
        assertThat(one(state, next(ticket(), "s", count)))
                .isInstanceOfAny(Answer.Granted.class, Answer.Reserved.class);
    }

    /** A client session expires after ten minutes. */
    private void registerAt(long logTimeMillis, GroupState... replicas) {
        for (GroupState replica : replicas) {
            Answer answer = one(replica, logTimeMillis, Requests.register(1));
            registration = ((Answer.Registered) answer).registration();
        }
    }

    private Command restart(long with) {
        return new AlterSequenceCommand(
                ticket(), "public", "s", false, SequenceOptions.NONE, true, with);
    }

    private Ticket ticket() {
        calls++;
        return new Ticket(registration, calls, calls);
    }

    private void assertDrawn(long lastHour, long lastDay) {
        assertThat(info().drawnLastHour()).isEqualTo(lastHour);
        assertThat(info().drawnLastDay()).isEqualTo(lastDay);
    }

    private SequenceInfo info() {
        return Objects.requireNonNull(state.sequenceInfo("public", "s"));
    }
}
