package io.nextval.server.cli.audit;

import io.nextval.numbering.RowKey;
import io.nextval.server.cli.documents.Document;
import io.nextval.server.cli.documents.DocumentJoin;
import io.nextval.server.cli.documents.ForeignRow;
import io.nextval.server.cli.documents.Takeover;
import io.nextval.server.instruments.LogText;
import io.nextval.server.monitoring.report.AuditReport;
import io.nextval.server.monitoring.report.AuditReport.Finding;
import io.nextval.server.monitoring.report.Counts;
import io.nextval.server.monitoring.report.ReportScope;
import io.nextval.server.monitoring.report.ReportedAccount;
import io.nextval.server.state.view.Account;
import io.nextval.sql.Days;
import io.nextval.sql.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * Keeps the rows that an earlier system has numbered away from the comparison, and checks that
 * Nextval continues their numbers. It shows their gaps and duplicates, which are no discrepancies.
 * One thread.
 *
 * <p>A counter's old numbers lie before its first account, or in an <i>old range</i>: a skipped
 * range that {@code nextval attach} has recorded, or one before the first draw. The <i>seam</i> is
 * the last old number. It must be on a row if the counter has old rows, or if {@code nextval
 * attach} has seen some. A margin is no old range, and neither is a range that has a user's reason
 * and no rows, because both explain their numbers.
 */
final class OldNumbers implements DocumentJoin.Visitor {
    private static final String GAP = "gap at the takeover";

    private final DocumentJoin.Visitor to;
    private final AuditReport report;
    private final ReportScope scope;
    private final SequenceDefinition definition;
    private final AccountReader reader;
    private final TableRows tableRows;
    private final Examples rows = new Examples();
    private final Examples gaps = new Examples();
    private final Examples duplicates = new Examples();
    private final Examples foreign = new Examples();
    private @Nullable Counter current;

    /** The account of the latest document, which its duplicates have too. */
    private @Nullable ReportedAccount ofLatest;

    private boolean latestIsOld;

    /** What has been seen of one counter. */
    private static final class Counter {
        final String series;
        final int period;
        boolean precedesDraws;
        boolean hasAccounts;
        @Nullable Document lastOld;

        /** The latest account, if that is an old range. */
        @Nullable ReportedAccount range;

        Counter(String series, int period, boolean precedesDraws) {
            this.series = series;
            this.period = period;
            this.precedesDraws = precedesDraws;
        }
    }

    OldNumbers(
            DocumentJoin.Visitor to,
            AuditReport report,
            ReportScope scope,
            SequenceDefinition definition,
            AccountReader reader,
            TableRows tableRows) {
        this.to = to;
        this.report = report;
        this.scope = scope;
        this.definition = definition;
        this.reader = reader;
        this.tableRows = tableRows;
    }

    /** Counts a row with a foreign text if it is old, and returns whether it is. */
    boolean leavesOut(ForeignRow row) {
        boolean isOld = tableRows.isOld(row);
        if (isOld) {
            rows.add(row.where());
            foreign.add(row.where() + " has " + LogText.quoted(row.code()));
        }
        return isOld;
    }

    @Override
    public void document(Document document, @Nullable ReportedAccount account) {
        Counter counter = counter(document);
        ofLatest = account;
        latestIsOld = isOld(counter, document, account);
        if (!latestIsOld) {
            to.document(document, account);
            return;
        }
        rows.add(document.where());
        // An application may use 0 or negative numbers for something else.
        if (definition.increment() < 0 || document.number() >= Math.min(1, definition.minValue())) {
            Document before = counter.lastOld;
            if (before != null
                    && isBefore(before.number() + definition.increment(), document.number())) {
                gaps.add("between " + shown(before) + " and " + shown(document));
            }
            counter.lastOld = document;
        }
    }

    @Override
    public void duplicate(Document document, Document first) {
        boolean isOld = isOld(counter(document), document, ofLatest);
        if (isOld) {
            rows.add(document.where());
            duplicates.add(shown(document) + " and " + first.where());
        } else if (latestIsOld) {
            latestIsOld = false;
            to.document(document, ofLatest);
        } else {
            to.duplicate(document, first);
        }
    }

