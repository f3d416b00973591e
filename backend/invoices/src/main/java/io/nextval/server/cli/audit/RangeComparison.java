package io.nextval.server.cli.audit;

import io.nextval.server.auditreport.AuditReport;
import io.nextval.server.auditreport.AuditReport.Finding;
import io.nextval.server.auditreport.ReportScope;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.auditreport.ReportedSummaries.Uncompared;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.ranges.RangeDates;
import io.nextval.server.cli.documents.ranges.SummarizedRange;
import io.nextval.server.command.value.Summary;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.Days;

import org.jspecify.annotations.Nullable;

import java.util.IntSummaryStatistics;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Compares one summarized range with its documents, and adds it to the report. One thread.
 *
 * <p>It rebuilds an account for each number from what the summary proves, so that {@link
 * Comparison} applies the rules of whole accounts. A number without a document is a discrepancy
 * only if it is certainly in the scope and was settled before the audit began. If the summary
 * cannot tell, the number is undecided: the audit fails, and names what would decide it. So a
 * summary never makes an audit pass.
 */
final class RangeComparison {
    /** The limit on the dates that are tried for the text of a document without a date. */
    private static final int TEXT_DAYS_MAX = 366;

    private final Comparison comparison;
    private final KeyComparison keys;
    private final TableRows tableRows;
    private final AuditReport report;
    private final ReportScope scope;
    private final SummarizedRange range;
    private final ReportedAccount account;
    private final Summary summary;
    private final RangeDates dates;
    private final boolean overlaps;
    private final boolean cut;

    /** Whether a number may have been settled after the documents were read. */
    private final boolean recent;

    /** The documents in the scope. */
    private long compared;

    /** Whether a missing or wrong document of this range already fails the audit. */
    private boolean hasFailed;

    /** Whether an event log lacks some numbers of this range with good reason. */
    private boolean isPartlyPurged;

    RangeComparison(
            Comparison comparison,
            KeyComparison keys,
            TableRows tableRows,
            AuditReport report,
            ReportScope scope,
            SummarizedRange range,
            boolean recent) {
        this.comparison = comparison;
        this.keys = keys;
        this.tableRows = tableRows;
        this.report = report;
        this.scope = scope;
        this.range = range;
        account = range.account();
        summary = range.summary();
        dates = range.compareDates();
        overlaps = scope.includes(account);
        cut = scope.cuts(account);
        this.recent = recent;
    }

    void run() {
        boolean divided = cut && dates.outcome() == RangeDates.Outcome.KNOWN;
        if (!divided) {
            report.add(account);
        }
        for (int i = 0; i < range.size(); i++) {
            NumberedDocument document = range.document(i);
            if (divided) {
                report.add(single(i));
            }
            if (document != null && isInScope(i, document)) {
                compare(i, document);
            } else if (document != null) {
                comparison.countOutside(1);
            }
        }
        if (overlaps
                && IntStream.range(0, range.size()).anyMatch(i -> scope.includes(dates.day(i)))) {
            findMissing();
            compareDates();
            compareKeys();
        }
    }

    /** What is known about the account of one number. */
    private ReportedAccount single(int index) {
        long number = range.number(index);
        NumberedDocument document = range.document(index);
        int day = dates.day(index);
        String code =
                day == Days.NONE ? account.codeOf(scope.numbering(), number) : text(number, day);
        if (code.isEmpty() && document != null && document.statedDay() != Days.NONE) {
            code = text(number, document.day());
        }
        return new ReportedAccount(
                account.series(),
                account.period(),
                number,
                number,
                1,
                Account.State.SUMMARIZED,
                number == account.last() ? summary.lastKey() : "",
                code,
                day,
                "",
                account.drawnMillis(),
                "",
                0,
                "",
                null);
    }

    private String text(long number, int day) {
        return scope.numbering().lacksSecret()
                ? ""
                : Objects.requireNonNullElse(
                        scope.numbering()
                                .codeIfKnown(account.series(), account.period(), day, number),
                        "");
    }

