package io.nextval.server.cli.audit;

import io.nextval.numbering.RowKey;
import io.nextval.server.auditreport.AuditReport;
import io.nextval.server.auditreport.AuditReport.Finding;
import io.nextval.server.auditreport.Counts;
import io.nextval.server.auditreport.ReportScope;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.documents.DocumentJoin;
import io.nextval.server.cli.documents.FirstAccounts;
import io.nextval.server.cli.documents.FirstAccounts.Age;
import io.nextval.server.cli.documents.ForeignRow;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.Takeover;
import io.nextval.server.cli.documents.source.UnnumberedRows;
import io.nextval.server.command.value.Summary;
import io.nextval.server.instruments.LogText;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;

/**
 * Keeps the rows that an earlier system has numbered away from the comparison, and checks that
 * Nextval continues their numbers. It shows their gaps and duplicates, which are no discrepancies.
 * One thread.
 *
 * <p>In a table with a recorded takeover, the cluster's ranges and {@link RecordedTakeovers} say
 * which rows are old. For any other, {@link FirstAccounts} infers it. A counter's old numbers lie
 * before its first account, or in an <i>old range</i>: a skipped range that {@code nextval attach}
 * has recorded, or one before the first draw. The <i>seam</i> is the last old number. It must be on
 * a row if the counter has old rows, or if {@code nextval attach} has seen some. A margin is no old
 * range, and neither is a range that has a user's reason and no rows, because both explain their
 * numbers.
 */
final class OldNumbers implements DocumentJoin.Visitor {
    private static final String GAP = "gap at the takeover";

    private final DocumentJoin.Visitor to;
    private final AuditReport report;
    private final ReportScope scope;
    private final SequenceDefinition definition;
    private final AccountReader reader;
    private final FirstAccounts firstAccounts;
    private final boolean hasTables;
    private final LongPredicate mayBePurged;
    private final RecordedTakeovers recorded;
    private final Examples rows = new Examples();
    private final Examples gaps = new Examples();
    private final Examples duplicates = new Examples();
    private final Examples foreign = new Examples();
    private @Nullable Counter current;

    /** The account of the latest document, which its duplicates have too. */
    private @Nullable ReportedAccount ofLatest;

    private boolean latestIsOld;

    /** The date of the document that has the first number of the next account. */
    private int dayOfFirst = Days.NONE;

    /** What has been seen of one counter. */
    private static final class Counter {
        final String series;
        final int period;
        boolean precedesDraws;
        boolean hasAccounts;
        @Nullable NumberedDocument lastOld;

        /** The last number that has an account of its own. It is no gap between two takeovers. */
        @Nullable Long lastAccounted;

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
            FirstAccounts firstAccounts,
            List<UnnumberedRows> tables,
            LongPredicate mayBePurged) {
        this.to = to;
        this.report = report;
        this.scope = scope;
        this.definition = definition;
        this.reader = reader;
        this.firstAccounts = firstAccounts;
        this.mayBePurged = mayBePurged;
        this.hasTables = !tables.isEmpty();
        this.recorded = new RecordedTakeovers(tables);
    }

    /** Takes a row with a foreign text unless it is certainly new, and returns whether it has. */
    boolean takes(ForeignRow row) {
        Age age = ageOf(row);
        if (age == Age.UNKNOWN && firstAccounts.hasIssued()) {
            report.addUnchecked(
                    new Finding(
                            "row of unknown age",
                            row.series(),
                            Days.NONE,
                            null,
                            row.code(),
                            row.rowKey(),
                            row.where()
                                    + ": "
                                    + LogText.quoted(row.code())
                                    + " does not fit the sequence's format, and nothing shows that the row is older than Nextval; if it is, exclude it with where in the table's description"));
        } else if (age != Age.NEW) {
            addOld(row.table(), row.rowKey(), row.where());
            foreign.add(row.where() + " has " + LogText.quoted(row.code()));
        }
        return age != Age.NEW;
    }

    /** Takes a row that lacks its date or its series if it is old, and returns whether it is. */
    boolean takesUnplaced(ForeignRow row) {
        boolean isOld = ageOf(row) == Age.OLD;
        if (isOld) {
            addOld(row.table(), row.rowKey(), row.where());
        }
        return isOld;
    }

    private Age ageOf(ForeignRow row) {
        if (!recorded.has(row.table())) {
            return firstAccounts.ageOf(row);
        }
        return recorded.rulesOut(row.table(), row.rowKey()) ? Age.NEW : Age.OLD;
    }

    private void addOld(int table, String rowKey, String where) {
        rows.add(where);
        recorded.count(table, rowKey, where);
    }

    /** A user who has voided the number for the row's sake has accepted the row. */
    private void addOld(NumberedDocument document) {
        if (ofLatest != null && ofLatest.state() == Account.State.VOID) {
            rows.add(document.where());
        } else if (!recorded.rulesOut(document.table(), document.rowKey())) {
            addOld(document.table(), document.rowKey(), document.where());
        } else if (scope.includes(document.statedDay())) {
            report.addDiscrepancy(
                    new Finding(
                            RecordedTakeovers.NOT_DRAWN,
                            document.series(),
                            definition.numbering().periodStart(document.day()),
                            document.number(),
                            document.code(),
                            document.rowKey(),
                            document.where()
                                    + ": Nextval has not drawn its number. "
                                    + RecordedTakeovers.REMEDY));
        }
    }

