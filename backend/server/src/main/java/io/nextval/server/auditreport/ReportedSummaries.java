package io.nextval.server.auditreport;

import io.nextval.server.command.value.Summary;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * What a report says about summarized numbers: how many there are, and what their summaries cannot
 * show. It says nothing if there are none. One thread.
 */
public final class ReportedSummaries {
    private static final int RANGES_NAMED_MAX = 3;

    private final ReportScope scope;
    private final ReportTable undecided;
    private final Map<Uncompared, Ranges> uncompared = new EnumMap<>(Uncompared.class);
    private long numbers;
    private long cutNumbers;
    private long undecidedNumbers;

    /** Why a digest was not compared. */
    public enum Uncompared {
        NO_DATES("dates", "documents have no date"),
        DATES_OF_MISSING("dates", "documents are missing"),
        WRONG_DATES("dates", "documents have dates outside the range"),
        IGNORED_KEYS("keys", "of --ignore-keys"),
        NO_KEYS("keys", "documents have no key"),
        KEYS_OF_MISSING("keys", "documents are missing");

        private final String what;
        private final String cause;

        Uncompared(String what, String cause) {
            this.what = what;
            this.cause = cause;
        }
    }

    /** Counts ranges, and names the first ones. */
    private static final class Ranges {
        final StringJoiner first = new StringJoiner("; ");
        long count;
    }

    ReportedSummaries(ReportScope scope, RowStore rows) {
        this.scope = scope;
        undecided = new ReportTable("undecided", "Summarized numbers that are undecided", rows);
    }

    /** Takes a summarized range that overlaps the scope, or one number of it. */
    void count(ReportedAccount range) {
        numbers += range.count();
        if (scope.cuts(range)) {
            cutNumbers += range.count();
            list(
                    "partly in the scope",
                    range,
                    range.number(),
                    range.last(),
                    range.count(),
                    "counted as a whole; "
                            + (range.dates().isEmpty()
                                    ? "the day of each draw is unknown"
                                    : "dated " + range.dates()));
        }
    }

    /**
     * Lists numbers of a range about which the audit cannot decide, so that it fails.
     *
     * @param detail names what would decide it
     */
    public void addUndecided(
            String problem,
            ReportedAccount range,
            long first,
            long last,
            long count,
            String detail) {
        undecidedNumbers += count;
        list(problem, range, first, last, count, detail);
    }

    private void list(
            String problem,
            ReportedAccount range,
            long first,
            long last,
            long count,
            String detail) {
        Map<Column, String> row = AuditReport.counter(scope, range.series(), range.period());
        row.put(Column.PROBLEM, problem);
        row.put(Column.NUMBER, Long.toString(first));
        row.put(Column.LAST_NUMBER, Long.toString(last));
        row.put(Column.COUNT, Long.toString(count));
        row.put(Column.DETAIL, detail);
        undecided.add(row);
    }

    /** Records that a digest of a range was not compared. */
    public void add(Uncompared why, ReportedAccount range) {
        Ranges ranges = uncompared.computeIfAbsent(why, unused -> new Ranges());
        if (ranges.count++ < RANGES_NAMED_MAX) {
            String counter =
                    (range.series() + " " + Periods.name(scope.numbering(), range.period()))
                            .strip();
            ranges.first.add(
                    range.number()
                            + " to "
                            + range.last()
                            + (counter.isEmpty() ? "" : " of " + counter));
        }
    }

    /** The dates and digests of a range, for its row in the list of numbers. */
    static String describe(ReportedAccount range, Summary summary) {
        StringJoiner text = new StringJoiner("; ");
        if (summary.hasDates()) {
            text.add("dated " + range.dates());
            text.add("digest of dates " + HexFormat.of().toHexDigits(summary.dateDigest()));
        }
        Long keys = summary.keyDigest();
        if (keys != null) {
            text.add("digest of keys " + HexFormat.of().toHexDigits(keys.longValue()));
        }
        return text.toString();
    }

    boolean isEmpty() {
        return numbers == 0;
    }

    ReportTable undecided() {
        return undecided;
    }

    /** The sentence of the verdict about ranges that the scope cuts; empty if there are none. */
    String cut() {
        return cutNumbers == 0
                ? ""
                : String.format(
                        Locale.ROOT,
                        " The counts include %,d summarized numbers, of which some may lie outside the scope.",
                        cutNumbers);
    }

    long undecidedNumbers() {
        return undecidedNumbers;
    }

    /** What was not compared, as in "the dates of 2 summarized ranges". */
    List<String> notCompared() {
        Map<String, Long> ranges = new TreeMap<>();
        uncompared.forEach((why, some) -> ranges.merge(why.what, some.count, Long::sum));
        return ranges.entrySet().stream()
                .map(
                        each ->
                                "the "
                                        + each.getKey()
                                        + " of "
                                        + Counts.of(each.getValue(), "summarized range"))
                .toList();
    }

    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (numbers > 0) {
            notes.add(
                    String.format(
                            Locale.ROOT,
                            "Summarized numbers, which count as settled: %,d. Who drew and settled each of them, and when, is no longer recorded.",
                            numbers));
        }
        uncompared.forEach(
                (why, ranges) ->
                        notes.add(
                                String.format(
                                        Locale.ROOT,
                                        "Summarized ranges whose %s were not compared, because %s: %,d (%s%s).",
                                        why.what,
                                        why.cause,
                                        ranges.count,
                                        ranges.first,
                                        ranges.count > RANGES_NAMED_MAX ? "; ..." : "")));
        return notes;
    }
}
