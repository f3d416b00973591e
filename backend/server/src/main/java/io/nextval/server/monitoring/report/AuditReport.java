package io.nextval.server.monitoring.report;

import io.nextval.server.state.view.Account;
import io.nextval.sql.Days;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.Writer;
import java.math.BigInteger;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Collects a report from accounts that arrive counter by counter, in the order of the sequence. It
 * keeps nothing but the rows in its stores. One thread.
 */
public final class AuditReport {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ssxxx", Locale.ROOT);

    private final ReportScope scope;
    private final ReportTable summary;
    private final ReportTable numbers;
    private final ReportTable discrepancies;
    private final List<String> notes = new ArrayList<>();
    private @Nullable Totals totals;
    private boolean compared;

    /** The sums of one counter. */
    private static final class Totals {
        final ReportedAccount first;
        final Map<Account.State, BigInteger> counts = new EnumMap<>(Account.State.class);
        long last;

        /** Numbers outside the range of dates: those before {@link #last}, and those after it. */
        BigInteger between = BigInteger.ZERO;

        BigInteger after = BigInteger.ZERO;

        Totals(ReportedAccount first) {
            this.first = first;
        }
    }

    /**
     * @param stores is called once for each table
     */
    public AuditReport(ReportScope scope, Supplier<RowStore> stores) {
        this.scope = scope;
        summary = new ReportTable("summary", "Summary", stores.get());
        numbers =
                new ReportTable(
                        "number",
                        scope.listsAll() ? "All numbers" : "Open, void and skipped numbers",
                        stores.get());
        discrepancies = new ReportTable("discrepancy", "Discrepancies", stores.get());
    }

    public void add(ReportedAccount account) {
        Totals sums = totals;
        if (sums != null
                && (sums.first.period() != account.period()
                        || !sums.first.series().equals(account.series()))) {
            endCounter();
            sums = null;
        }
        if (!scope.includes(account)) {
            if (sums != null) {
                sums.after = sums.after.add(BigInteger.valueOf(account.count()));
            }
            return;
        } else if (sums == null) {
            sums = new Totals(account);
            totals = sums;
        }
        sums.last = account.last();
        sums.between = sums.between.add(sums.after);
        sums.after = BigInteger.ZERO;
        sums.counts.merge(account.state(), BigInteger.valueOf(account.count()), BigInteger::add);
        if (scope.listsAll() || account.state() != Account.State.SETTLED) {
            list(account);
        }
    }

    private void list(ReportedAccount account) {
        Map<Column, String> row = counter(account.series(), account.period());
        row.put(Column.CODE, code(account.code()));
        row.put(Column.NUMBER, Long.toString(account.number()));
        if (account.state() == Account.State.SKIPPED) {
            row.put(Column.LAST_NUMBER, Long.toString(account.last()));
            row.put(Column.COUNT, Long.toString(account.count()));
        } else {
            row.put(Column.DRAWN_BY, account.drawnBy());
            row.put(Column.DRAWN_AT, time(account.drawnMillis()));
        }
        row.put(Column.ON_DATE, date(account.day()));
        row.put(Column.STATE, account.state().word());
        row.put(Column.KEY, account.key());
        row.put(Column.ENDED_BY, account.endedBy());
        row.put(Column.ENDED_AT, time(account.endedMillis()));
        row.put(Column.REASON, account.reason());
        numbers.add(row);
    }

    private void endCounter() {
        Totals sums = totals;
        totals = null;
        if (sums == null) {
            return;
        }
        Map<Column, String> row = counter(sums.first.series(), sums.first.period());
        row.put(Column.NUMBER, Long.toString(sums.first.number()));
        row.put(Column.LAST_NUMBER, Long.toString(sums.last));
        for (Account.State state : Account.State.values()) {
            row.put(
                    Column.valueOf(state.name()),
                    sums.counts.getOrDefault(state, BigInteger.ZERO).toString());
        }
        row.put(Column.OTHER_DATES, sums.between.signum() == 0 ? "" : sums.between.toString());
        summary.add(row);
    }

    /**
     * Says that the accounts were compared with documents, so the report has a table of
     * discrepancies.
     */
    public void compared(String note) {
        compared = true;
        note(note);
    }

    /** Adds a sentence below the title. */
    public void note(String sentence) {
        notes.add(sentence);
    }

    /**
     * Adds a row to the table of discrepancies.
     *
     * @param number null if a document's text has none
     */
    public void addDiscrepancy(
            String problem,
            String series,
            int period,
            @Nullable Long number,
            String code,
            String key,
            String detail) {
        Map<Column, String> row = counter(series, period);
        row.put(Column.PROBLEM, problem);
        row.put(Column.CODE, number == null ? code : code(code));
        row.put(Column.NUMBER, number == null ? "" : number.toString());
        row.put(Column.KEY, key);
        row.put(Column.DETAIL, detail);
        discrepancies.add(row);
    }

    public long discrepancyCount() {
        return discrepancies.size();
    }

    /** Writes the report, after the last account. */
    public void write(ReportFormat format, Instant now, Writer out) throws IOException {
        endCounter();
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                "Scope: " + scope.describe() + ".",
                                "States as of " + time(now.toEpochMilli()) + "."));
        lines.addAll(notes);
        format.write(
                "Audit of sequence " + scope.sequence().toSql(),
                lines,
                compared ? List.of(summary, discrepancies, numbers) : List.of(summary, numbers),
                out);
    }

    private static Map<Column, String> counter(String series, int period) {
        return new EnumMap<>(Map.of(Column.SERIES, series, Column.PERIOD_START, date(period)));
    }

    /** Without a FORMAT, the code would repeat the number. */
    private String code(String code) {
        return scope.numbering().format().isEmpty() ? "" : code;
    }

    private static String date(int day) {
        return day == Days.NONE ? "" : Days.text(day);
    }

    /** A time as the report shows it; empty if it is unknown. */
    public String time(long millis) {
        return millis == 0 ? "" : TIME.format(Instant.ofEpochMilli(millis).atZone(scope.zone()));
    }
}