    private boolean isOld(Counter counter, Document document, @Nullable ReportedAccount account) {
        if (account == null) {
            // The report lists a forgotten account, which also precedes the first one.
            return !reader.isForgotten(counter.series, counter.period, document.number())
                    && (tableRows.isOld(document) || endsTakeover(counter, document));
        }
        return Takeover.isRecordedIn(account)
                || (document.table() != Document.EXPORT && mayBeOld(counter, account));
    }

    /**
     * A range ends at a step of the sequence, and the last old number may lie before the next step.
     */
    private boolean endsTakeover(Counter counter, Document document) {
        ReportedAccount range = counter.range;
        return range != null
                && Takeover.isRecordedIn(range)
                && isBefore(document.number(), range.last() + definition.increment());
    }

    private static boolean mayBeOld(Counter counter, ReportedAccount account) {
        return account.state() == Account.State.SKIPPED
                && counter.precedesDraws
                && !Takeover.isMargin(account.reason());
    }

    @Override
    public void account(ReportedAccount account, boolean hasDocument) {
        Counter counter = counter(account.series(), account.period());
        if (Takeover.isRecordedIn(account)
                || (mayBeOld(counter, account)
                        && (hasDocument || Takeover.isUnexplained(account.reason())))) {
            counter.range = account;
        } else {
            if (!explainsOldNumber(account)) {
                if (scope.includes(account)) {
                    checkSeam(counter, account);
                }
                counter.precedesDraws = false;
            }
            counter.range = null;
        }
        counter.hasAccounts = true;
        to.account(account, hasDocument);
    }

    /** Whether a user has settled or voided a number that the numbering has not drawn. */
    private static boolean explainsOldNumber(ReportedAccount account) {
        return account.state() != Account.State.SKIPPED
                && account.isRestored()
                && RowKey.parse(account.key()) == null;
    }

    private void checkSeam(Counter counter, ReportedAccount first) {
        ReportedAccount range = counter.range;
        if (range != null && (counter.lastOld != null || Takeover.isRecordedIn(range))) {
            requireRow(counter, range.last());
        } else if (!counter.hasAccounts && counter.lastOld != null) {
            requireRow(counter, first.number() - definition.increment());
        }
    }

    private void requireRow(Counter counter, long seam) {
        Document last = counter.lastOld;
        if (!tableRows.hasTables() || (last != null && !isBefore(last.number(), seam))) {
            return;
        }
        String code =
                scope.numbering().codeIfKnown(counter.series, counter.period, Days.NONE, seam);
        report.addDiscrepancy(
                new Finding(
                        GAP,
                        counter.series,
                        counter.period,
                        seam,
                        Objects.requireNonNullElse(code, ""),
                        "",
                        "Nextval continues after this number, but "
                                + (last == null
                                        ? "no row has it"
                                        : "the old numbers end with " + shown(last))
                                + "; give the audit the table that has it. If no document has it, "
                                + (counter.range == null
                                        ? "insert a cancelled document with this number"
                                        : "void it with a reason")));
    }

    private Counter counter(Document document) {
        return counter(document.series(), definition.numbering().periodStart(document.day()));
    }

    private Counter counter(String series, int period) {
        Counter counter = current;
        if (counter == null || counter.period != period || !counter.series.equals(series)) {
            endCounter();
            counter = new Counter(series, period, !reader.hasForgotten(series, period));
            current = counter;
        }
        return counter;
    }

    /**
     * Ends the current counter, as is needed after the last account. One that has drawn nothing
     * since its takeover may have been archived as a whole.
     */
    void endCounter() {
        Counter counter = current;
        if (counter != null && counter.range != null && counter.lastOld != null) {
            requireRow(counter, counter.range.last());
        }
        current = null;
    }

    private boolean isBefore(long number, long other) {
        return definition.increment() > 0 ? number < other : number > other;
    }

    private static String shown(Document row) {
        return (row.code().isEmpty() ? Long.toString(row.number()) : row.code())
                + " in "
                + row.where();
    }

    /** Adds the old rows to the report, after the last document and the last account. */
    void describe() {
        if (rows.count() > 0) {
            report.notCompared(Counts.of(rows.count(), "row") + " from before the first account");
        }
        rows.note(report, "Old rows, which Nextval has not numbered");
        gaps.note(report, "Gaps among the old rows");
        duplicates.note(report, "Duplicates among the old rows");
        foreign.note(report, "Old rows whose texts do not fit the format");
    }
}
