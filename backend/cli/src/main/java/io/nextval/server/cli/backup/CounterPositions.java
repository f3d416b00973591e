package io.nextval.server.cli.backup;

import io.nextval.server.command.CounterChoice;
import io.nextval.server.state.value.Positions;
import io.nextval.sql.Days;
import io.nextval.sql.Numbering;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.SequenceDefinition;
import io.nextval.sql.SqlLimits;
import io.nextval.sql.statement.AdvanceCounters;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Computes where counters continue, and the statements that move them there. Stateless. */
public final class CounterPositions {
    private CounterPositions() {}

    /** The same counter, a margin further on, or exhausted if it has fewer values left. */
    static AdvanceCounters.Position skip(
            SequenceDefinition definition, AdvanceCounters.Position from, long margin) {
        long last = Math.max(definition.minValue(), Math.min(definition.maxValue(), from.value()));
        Position to = Position.of(definition, last, false, margin);
        return new AdvanceCounters.Position(
                from.series(),
                from.day(),
                to.value(),
                from.called() || to.ended() || last != from.value());
    }

    /** Where a counter is that does not exist yet, under NEW COUNTERS SKIP. */
    public static AdvanceCounters.Position ofNew(
            SequenceDefinition definition, String series, int day, long skip) {
        AdvanceCounters.Position start =
                new AdvanceCounters.Position(series, day, definition.start(), skip > 0);
        return skip(definition, start, Math.max(0, skip - 1));
    }

    /** The counter's next value; null if it is exhausted. */
    public static @Nullable Long next(
            SequenceDefinition definition, AdvanceCounters.Position position) {
        Position next = Position.of(definition, position.value(), position.called(), 0);
        return next.ended() ? null : (Long) next.value();
    }

    /** Whether a counter at the first position would issue a value that the second has passed. */
    public static boolean isBehind(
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

    /** As many ADVANCE COUNTERS as the limits of a statement require. */
    public static List<String> statements(
            QualifiedName name, List<AdvanceCounters.Position> positions) {
        List<String> statements = new ArrayList<>();
        int size = AdvanceCounters.POSITIONS_MAX;
        for (int from = 0; from < positions.size(); ) {
            int to = Math.min(positions.size(), from + size);
            String sql = new AdvanceCounters(name, positions.subList(from, to)).toSql();
            if (sql.length() >= SqlLimits.STATEMENT_CHARS_MAX) {
                size /= 2;
            } else {
                statements.add(sql);
                from = to;
            }
        }
        return statements;
    }
}
