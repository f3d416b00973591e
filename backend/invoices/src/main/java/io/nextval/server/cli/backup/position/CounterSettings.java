package io.nextval.server.cli.backup.position;

import io.nextval.server.state.view.CounterSummary;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.AlterSequenceQuota;

/**
 * What applies to all counters of a sequence.
 *
 * @param closedBefore the date of CLOSE BEFORE, see {@link Days}
 * @param skip the count of NEW COUNTERS SKIP
 * @param quota the limit of QUOTA COUNTERS
 */
public record CounterSettings(int closedBefore, long skip, long quota) {
    public static final CounterSettings NONE =
            new CounterSettings(Days.NONE, 0, AlterSequenceQuota.DEFAULT);

    /** The settings of a sequence in a group's state. */
    public static CounterSettings of(SequenceInfo sequence) {
        CounterSummary summary = sequence.counters();
        return summary == null
                ? NONE
                : new CounterSettings(
                        summary.closedBefore(), summary.newCountersSkip(), summary.quota());
    }

    public CounterSettings withSkip(long count) {
        return new CounterSettings(closedBefore, count, quota);
    }

    /** The settings after a statement. */
    public CounterSettings with(AlterCounters alter) {
        return switch (alter.setting()) {
            case CLOSE_BEFORE -> new CounterSettings((int) alter.value(), skip, quota);
            case NEW_COUNTERS_SKIP -> withSkip(alter.value());
            case QUOTA -> new CounterSettings(closedBefore, skip, alter.value());
        };
    }

    /** Whether the whole period of a date is closed, so that its counters issue nothing more. */
    public boolean isPeriodClosed(Numbering numbering, int day) {
        int start = numbering.periodStart(day);
        return start != Days.NONE && numbering.periodEnd(start) < closedBefore;
    }
}