    private boolean isInScope(int index, NumberedDocument document) {
        boolean dated = document.statedDay() != Days.NONE;
        if (dated && scope.includes(document.statedDay())) {
            return true;
        } else if (dates.day(index) != Days.NONE) {
            return scope.includes(dates.day(index));
        }
        return overlaps && (!cut || !dated || dates.excludes(document));
    }

    private void compare(int index, NumberedDocument document) {
        compared++;
        ReportedAccount single = single(index);
        if (!comparison.agrees(document, single)) {
            hasFailed = true;
        } else if (single.day() == Days.NONE) {
            compareWithRange(document, single);
        }
    }

    /** Compares a document whose number has no known date with the dates of the whole range. */
    private void compareWithRange(NumberedDocument document, ReportedAccount single) {
        if (tableRows.lacksDate(document, account)) {
            comparison.add(
                    Comparison.DIFFERENT_DATE,
                    document,
                    "it has no date, but " + range.name() + " were drawn for " + account.dates());
        } else if (dates.excludes(document)) {
            comparison.add(
                    Comparison.DIFFERENT_DATE,
                    document,
                    "it is dated "
                            + Days.text(document.statedDay())
                            + ", but "
                            + range.name()
                            + " were drawn for "
                            + account.dates());
        } else if (single.code().isEmpty() && !hasPossibleText(document)) {
            comparison.add(
                    Comparison.NO_ACCOUNT,
                    document,
                    "its text is of another date than "
                            + range.name()
                            + ", which were drawn for "
                            + account.dates());
        } else {
            return;
        }
        hasFailed = true;
    }

    private boolean hasPossibleText(NumberedDocument document) {
        return document.code().isEmpty()
                || !summary.hasDates()
                || range.spans(document.day())
                || summary.lastDay() - summary.firstDay() >= TEXT_DAYS_MAX
                || IntStream.rangeClosed(summary.firstDay(), summary.lastDay())
                        .anyMatch(day -> document.code().equals(text(document.number(), day)));
    }

    private void findMissing() {
        IntSummaryStatistics certain = certainlyInScope();
        int firstUndecided = -1;
        for (int i = 0; i <= range.size(); i++) {
            boolean isUndecided = false;
            boolean isMissing =
                    i < range.size() && range.document(i) == null && scope.includes(dates.day(i));
            if (isMissing && comparison.excuses(range.number(i), account)) {
                isPartlyPurged = true;
            } else if (isMissing) {
                hasFailed = true;
                isUndecided =
                        recent
                                || (dates.day(i) == Days.NONE
                                        && (i < certain.getMin() || i > certain.getMax()));
                if (!isUndecided) {
                    comparison.add(
                            Comparison.NO_DOCUMENT,
                            single(i),
                            "settled; it is among " + range.name());
                }
            }
            if (isUndecided && firstUndecided < 0) {
                firstUndecided = i;
            } else if (!isUndecided && firstUndecided >= 0) {
                report.summaries()
                        .addUndecided(
                                "no document",
                                account,
                                range.number(firstUndecided),
                                range.number(i - 1),
                                i - firstUndecided,
                                recent
                                        ? "may have been settled after the audit began; run it again"
                                        : "may lie outside the scope; " + howToWiden());
                firstUndecided = -1;
            }
        }
    }

    /** The indexes between which all numbers are in the scope, even if their dates are unknown. */
    private IntSummaryStatistics certainlyInScope() {
        int last = range.size() - 1;
        if (!cut) {
            return IntStream.of(0, last).summaryStatistics();
        }
        boolean ordered = scope.numbering().datesInOrder() && summary.hasDates();
        return IntStream.rangeClosed(0, ordered ? last : -1)
                .filter(
                        i -> {
                            int day =
                                    i == 0
                                            ? summary.firstDay()
                                            : i == last
                                                    ? summary.lastDay()
                                                    : statedDay(range.document(i));
                            return day != Days.NONE && scope.includes(day);
                        })
                .summaryStatistics();
    }

    private static int statedDay(@Nullable NumberedDocument document) {
        return document == null ? Days.NONE : document.statedDay();
    }

