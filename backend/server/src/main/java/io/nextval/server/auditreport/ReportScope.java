package io.nextval.server.auditreport;

import io.nextval.server.command.value.Summary;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.QualifiedName;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.stream.Collectors;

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
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ssxxx", Locale.ROOT);

    /** A time as the report shows it; empty if it is unknown. */
    String time(long millis) {
        return millis == 0 ? "" : TIME.format(Instant.ofEpochMilli(millis).atZone(zone));
    }

    /** Whether a date is in the range. An unknown date is, so that nothing goes unreported. */
    public boolean includes(int day) {
        return day == Days.NONE || (day >= from && (to == Days.NONE || day <= to));
    }

    /**
     * Whether an account is in the range. Each one has a single date, so it is in one of two
     * adjacent ranges. The exception is a summarized range, which is in each that it overlaps.
     */
    public boolean includes(ReportedAccount account) {
        int first = firstDay(account);
        return first == Days.NONE || (lastDay(account) >= from && (to == Days.NONE || first <= to));
    }

    /** Whether a row is in the scope. One whose series or date is unknown may be. */
    public boolean includes(String ofSeries, int day) {
        return (series.isEmpty() || ofSeries.isEmpty() || series.equals(ofSeries)) && includes(day);
    }

    /** Whether a summarized range may have numbers both inside and outside the scope. */
    public boolean cuts(ReportedAccount account) {
        return includes(account) && !(includes(firstDay(account)) && includes(lastDay(account)));
    }

    /** The options of the least scope that holds a whole summarized range. */
    public String optionsAround(ReportedAccount range) {
        return "--from " + Days.text(firstDay(range)) + " --to " + Days.text(lastDay(range));
    }

    private int firstDay(ReportedAccount account) {
        Summary summary = account.summary();
        if (summary != null && summary.hasDates()) {
            return summary.firstDay();
        } else if (summary != null
                && account.count() > 1
                && account.drawnMillis() == 0
                && account.endedMillis() != 0) {
            return day(account, monthStart(account.endedMillis(), 0));
        }
        return account.day() != Days.NONE ? account.day() : day(account, millis(account));
    }

    /** A range without dates ends with the month of its first draw in UTC, at the latest. */
    private int lastDay(ReportedAccount account) {
        Summary summary = account.summary();
        if (summary == null) {
            return firstDay(account);
        } else if (summary.hasDates()) {
            return summary.lastDay();
        }
        long first = millis(account);
        long last = Math.min(account.endedMillis(), monthStart(first, 1) - 1);
        return day(account, account.count() == 1 ? first : Math.max(first, last));
    }

    private static long millis(ReportedAccount account) {
        return account.drawnMillis() != 0 ? account.drawnMillis() : account.endedMillis();
    }

    private static long monthStart(long millis, int monthsLater) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(millis), ZoneOffset.UTC)
                .withDayOfMonth(1)
                .plusMonths(monthsLater)
                .atStartOfDay(ZoneOffset.UTC)
                .toInstant()
                .toEpochMilli();
    }

    /** The day of a time, within the account's period. */
    private int day(ReportedAccount account, long millis) {
        int day =
                millis == 0
                        ? Days.NONE
                        : Days.of(LocalDate.ofInstant(Instant.ofEpochMilli(millis), zone));
        return account.period() == Days.NONE
                ? day
                : Math.max(account.period(), Math.min(day, numbering.periodEnd(account.period())));
    }

    /** This scope without its limits on series and dates. */
    public ReportScope unlimited() {
        return new ReportScope(sequence, numbering, "", Days.NONE, Days.NONE, zone, listsAll);
    }

    /** Whether a counter can have numbers in the scope. */
    public boolean includesCounter(String ofSeries, int period) {
        return (series.isEmpty() || series.equals(ofSeries))
                && (period == Days.NONE
                        || (numbering.periodEnd(period) >= from
                                && (to == Days.NONE || period <= to)));
    }

    /** The formats of the sequence's texts, as in "'A{N}', and 'B{N}' from 2026-01-01". */
    String formats() {
        return numbering.format().isEmpty()
                ? "none, so a document has the bare number"
                : numbering.changes().stream()
                        .map(
                                change ->
                                        ", and '"
                                                + change.format()
                                                + "' from "
                                                + Days.text(change.from()))
                        .collect(Collectors.joining("", "'" + numbering.format() + "'", ""));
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