    @Override
    public void document(NumberedDocument document, @Nullable ReportedAccount account) {
        Counter counter = counter(document);
        ofLatest = account;
        latestIsOld = isOld(document, account);
        if (account != null && document.number() == account.number()) {
            dayOfFirst = document.statedDay();
        }
        if (!latestIsOld) {
            to.document(document, account);
            return;
        }
        addOld(document);
        if (account != null && account.state() == Account.State.VOID) {
            return;
        }
        // An application may use 0 or negative numbers for something else.
        if (definition.increment() < 0 || document.number() >= Math.min(1, definition.minValue())) {
            NumberedDocument before = counter.lastOld;
            if (before == null
                    && account != null
                    && Takeover.isRecordedIn(account)
                    && account.number() != document.number()) {
                gaps.add("before " + shown(document));
            } else if (before != null
                    && isApart(before.number(), document)
                    && (counter.lastAccounted == null
                            || isApart(counter.lastAccounted, document))) {
                gaps.add("between " + shown(before) + " and " + shown(document));
            }
            counter.lastOld = document;
        }
    }

    private boolean isApart(long earlier, NumberedDocument document) {
        return isBefore(earlier + definition.increment(), document.number());
    }

    @Override
    public void duplicate(NumberedDocument document, NumberedDocument first) {
        // Such a void accepts one row.
        boolean isOld =
                isOld(document, ofLatest)
                        && !(ofLatest != null && ofLatest.state() == Account.State.VOID);
        if (isOld) {
            addOld(document);
            duplicates.add(shown(document) + " and " + first.where());
        } else if (latestIsOld && !isOld(document, ofLatest)) {
            latestIsOld = false;
            to.document(document, ofLatest);
        } else {
            to.duplicate(document, first);
        }
    }

    /** The user selects the rows of an export, so only a recorded takeover excuses one. */
    private boolean isOld(NumberedDocument document, @Nullable ReportedAccount account) {
        if (account != null && account.state() != Account.State.SKIPPED) {
            return Takeover.isTaken(account);
        }
        return document.table() == NumberedDocument.EXPORT
                ? firstAccounts.isTakenOver(document)
                : firstAccounts.isOld(document)
                        || (!recorded.has(document.table()) && firstAccounts.seemsOld(document));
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
                || (mayBeOld(counter, account) && (hasDocument || account.lacksReason()))) {
            counter.range = account;
        } else {
            if (!explainsOldNumber(account)) {
                int day = account.summary() == null ? account.day() : firstDay(account.summary());
                if (scope.includes(account) && scope.includes(day)) {
                    checkSeam(counter, account, day);
                }
                counter.precedesDraws = false;
                counter.lastAccounted = account.last();
            }
            counter.range = null;
        }
        counter.hasAccounts = true;
        dayOfFirst = Days.NONE;
        to.account(account, hasDocument);
    }

    /** The date of a range's first number. Its earliest date may be that of a later one. */
    private int firstDay(Summary range) {
        return dayOfFirst >= range.firstDay() && dayOfFirst <= range.lastDay()
                ? dayOfFirst
                : range.firstDay();
    }

    /** Whether a user has settled or voided a number that the numbering has not drawn. */
    private static boolean explainsOldNumber(ReportedAccount account) {
        return account.state() != Account.State.SKIPPED
                && account.isRestored()
                && RowKey.parse(account.key()) == null;
    }

    private void checkSeam(Counter counter, ReportedAccount first, int day) {
        ReportedAccount range = counter.range;
        if (range != null && (counter.lastOld != null || Takeover.isRecordedIn(range))) {
            requireRow(counter, range.last(), day);
        } else if (!counter.hasAccounts && counter.lastOld != null) {
            requireRow(counter, first.number() - definition.increment(), day);
        }
    }

    /**
     * Reports a seam that is on no row.
     *
     * @param day that of Nextval's first number, if there is one
     */
    private void requireRow(Counter counter, long seam, int day) {
        NumberedDocument last = counter.lastOld;
        if (!hasTables
                || mayBePurged.test(seam)
                || (last != null && !isBefore(last.number(), seam))) {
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
                                + ". If that row is in another database or an archive, give it with  "
                                + (counter.range != null && Takeover.isRecordedIn(counter.range)
                                        ? "--documents or "
                                        : "")
                                + "--table-file"
                                + (day == Days.NONE
                                        ? ""
                                        : ", or audit --from " + Days.text(day + 1))
                                + ". If no document has it, "
                                + (counter.range == null
                                        ? "insert a cancelled document with this number"
                                        : "void it with a reason")));
    }

    private Counter counter(NumberedDocument document) {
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

    /** Ends the current counter, as is needed after the last account. */
    void endCounter() {
        Counter counter = current;
        if (counter != null
                && counter.range != null
                && (counter.lastOld != null
                        || (Takeover.isRecordedIn(counter.range)
                                && scope.includesCounter(counter.series, counter.period)))) {
            requireRow(counter, counter.range.last(), Days.NONE);
        }
        current = null;
    }

    private boolean isBefore(long number, long other) {
        return definition.increment() > 0 ? number < other : number > other;
    }

    private static String shown(NumberedDocument row) {
        return (row.code().isEmpty() ? Long.toString(row.number()) : row.code())
                + " in "
                + row.where();
    }

    /** Adds the old rows to the report, after the last document and the last account. */
    void describe() {
        recorded.check(report);
        if (rows.count() > 0) {
            report.notCompared(Counts.of(rows.count(), "row") + " from before the first account");
        }
        if (gaps.count() + duplicates.count() > 0) {
            report.explain(
                    "The old rows have %s and %s. These date from before Nextval, so they do not fail the audit."
                            .formatted(
                                    Counts.of(gaps.count(), "gap"),
                                    Counts.of(duplicates.count(), "duplicate")));
        }
        rows.note(report, "Old rows, which Nextval has not numbered");
        gaps.note(report, "Gaps among the old rows");
        duplicates.note(report, "Duplicates among the old rows");
        foreign.note(report, "Old rows whose texts do not fit the format");
    }
}
