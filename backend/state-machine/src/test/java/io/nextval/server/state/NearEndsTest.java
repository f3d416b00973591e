package io.nextval.server.state;

import static io.nextval.server.state.Requests.bounded;
import static io.nextval.server.state.Requests.createSequence;
import static io.nextval.server.state.Requests.next;
import static io.nextval.server.state.Requests.one;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.command.SetValueCommand;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.Ticket;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;

/** Which log entries report that a sequence is close to exhaustion. */
@Timeout(60)
class NearEndsTest {
    private final GroupState state = Requests.readyGroup();
    private long calls;

    @Test
    void reportsEachThresholdOnce() {
        assertThat(marks(bounded(1, 1, 1, 1000, false), 1000)).containsExactly(800L, 900L, 990L);
        assertThat(marks(bounded(-1, -1, -1000, -1, false), 1000))
                .containsExactly(-800L, -900L, -990L);
        assertThat(marks(bounded(1, 10, 1, 10_000, false), 1000))
                .containsExactly(7991L, 8991L, 9891L);
        long min = Requests.MIN;
        assertThat(marks(bounded(min, 1L << 54, min, Requests.MAX, false), 1024)).hasSize(3);
    }

    @Test
    void ignoresCyclingAndVeryShortSequences() {
        assertThat(marks(bounded(1, 1, 1, 1000, true), 2000)).isEmpty();
        assertThat(marks(bounded(1, 1, 1, 99, false), 99)).isEmpty();
        assertThat(marks(bounded(1, 1, 1, 100, false), 100)).containsExactly(80L, 90L, 99L);
    }

    @Test
    void reportsJumpsPastAThreshold() {
        one(state, createSequence(ticket(), "s", bounded(1, 1, 1, 1000, false)));
        one(state, set(950));
        assertThat(state.nearEnds()).hasSize(1);
        one(state, set(960));
        assertThat(state.nearEnds()).isEmpty();
        one(state, set(5));
        one(state, next(ticket(), "s", 1));
        assertThat(state.nearEnds()).isEmpty();
        one(state, set(850));
        assertThat(state.nearEnds()).hasSize(1);
        one(state, createSequence(ticket(), "t", bounded(999, 1, 1, 1000, false)));
        assertThat(state.nearEnds()).hasSize(1);
    }

    @Test
    void limitsTheReportsPerEntry() {
        List<Command> creates = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            creates.add(createSequence(ticket(), "s" + i, bounded(999, 1, 1, 1000, false)));
        }
        state.apply(new Batch(0, creates));
        assertThat(state.nearEnds()).hasSize(16);
    }

    /** Draws this many times, and returns the values at which a threshold was reported. */
    private List<Long> marks(SequenceDefinition definition, int draws) {
        String name = "s" + calls;
        one(state, createSequence(ticket(), name, definition));
        List<Long> marks = new ArrayList<>();
        for (int i = 0; i < draws; i++) {
            one(state, next(ticket(), name, 1));
            state.nearEnds().forEach(info -> marks.add(info.lastValue()));
        }
        return marks;
    }

    private Command set(long value) {
        return new SetValueCommand(ticket(), "public", "s", value, true);
    }

    private Ticket ticket() {
        calls++;
        return new Ticket(Requests.CLIENT, calls, calls);
    }
}
