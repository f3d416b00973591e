package io.nextval.server.cli.audit;

import io.nextval.server.auditreport.AuditReport;
import io.nextval.server.auditreport.AuditReport.Finding;
import io.nextval.server.auditreport.ReportScope;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.documents.DocumentJoin;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.Takeover;
import io.nextval.server.cli.documents.ranges.SummarizedRange;
import io.nextval.server.cli.documents.source.Documents;
import io.nextval.server.instruments.LogText;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.Days;

import org.jspecify.annotations.Nullable;

import java.util.Locale;
import java.util.Objects;

/**
 * Decides which accounts and documents are discrepancies, and adds them and the accounts to a
 * report. One thread.
 */
final class Comparison implements Documents.Sink, DocumentJoin.Visitor {
    static final String NO_ACCOUNT = "document without an account";
    static final String NO_DOCUMENT = "settled number without a document";
    static final String DIFFERENT_DATE = "different date";
    static final String DIFFERENT_KEY = "different key";
    static final String UNKNOWN_KEY = "unknown key";

    private static final String NOT_DRAWN =
            "the number was not drawn since the sequence keeps accounts";

    private final AuditReport report;
    private final ReportScope scope;
    private final DocumentJoin join;
    private final AccountReader reader;
    private final TableRows tableRows;
    private final WaitingRows waiting;
    private final KeyComparison keyComparison;

    /** Null unless the documents are the events of a log. */
    private final @Nullable DeletedEvents deleted;

    private final long beganMillis;
    private final OpenNumbers open;
    private final NotCompared notCompared;

    /** Whether the latest document is void; an account follows its document. */
    private boolean documentIsVoid;

    /** The summarized range whose documents are arriving. */
    private @Nullable SummarizedRange range;

    private @Nullable NumberedDocument previous;
    private long wrongDocuments;
    private long documents;
    private long outside;
    private long texts;
    private long dates;
    private long keys;
    private long backdated;

    Comparison(
            AuditReport report,
            ReportScope scope,
            DocumentJoin join,
            AccountReader reader,
            KeyComparison keyComparison,
            TableRows tableRows,
            WaitingRows waiting,
            @Nullable DeletedEvents deleted,
            long beganMillis,
            long openLimitMillis) {
        this.report = report;
        this.scope = scope;
        this.join = join;
        this.reader = reader;
        this.keyComparison = keyComparison;
        this.tableRows = tableRows;
        this.waiting = waiting;
        this.deleted = deleted;
        this.beganMillis = beganMillis;
        open = new OpenNumbers(report, beganMillis, openLimitMillis);
        notCompared = new NotCompared(scope.numbering());
    }

    /** A row whose date is in the scope is checked even if its text is of another period. */
    @Override
    public void document(NumberedDocument document) {
        if (scope.includesCounter(document.series(), join.period(document))) {
            join.add(document);
            if (deleted != null) {
                deleted.add(document);
            }
        } else if (document.dateContradictsText()
                && scope.includes(document.statedDay())
                && scope.includesCounter(document.series(), Days.NONE)) {
            documents++;
            addContradiction(document);
        } else {
            outside++;
        }
    }

    @Override
    public boolean foreignCode(String where, String series, int day, String code, String key) {
        if (scope.includes(series, day)) {
            documents++;
            report.addDiscrepancy(
                    new Finding(
                            NO_ACCOUNT,
                            series,
                            Days.NONE,
                            null,
                            code,
                            key,
                            where
                                    + ": "
                                    + LogText.quoted(code)
                                    + " does not fit the sequence's format"));
        } else {
            outside++;
        }
        return true;
    }

    @Override
    public void account(ReportedAccount account, boolean hasDocument) {
        open.pass(account);

        if (account.summary() != null) {
            if (deleted != null && deleted.excusesAll(account)) {
                report.add(account);
            } else {
                compare(range(account));
            }
            range = null;
            return;
        }
        report.add(account);
        if (!scope.includes(account)) {
            return;
        }
        String awaitedBy = hasDocument ? null : waiting.rowOf(account);
        if (account.state() == Account.State.SETTLED
                && !hasDocument
                && account.endedMillis() < beganMillis
                && (awaitedBy != null || !excuses(account.number(), account))) {
            add(
                    NO_DOCUMENT,
                    account,
                    "settled"
                            + report.at(account.endedMillis(), account.endedBy())
                            + (awaitedBy == null
                                    ? ""
                                    : "; "
                                            + awaitedBy
                                            + " has its key, and has lost the number, which the numbering stores again"));
        } else if (account.state() == Account.State.OPEN && awaitedBy != null) {
            open.checkAwaited(account, awaitedBy);
        } else if (account.state() == Account.State.OPEN) {
            open.check(
                    account,
                    !hasDocument
                            ? OpenNumbers.Row.NONE
                            : documentIsVoid ? OpenNumbers.Row.VOID : OpenNumbers.Row.STORED);
        }
    }

