package io.nextval.server.cli.importing;

import io.nextval.server.cli.backup.position.CounterSettings;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** The positions and settings that a dump has for the counters of one sequence. */
final class DumpedCounters {
    private static final Comparator<AdvanceCounters.Position> BY_COUNTER =
            Comparator.comparingInt(AdvanceCounters.Position::day)
                    .thenComparing(AdvanceCounters.Position::series);

    private final List<AdvanceCounters.Position> positions = new ArrayList<>();
    private CounterSettings settings = CounterSettings.NONE;
    private boolean sorted;

    void add(AlterCounters alter) {
        settings = settings.with(alter);
    }

    /** A counter with many accounts comes several times in a row; its last position counts. */
    void add(AdvanceCounters advance) {
        for (AdvanceCounters.Position position : advance.positions()) {
            int last = positions.size() - 1;
            if (last >= 0 && BY_COUNTER.compare(positions.get(last), position) == 0) {
                positions.remove(last);
            }
            positions.add(position);
        }
    }

    CounterSettings settings() {
        return settings;
    }

    /** All positions, by period and series. */
    List<AdvanceCounters.Position> positions() {
        if (!sorted) {
            positions.sort(BY_COUNTER);
            sorted = true;
        }
        return positions;
    }

    /** The index of the same counter in {@link #positions}; negative if the dump lacks it. */
    int indexOf(AdvanceCounters.Position counter) {
        return Collections.binarySearch(positions(), counter, BY_COUNTER);
    }
}
