package io.nextval.server.cli.backup;

import io.nextval.sql.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters;

/**
 * Where the counters of a sequence continue if their source may have issued more numbers than it
 * shows. Dumps, imports, restores, recoveries and reconciliations all follow it. Only documents can
 * make the margin unnecessary, see {@code Evidence}. Pure.
 *
 * @param settings those of the source
 * @param margin how many values the source may have issued from each counter since it was read
 */
public record PositionRule(SequenceDefinition definition, CounterSettings settings, long margin) {

    /** Whether the whole period of a date is closed, so that its counters issue nothing more. */
    public boolean isClosed(int day) {
        return settings.isPeriodClosed(definition.numbering(), day);
    }

    /** Where a counter continues: after the margin, unless its period is closed. */
    public AdvanceCounters.Position continued(AdvanceCounters.Position known) {
        return CounterPositions.skip(definition, known, isClosed(known.day()) ? 0 : margin);
    }

    /** Whether the margin covers all remaining values of a counter. */
    public boolean exhausts(AdvanceCounters.Position known) {
        return CounterPositions.next(definition, known) != null
                && CounterPositions.next(definition, continued(known)) == null;
    }

    /** Where the source would have begun a counter that it does not list. */
    public AdvanceCounters.Position unlisted(String series, int day) {
        return CounterPositions.ofNew(definition, series, day, settings.skip());
    }

    /** The source may have begun any counter, so new ones skip the margin too. Margins add up. */
    public long newCountersSkip() {
        return settings.skip() + Math.min(margin, Long.MAX_VALUE - settings.skip());
    }
}