    /** Takes a settled number without a document, and returns whether an event log may lack it. */
    boolean excuses(long number, ReportedAccount account) {
        return deleted != null && deleted.excuses(number, account.endedMillis() >= beganMillis);
    }

    boolean mayBePurged(long number) {
        return deleted != null && deleted.isAmongOldest(number);
    }

    private SummarizedRange range(ReportedAccount account) {
        if (range == null) {
            range = new SummarizedRange(scope.numbering(), account);
        }
        return range;
    }

    private void compare(SummarizedRange summarized) {
        if (scope.includes(summarized.account())
                || summarized
                        .documents()
                        .anyMatch(
                                document ->
                                        document.statedDay() != Days.NONE
                                                && scope.includes(document.statedDay()))) {
            // In an event log, the number tells whether it was settled before the audit began.
            boolean recent = deleted == null && summarized.account().endedMillis() >= beganMillis;
            new RangeComparison(this, keyComparison, tableRows, report, scope, summarized, recent)
                    .run();
        } else {
            report.add(summarized.account());
            countOutside(summarized.documents().count());
        }
    }

    /** Compares a document in the scope with the account that was rebuilt from a summary. */
    boolean agrees(NumberedDocument document, ReportedAccount rebuilt) {
        documentIsVoid = document.state() == Account.State.VOID;
        documents++;
        long before = wrongDocuments;
        compare(document, rebuilt);
        boolean agrees = wrongDocuments == before;
        checkOrder(document);
        return agrees;
    }

    void countOutside(long rows) {
        outside += rows;
    }

    /** Counts dates that were compared through a digest only. */
    void countDates(long count) {
        dates += count;
    }

    /** Counts keys that were compared through a digest. */
    void countKeys(long count) {
        keys += count;
    }

    @Override
    public void document(NumberedDocument document, @Nullable ReportedAccount account) {
        if (account != null && account.summary() != null) {
            if (!range(account).add(document)) {
                addBetweenSteps(document);
            }
            return;
        }
        documentIsVoid = document.state() == Account.State.VOID;
        // Without a date of its own, a document may be of any day in its period.
        boolean dated = document.statedDay() != Days.NONE;
        if (account == null
                ? !scope.includes(document.statedDay()) && !document.dateContradictsText()
                : !scope.includes(account) && !(dated && scope.includes(document.statedDay()))) {
            outside++;
            return;
        }
        documents++;
        if (account != null) {
            compare(document, account);
        } else if (reader.isForgotten(
                document.series(), join.period(document), document.number())) {
            report.addUnchecked(
                    finding(
                            "forgotten account",
                            document,
                            "forget() has deleted its account; leave the row out, or audit from a later date"));
        } else {
            add(
                    NO_ACCOUNT,
                    document,
                    reader.mayBeFreed(document.series(), join.period(document))
                            ? "the closed period has no such counter: it issued no numbers, or all of its accounts were forgotten"
                            : NOT_DRAWN);
        }
        checkOrder(document);
    }

    /** Takes a document whose number lies between two numbers of a summarized range. */
    private void addBetweenSteps(NumberedDocument document) {
        if (scope.includes(document.statedDay()) || document.dateContradictsText()) {
            documents++;
            add(NO_ACCOUNT, document, NOT_DRAWN);
        } else {
            outside++;
        }
    }

