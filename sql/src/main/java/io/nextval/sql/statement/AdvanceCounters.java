package io.nextval.sql.statement;

import io.nextval.sql.model.QualifiedName;

import java.util.List;

/** {@code ALTER SEQUENCE name ADVANCE COUNTERS (series, date, value [, is_called]), …}. */
public record AdvanceCounters(QualifiedName name, List<Position> positions) implements Statement {
    /** Counters in one statement. */
    public static final int POSITIONS_MAX = 1_000;

    /**
     * Where a counter continues, in the form of {@code setval}'s arguments.
     *
     * @param series empty for NULL
     * @param day any day of the period, see {@link io.nextval.sql.model.Days}
     */
    public record Position(String series, int day, long value, boolean called) {}

    public AdvanceCounters {
        positions = List.copyOf(positions);
    }
}
