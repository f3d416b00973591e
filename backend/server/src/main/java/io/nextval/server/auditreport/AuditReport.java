package io.nextval.server.auditreport;

import io.nextval.server.command.value.Summary;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.Days;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.Writer;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects a report from accounts that arrive counter by counter, in the order of the sequence. It
 * keeps nothing but the rows in its stores. One thread.
 */
public final class AuditReport {
    /** The states that a report counts, in the order of its verdict. Summarized is settled. */
    private static final List<Account.State> COUNTED =
            List.of(
                    Account.State.SETTLED,
                    Account.State.VOID,
                    Account.State.SKIPPED,
                    Account.State.OPEN);

    private final ReportScope scope;
    private final ReportTable summary;
    private final ReportTable numbers;
    private final ReportTable discrepancies;
    private final ReportTable unchecked;
    private final ReportedSummaries summaries;
    private final RestoredAccounts restored;
    private final Steps steps;
    private final ReportOrigin origin;
    private final Map<Account.State, BigInteger> overall = new EnumMap<>(Account.State.class);
    private final List<String> notes = new ArrayList<>();
    private final List<String> notCompared = new ArrayList<>();
    private final StringBuilder explanations = new StringBuilder();
    private @Nullable Totals totals;
    private boolean compared;

    private @Nullable ReportedAccount previous;
    private long unrecorded;

    /** The numbers that were skipped without a reason, after the first account of their counter. */
    private BigInteger unexplained = BigInteger.ZERO;

    /**
     * Something that is wrong with a document or an account.
     *
     * @param number null if a document's text has none
     */
    public record Finding(
            String problem,
            String series,
            int period,
            @Nullable Long number,
            String code,
            String key,
            String detail) {
        /** A problem with the first number of an account. */
        public static Finding of(String problem, ReportedAccount account, String detail) {
            return new Finding(
                    problem,
                    account.series(),
                    account.period(),
                    account.number(),
                    account.code(),
                    account.key(),
                    detail);
        }
    }

    /** The sums of one counter. */
    private static final class Totals {
        final ReportedAccount first;
        final Map<Account.State, BigInteger> counts = new EnumMap<>(Account.State.class);
        ReportedAccount last;

        /** Numbers outside the range of dates: those before {@link #last}, and those after it. */
        BigInteger between = BigInteger.ZERO;

        BigInteger after = BigInteger.ZERO;

        Totals(ReportedAccount first) {
            this.first = first;
            this.last = first;
        }
    }

    /**
     * @param stores is called once for each table
     */
    public AuditReport(
            ReportScope scope, long increment, ReportOrigin origin, Supplier<RowStore> stores) {
        this.scope = scope;
        this.origin = origin;
        steps = new Steps(increment);
        summary = new ReportTable("summary", "Summary", stores.get());
        numbers =
                new ReportTable(
                        "number",
                        scope.listsAll() ? "All numbers" : "Open, void and skipped numbers",
                        stores.get());
        discrepancies = new ReportTable("discrepancy", "Discrepancies", stores.get());
        unchecked =
                new ReportTable("unchecked", "Documents that could not be checked", stores.get());
        summaries = new ReportedSummaries(scope, stores.get());
        restored = new RestoredAccounts(scope, stores.get());
    }

    public void add(ReportedAccount account) {
        ReportedAccount before = previous;
        previous = account;
        if (before == null || !before.isOfCounter(account)) {
            endCounter();
        }
        for (Steps.Jump jump : steps.before(account)) {
            if (scope.includes(account)) {
                listJump(jump, account);
            }
        }
        Totals sums = totals;
        if (!scope.includes(account)) {
            if (sums != null) {
                sums.after = sums.after.add(BigInteger.valueOf(account.count()));
            }
            return;
        } else if (sums == null) {
            sums = new Totals(account);
            totals = sums;
        }
        restored.add(account);
        if (account.lacksReason() && before != null && before.isOfCounter(account)) {
            unexplained = unexplained.add(BigInteger.valueOf(account.count()));
        }
        sums.last = account;
        sums.between = sums.between.add(sums.after);
        sums.after = BigInteger.ZERO;
        sums.counts.merge(
                account.isSettled() ? Account.State.SETTLED : account.state(),
                BigInteger.valueOf(account.count()),
                BigInteger::add);
        if (account.state() == Account.State.SUMMARIZED) {
            summaries.count(account);
        }
        if (scope.listsAll() || !account.isSettled()) {
            list(account);
        }
    }

