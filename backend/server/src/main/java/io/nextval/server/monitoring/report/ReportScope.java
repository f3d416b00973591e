package io.nextval.server.monitoring.report;

import io.nextval.sql.Days;
import io.nextval.sql.Numbering;
import io.nextval.sql.QualifiedName;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;

/**
 * What a report covers. Dates are those of {@link Days}.
 *
 * @param series empty for all
 * @param from the first date; {@link Days#NONE} for no limit
 * @param to the last date; {@link Days#NONE} for no limit
 * @param zone for the times in the report, and for the date of a number whose document has none
 * @param listsAll whether the report lists settled numbers too
 */
public record ReportScope(
        QualifiedName sequence,
        Numbering numbering,
        String series,
        int from,
        int to,
        ZoneId zone,
        boolean listsAll) {
    /** Whether a date is in the range. An unknown date is, so that nothing goes unreported. */
    public boolean includes(int day) {
        return day == Days.NONE || (day >= from && (to == Days.NONE || day <= to));
    }

    /**
     * Whether an account is in the range. Each one has a single date, so it is in one of two
     * adjacent ranges.
     */
    public boolean includes(ReportedAccount account) {
        long millis = account.drawnMillis() != 0 ? account.drawnMillis() : account.endedMillis();
        if (account.day() != Days.NONE) {
            return includes(account.day());
        }
        int day =
                millis == 0
                        ? Days.NONE
                        : Days.of(LocalDate.ofInstant(Instant.ofEpochMilli(millis), zone));
        return includes(
                account.period() == Days.NONE
                        ? day
                        : Math.max(
                                account.period(),
                                Math.min(day, numbering.periodEnd(account.period()))));
    }

    /** Whether a counter can have numbers in the scope. */
    public boolean includesCounter(String ofSeries, int period) {
        return (series.isEmpty() || series.equals(ofSeries))
                && (period == Days.NONE
                        || (numbering.periodEnd(period) >= from
                                && (to == Days.NONE || period <= to)));
    }

    String describe() {
        String dates =
                from == Days.NONE && to == Days.NONE
                        ? "all dates"
                        : ((from == Days.NONE ? "" : "from " + Days.text(from))
                                        + (to == Days.NONE ? "" : " up to " + Days.text(to)))
                                .strip();
        return (series.isEmpty() ? "" : "series " + series + ", ") + dates;
    }
}
