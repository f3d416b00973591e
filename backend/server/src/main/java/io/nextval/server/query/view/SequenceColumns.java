package io.nextval.server.query.view;

import io.nextval.rules.Durations;
import io.nextval.rules.Per;
import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.SequenceRow;
import io.nextval.server.state.estimate.TimeLeft;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.CounterSummary;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The columns of {@code nextval.sequences}. There are many, and may be a hundred thousand rows, so
 * only the columns that a query uses are filled. Stateless.
 */
final class SequenceColumns {
    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    /** Below this count, which is the common case, the percentage can be computed in 64 bits. */
    private static final long FEW = Long.MAX_VALUE / 10_000 - 1;

    private SequenceColumns() {}

    static @Nullable Object[] row(SequenceRow s, Execution run, int[] columns, int width) {
        @Nullable Object[] row = new @Nullable Object[width];
        for (int column : columns) {
            row[column] = value(column, s, run);
        }
        return row;
    }

    private static @Nullable Object value(int column, SequenceRow s, Execution run) {
        SequenceDefinition d = s.definition();
        return switch (column) {
            case 0 -> s.schema();
            case 1 -> s.name();
            case 2 -> d.strictness().toString();
            case 3 -> d.cache();
            case 4 -> CatalogRows.lastValue(s, run);
            case 6 -> s.info().epoch();
            case 7 -> (long) Slots.of(s.schema(), s.name());
            case 8 -> (long) s.group();
            case 9 -> CatalogRows.known(run.data().leader(s.group()));
            case 10 -> d.dataType().sqlName();
            case 11 -> d.start();
            case 12 -> d.increment();
            case 13 -> d.minValue();
            case 14 -> d.maxValue();
            case 15 -> d.cycle();
            case 16 -> s.info().comment();
            case 32 -> s.info().isDamaged() ? "damaged" : d.loading() ? "loading" : "ready";
            case 36 -> d.isProtected();
            case 37 ->
                    d.summarizeAfterSeconds() == 0
                            ? null
                            : Durations.text(d.summarizeAfterSeconds());
            case 24, 25, 26, 27, 28, 29, 30, 33, 34, 35 ->
                    ofNumbering(column, d.numbering(), s.info().counters());
            default -> CatalogRows.mayRead(s, run) ? ofUse(column, s) : null;
        };
    }

    private static @Nullable Object ofNumbering(
            int column, Numbering numbering, @Nullable CounterSummary counters) {
        Per per = numbering.per();
        return switch (column) {
            case 24 -> numbering.series();
            case 25 -> per == Per.NONE ? null : per.name().toLowerCase(Locale.ROOT);
            case 26 -> per == Per.YEAR ? (Long) (long) numbering.startMonth() : null;
            case 27 -> CatalogRows.known(numbering.zone());
            case 28 -> CatalogRows.known(numbering.format());
            case 29 -> counters == null ? null : SeriesRows.date(counters.closedBefore());
            case 30 -> counters == null ? null : (Long) counters.newCountersSkip();
            case 33 -> per == Per.YEAR ? (Long) (long) numbering.startDay() : null;
            case 34 ->
                    CatalogRows.known(
                            numbering.changes().stream()
                                    .map(Numbering.Change::toSql)
                                    .collect(Collectors.joining(" ")));
            case 35 -> numbering.datesInOrder();
            default -> throw new IllegalArgumentException("column " + column);
        };
    }

    /** Returns a usage column; these require the privilege to read the sequence. */
    private static @Nullable Object ofUse(int column, SequenceRow s) {
        SequenceInfo info = s.info();
        // Rates are not kept per counter, so a sequence with counters has no forecast.
        CounterSummary counters = info.counters();
        return switch (column) {
            case 5 -> percentUsed(s.furthest());
            case 17 -> new BigDecimal(s.furthest().numbersLeft());
            case 18 -> info.drawnLastHour();
            case 19 -> info.drawnLastDay();
            case 20 -> counters == null ? info.secondsLeftByHour() : null;
            case 21 -> counters == null ? info.secondsLeftByDay() : null;
            case 22 -> counters == null ? TimeLeft.text(info) : null;
            case 23 -> Durations.text(info.definition().keepKeysSeconds());
            case 31 -> counters == null ? null : (Long) counters.count();
            default -> throw new IllegalArgumentException("column " + column);
        };
    }

    /** Returns the percentage of the sequence's range that is used. */
    static BigDecimal percentUsed(SequenceInfo s) {
        SequenceDefinition d = s.definition();
        boolean up = d.increment() > 0;
        long steps = up ? s.lastValue() - d.minValue() : d.maxValue() - s.lastValue();
        long whole = d.maxValue() - d.minValue();
        int called = s.isCalled() ? 1 : 0;
        if (steps >= 0 && steps < FEW && whole > 0 && whole < Long.MAX_VALUE) {
            return BigDecimal.valueOf((steps + called) * 10_000 / (whole + 1), 2);
        }
        BigDecimal last = BigDecimal.valueOf(s.lastValue());
        BigDecimal min = BigDecimal.valueOf(d.minValue());
        BigDecimal max = BigDecimal.valueOf(d.maxValue());
        BigDecimal used =
                (up ? last.subtract(min) : max.subtract(last)).add(BigDecimal.valueOf(called));
        BigDecimal all = max.subtract(min).add(BigDecimal.ONE);
        return used.multiply(HUNDRED).divide(all, 2, RoundingMode.DOWN);
    }
}