    private void listJump(Steps.Jump jump, ReportedAccount after) {
        unrecorded++;
        Map<Column, String> row = counter(scope, after.series(), after.period());
        row.put(Column.NUMBER, Long.toString(jump.number()));
        row.put(Column.STATE, "unrecorded");
        row.put(Column.REASON, jump.reason());
        numbers.add(row);
    }

    private void list(ReportedAccount account) {
        Map<Column, String> row = counter(scope, account.series(), account.period());
        row.put(Column.CODE, code(account.firstCode(scope.numbering())));
        row.put(Column.NUMBER, Long.toString(account.number()));
        Summary digests = account.summary();
        if (digests != null) {
            row.put(Column.DRAWN_AT, time(account.drawnMillis()));
            row.put(Column.DETAIL, ReportedSummaries.describe(account, digests));
        }
        if (digests != null || account.state() == Account.State.SKIPPED) {
            row.put(Column.LAST_NUMBER, Long.toString(account.last()));
            row.put(Column.COUNT, Long.toString(account.count()));
        } else if (account.state() != Account.State.SUMMARIZED) {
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
        Map<Column, String> row = counter(scope, sums.first.series(), sums.first.period());
        row.put(Column.NUMBER, Long.toString(sums.first.number()));
        row.put(Column.FIRST_NUMBER, Long.toString(sums.first.number()));
        row.put(Column.LAST_NUMBER, Long.toString(sums.last.last()));
        row.put(Column.FIRST_TEXT, code(sums.first.firstCode(scope.numbering())));
        row.put(Column.LAST_TEXT, code(lastText(sums.last)));
        putCounts(sums.counts, row);
        sums.counts.forEach((state, count) -> overall.merge(state, count, BigInteger::add));
        row.put(Column.OTHER_DATES, sums.between.signum() == 0 ? "" : sums.between.toString());
        summary.add(row);
    }

    private String lastText(ReportedAccount account) {
        return account.last() == account.number()
                ? account.firstCode(scope.numbering())
                : account.codeOf(scope.numbering(), account.last());
    }

    private static void putCounts(Map<Account.State, BigInteger> counts, Map<Column, String> row) {
        for (Account.State state : COUNTED) {
            row.put(
                    Column.valueOf(state.name()),
                    counts.getOrDefault(state, BigInteger.ZERO).toString());
        }
    }

    /**
     * Records that the accounts were compared with documents, so the report has a table of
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

    /** Names in the verdict something that the audit has not compared. */
    public void notCompared(String what) {
        notCompared.add(what);
    }

    /** Adds a sentence to the verdict. */
    public void explain(String sentence) {
        explanations.append(' ').append(sentence);
    }

    public List<String> notes() {
        return Stream.of(notes, summaries.notes(), restored.notes()).flatMap(List::stream).toList();
    }

    public ReportedSummaries summaries() {
        return summaries;
    }

    public void addDiscrepancy(Finding finding) {
        discrepancies.add(row(finding));
    }

    /** Adds a document that the audit cannot compare with an account. */
    public void addUnchecked(Finding finding) {
        unchecked.add(row(finding));
    }

    private Map<Column, String> row(Finding finding) {
        Map<Column, String> row = counter(scope, finding.series(), finding.period());
        Long number = finding.number();
        row.put(Column.PROBLEM, finding.problem());
        row.put(Column.CODE, number == null ? finding.code() : code(finding.code()));
        row.put(Column.NUMBER, number == null ? "" : number.toString());
        row.put(Column.KEY, finding.key());
        row.put(Column.DETAIL, finding.detail());
        return row;
    }

    /** Whether everything in the scope was decided, and there is no discrepancy. */
    public boolean passed() {
        return discrepancies.size() + unchecked.size() + summaries.undecidedNumbers() == 0;
    }

    /** The counts of what is wrong, as in "discrepancies: 2". */
    public String findings() {
        return "discrepancies: "
                + discrepancies.size()
                + (unchecked.size() == 0
                        ? ""
                        : "; documents that could not be checked: " + unchecked.size())
                + (summaries.undecidedNumbers() == 0
                        ? ""
                        : "; summarized numbers that are undecided: "
                                + summaries.undecidedNumbers());
    }

    private boolean isPending() {
        return overall.isEmpty()
                || unrecorded > 0
                || unexplained.signum() > 0
                || overall.containsKey(Account.State.OPEN);
    }

    private String verdict() {
        List<String> omitted =
                Stream.concat(notCompared.stream(), summaries.notCompared().stream()).toList();
        return result(omitted.isEmpty())
                + (omitted.isEmpty() ? "" : " Not compared: " + String.join("; ", omitted) + ".")
                + restored.describe()
                + explanations
                + steps.describe();
    }

    private String result(boolean allCompared) {
        if (!passed()) {
            return "The audit has failed; " + findings() + ".";
        } else if (overall.isEmpty()) {
            return "There are no numbers in the scope.";
        }
        String counts =
                COUNTED.stream()
                        .filter(overall::containsKey)
                        .map(
                                state ->
                                        String.format(
                                                Locale.ROOT,
                                                "%,d %s",
                                                overall.get(state),
                                                state.word()))
                        .collect(Collectors.joining(", "));
        return (isPending()
                        ? "Not every number is accounted for"
                        : overall.keySet().equals(Set.of(Account.State.SETTLED))
                                ? "No gaps"
                                : "Every gap is explained")
                + ": "
                + counts
                + (unrecorded == 0 ? "" : "; unrecorded jumps: " + unrecorded)
                + (unexplained.signum() == 0
                        ? ""
                        : String.format(
                                Locale.ROOT, "; skipped without a reason: %,d", unexplained))
                + "."
                + summaries.cut()
                + agreement(allCompared);
    }

    private String agreement(boolean allCompared) {
        if (!compared) {
            return " No documents were compared.";
        }
        return " The documents agree with the accounts"
                + (allCompared ? "." : " as far as they were compared.");
    }

    /** Writes the report, after the last account. */
    public void write(ReportFormat format, Instant now, Writer out) throws IOException {
        endCounter();
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                "Scope: " + scope.describe() + ".",
                                "States as of " + time(now.toEpochMilli()) + ".",
                                origin.describe(),
                                "Format: " + scope.formats() + "."));
        lines.addAll(notes());
        if (summary.size() > 1) {
            Map<Column, String> total =
                    new EnumMap<>(Map.of(summary.usedColumns().get(0), "total"));
            putCounts(overall, total);
            summary.total(total);
        }
        List<ReportTable> tables =
                new ArrayList<>(compared ? List.of(summary, discrepancies) : List.of(summary));
        Stream.of(unchecked, summaries.undecided(), restored.table())
                .filter(table -> table.size() > 0)
                .forEach(tables::add);
        tables.add(numbers);
        ReportText.Grade grade =
                !passed()
                        ? ReportText.Grade.FAILED
                        : isPending() ? ReportText.Grade.PENDING : ReportText.Grade.PASSED;
        format.write(
                new ReportText(
                        "Audit of sequence " + scope.sequence().toSql(),
                        grade,
                        verdict(),
                        lines,
                        !summaries.isEmpty()),
                tables,
                out);
    }

    /** A new row with the cells that name a counter. */
    static Map<Column, String> counter(ReportScope scope, String series, int period) {
        return new EnumMap<>(
                Map.of(
                        Column.SERIES,
                        series,
                        Column.PERIOD_START,
                        date(period),
                        Column.PERIOD,
                        Periods.name(scope.numbering(), period)));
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
        return scope.time(millis);
    }

    /** When and by whom something was done, as far as that is known, to follow a verb. */
    public String at(long millis, String user) {
        return (millis == 0 ? "" : " at " + time(millis)) + (user.isEmpty() ? "" : " by " + user);
    }
}