    private void compare(NumberedDocument document, ReportedAccount account) {
        boolean whole = account.state() != Account.State.SUMMARIZED;
        texts += document.code().isEmpty() || (!whole && account.code().isEmpty()) ? 0 : 1;
        dates += document.hasDateToCompare(account) ? 1 : 0;
        KeyComparison.Match key = keyComparison.compare(document, account);
        boolean keyCompared = whole && key != KeyComparison.Match.NOT_COMPARED;
        keys += keyCompared ? 1 : 0;
        notCompared.add(document, account, keyCompared);
        if (account.state() == Account.State.SKIPPED) {
            if (deleted != null
                    && Takeover.coversLostNumbers(account.reason())
                    && deleted.excusesLackOfAccount(document)) {
                return;
            }
            add(
                    NO_ACCOUNT,
                    document,
                    "the number was skipped ("
                            + account.reason()
                            + "); nextval reconcile adds its account");
        } else if (!document.code().isEmpty()
                && !account.code().isEmpty()
                && !document.code().equals(account.code())) {
            add(NO_ACCOUNT, document, "its number was issued as " + account.code());
        } else if (account.state() == Account.State.VOID
                && document.state() != Account.State.VOID) {
            add(
                    "void number on a document",
                    document,
                    "voided"
                            + report.at(account.endedMillis(), account.endedBy())
                            + ": "
                            + account.reason());
        } else if (account.isSettled() && document.state() == Account.State.VOID) {
            add(
                    "settled number on a void document",
                    document,
                    "settled" + report.at(account.endedMillis(), account.endedBy()));
        } else if (key == KeyComparison.Match.DIFFERENT) {
            add(DIFFERENT_KEY, document, "the number was drawn with the key " + account.key());
        } else if (whole && key == KeyComparison.Match.UNKNOWN_TO_ACCOUNT && !documentIsVoid) {
            add(
                    UNKNOWN_KEY,
                    document,
                    "the account has no key, so a retry would get a second number; nextval reconcile adds it");
        } else if (tableRows.lacksDate(document, account)) {
            add(
                    DIFFERENT_DATE,
                    document,
                    "it has no date, but the number was drawn for " + Days.text(account.day()));
        } else if (document.hasOtherDateThan(account)) {
            add(
                    DIFFERENT_DATE,
                    document,
                    "it is dated "
                            + Days.text(document.statedDay())
                            + ", but the number was drawn for "
                            + Days.text(account.day()));
        } else if (document.dateContradictsText()) {
            addContradiction(document);
        }
    }

    private void addContradiction(NumberedDocument document) {
        add(
                DIFFERENT_DATE,
                document,
                "it is dated " + Days.text(document.statedDay()) + ", which does not fit its text");
    }

    private void checkOrder(NumberedDocument document) {
        if (document.statedDay() == Days.NONE || documentIsVoid) {
            return;
        }
        NumberedDocument before = previous;
        previous = document;
        if (before != null
                && before.series().equals(document.series())
                && join.period(before) == join.period(document)
                && before.statedDay() > document.statedDay()) {
            backdated++;
            if (scope.numbering().datesInOrder()) {
                add(
                        "date out of order",
                        document,
                        "it is dated "
                                + Days.text(document.statedDay())
                                + ", but number "
                                + before.number()
                                + " is dated "
                                + Days.text(before.statedDay()));
            }
        }
    }

    @Override
    public void duplicate(NumberedDocument document, NumberedDocument first) {
        if (scope.includes(document.statedDay()) || scope.includes(first.statedDay())) {
            documents++;
            add("duplicate", document, document.duplicates(first));
        } else {
            outside++;
        }
    }

    /** Tells the report what was compared, after the last document. */
    void describe(String names, Documents sources) {
        report.compared(
                String.format(
                        Locale.ROOT,
                        "Compared with %s. Documents: %,d; %s.",
                        names,
                        documents,
                        report.findings()));
        report.note(
                String.format(
                        Locale.ROOT,
                        "Besides numbers and states, the audit compared texts: %,d; dates: %,d%s; keys: %,d.",
                        texts,
                        dates,
                        scope.numbering().needsDate() ? "" : " (the sequence records none)",
                        keys));
        notCompared.describe(report, sources, join.declaredLineItems());

        open.describe();
        if (previous != null) {
            report.note(
                    backdated == 0
                            ? "In each counter, the dates are in the order of the numbers."
                            : "Documents with an earlier date than the number before: "
                                    + backdated
                                    + (scope.numbering().datesInOrder()
                                            ? "."
                                            : ". The sequence allows that."));
        }
        if (outside > 0) {
            report.note(
                    String.format(
                            Locale.ROOT,
                            "Rows outside the scope, which were not compared: %,d.",
                            outside));
        }
    }

    void add(String problem, ReportedAccount account, String detail) {
        report.addDiscrepancy(Finding.of(problem, account, detail));
    }

    void add(String problem, NumberedDocument document, String detail) {
        wrongDocuments++;
        report.addDiscrepancy(finding(problem, document, detail));
    }

    private Finding finding(String problem, NumberedDocument document, String detail) {
        String code =
                document.code().isEmpty()
                        ? scope.numbering()
                                .codeIfKnown(
                                        document.series(),
                                        join.period(document),
                                        document.day(),
                                        document.number())
                        : document.code();
        return new Finding(
                problem,
                document.series(),
                join.period(document),
                document.number(),
                Objects.requireNonNullElse(code, ""),
                document.key().isEmpty() ? document.rowKey() : document.key(),
                document.where() + ": " + detail);
    }
}