    private void compareDates() {
        if (!summary.hasDates()) {
            return;
        }
        long dated =
                range.documents().filter(document -> document.statedDay() != Days.NONE).count();
        long undated = range.documents().count() - dated;
        if (dates.outcome() == RangeDates.Outcome.DIFFERENT) {
            comparison.countDates(Math.max(0, compared - undated));
            addRange(Comparison.DIFFERENT_DATE, differ("dates"));
        } else if (dates.outcome() == RangeDates.Outcome.UNKNOWN) {
            boolean isComplete = dated + undated == range.size();
            report.summaries()
                    .add(
                            undated > 0
                                    ? Uncompared.NO_DATES
                                    : isComplete
                                            ? Uncompared.WRONG_DATES
                                            : Uncompared.DATES_OF_MISSING,
                            account);
            if (dated > 0) {
                addUndecided(
                        "dates not compared",
                        undated > 0
                                ? "the digest needs the date of each document; give all of them their dates"
                                : "documents have dates that the range cannot have, so a difference may lie outside the scope; "
                                        + howToWiden());
            }
        } else if (undated == range.size()) {
            report.summaries().add(Uncompared.NO_DATES, account);
        }
    }

    private void compareKeys() {
        if (keys.isIgnored()) {
            if (summary.keyDigest() != null) {
                report.summaries().add(Uncompared.IGNORED_KEYS, account);
            }
            return;
        }
        switch (keys.compare(range)) {
            case SAME -> comparison.countKeys(compared);
            case DIFFERENT -> {
                comparison.countKeys(compared);
                addRange(Comparison.DIFFERENT_KEY, differ("keys") + ". " + keys.advice(range));
            }
            case UNKNOWN_NAME ->
                    addUndecided(
                            "keys not compared",
                            "the ids of the documents do not give the digest under any known prefix"
                                    + (cut
                                            ? ", and a difference may lie outside the scope; the range needs "
                                                    + scope.optionsAround(account)
                                            : "")
                                    + ". "
                                    + keys.advice(range));
            case NOT_GIVEN -> report.summaries().add(Uncompared.NO_KEYS, account);
            case PARTLY_GIVEN -> {
                report.summaries().add(Uncompared.NO_KEYS, account);
                addUndecided(
                        "keys not compared",
                        "the digest needs the key of each document; give all of them their keys, or add --ignore-keys");
            }
            case INCOMPLETE -> {
                report.summaries().add(Uncompared.KEYS_OF_MISSING, account);
                if (!isPartlyPurged) {
                    addUndecided(
                            "keys not compared",
                            "the digest needs documents that are missing, and lie outside the scope; "
                                    + howToWiden()
                                    + ", or add --ignore-keys");
                }
            }
            case DRAWN_WITHOUT_KEYS -> checkUnknownKeys();
        }
    }

    /** Reports what the whole accounts would, although a summarized number takes no key. */
    private void checkUnknownKeys() {
        for (int i = 0; i < range.size(); i++) {
            NumberedDocument document = range.document(i);
            if (document != null && !document.key().isEmpty() && isInScope(i, document)) {
                comparison.add(
                        Comparison.UNKNOWN_KEY,
                        document,
                        range.name()
                                + " were drawn without keys; leave the keys out, or add --ignore-keys");
            }
        }
    }

    private String differ(String what) {
        return "the "
                + what
                + " of the documents do not give the digest of "
                + range.name()
                + ", so at least one of them differs"
                + (cut
                        ? ". It may lie outside the scope; the range needs "
                                + scope.optionsAround(account)
                        : "");
    }

    private String howToWiden() {
        return "give the documents of "
                + range.name()
                + ", which need "
                + scope.optionsAround(account);
    }

    /** Fails the audit for the whole range, unless a more exact finding already does. */
    private void addUndecided(String problem, String detail) {
        if (!hasFailed) {
            hasFailed = true;
            report.summaries()
                    .addUndecided(
                            problem,
                            account,
                            account.number(),
                            account.last(),
                            account.count(),
                            detail);
        }
    }

    /**
     * The finding has no number, because the range's first document is no more suspect than any.
     */
    private void addRange(String problem, String detail) {
        hasFailed = true;
        report.addDiscrepancy(
                new Finding(problem, account.series(), account.period(), null, "", "", detail));
    }
}
