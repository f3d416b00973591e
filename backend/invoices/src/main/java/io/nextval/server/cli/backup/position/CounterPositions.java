package io.nextval.server.cli.backup.position;

import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.value.Positions;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters;

import org.jspecify.annotations.Nullable;

/** Names counters and compares their positions; {@link PositionRule} moves them. Stateless. */
public final class CounterPositions {
    private CounterPositions() {}

    /** The counter's next value; null if it is exhausted. */
    public static @Nullable Long next(
            SequenceDefinition definition, AdvanceCounters.Position position) {
        Position next = Position.of(definition, position.value(), position.called(), 0);
        return next.ended() ? null : (Long) next.value();
    }

    /** Whether a counter at the first position would issue a value that the second has passed. */
    public static boolean hasNotReached(
            AdvanceCounters.Position one, AdvanceCounters.Position other, long increment) {
        return Positions.isForward(
                one.value(), one.called(), other.value(), other.called(), increment);
    }

    /** The counter that a series and any date of its period select, as dumps name it. */
    public static CounterChoice counter(Numbering numbering, String series, int day) {
        return new CounterChoice(
                series,
                numbering.needsDate() ? Math.max(numbering.periodStart(day), Days.MIN) : Days.NONE);
    }

    /** Whether a counter at this position has issued or skipped a number. */
    public static boolean hasPassed(
            AdvanceCounters.Position position, long number, long increment) {
        return number == position.value()
                ? position.called()
                : number < position.value() == increment > 0;
    }
}
