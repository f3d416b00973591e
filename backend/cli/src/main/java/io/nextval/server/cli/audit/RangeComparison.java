package io.nextval.server.cli.audit;

import io.nextval.server.cli.documents.Document;
import io.nextval.server.command.Summary;
import io.nextval.server.monitoring.report.AuditReport;
import io.nextval.server.monitoring.report.AuditReport.Finding;
import io.nextval.server.monitoring.report.ReportScope;
import io.nextval.server.monitoring.report.ReportedAccount;
import io.nextval.server.monitoring.report.ReportedSummaries.Uncompared;
import io.nextval.server.state.view.Account;
import io.nextval.sql.Days;

import org.jspecify.annotations.Nullable;

import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Compares one summarized range with its documents, and adds it to the report. One thread.
 *
 * <p>It rebuilds an account for each number from what the summary proves, so that {@link
 * Comparison} applies the rules of whole accounts. A number without a document is a discrepancy
 * only if it is certainly in the scope and was settled before the audit began. If the summary
 * cannot tell, the report lists the number as left out, and does not say that the documents agree.
 */
final class RangeComparison {
    /** The limit on the dates that are tried for the text of a document without a date. */
    private static final int TEXT_DAYS_MAX = 366;

    private final Comparison comparison;
    private final KeyedRanges keyedRanges;
    private final AuditReport report;
    private final ReportScope scope;
    private final RangeDocuments range;
    private final ReportedAccount account;
    private final Summary summary;
    private final RangeDates dates;
    private final boolean overlaps;
    private final boolean cut;

    /** Whether a number may have been settled after the documents were read. */
    private final boolean recent;

    /** The documents in the scope. */
    private long compared;

    RangeComparison(
            Comparison comparison,
            KeyedRanges keyedRanges,
            AuditReport report,
            ReportScope scope,
            RangeDocuments range,
            long beganMillis) {
        this.comparison = comparison;
        this.keyedRanges = keyedRanges;
        this.report = report;
        this.scope = scope;
        this.range = range;
        account = range.account();
        summary = range.summary();
        dates = new RangeDates(scope.numbering(), range);
        overlaps = scope.includes(account);
        cut = scope.cuts(account);
        recent = account.endedMillis() >= beganMillis;
    }

    void run() {
        boolean divided = cut && dates.outcome() == RangeDates.Outcome.KNOWN;
        if (!divided) {
            report.add(account);
        }
        for (int i = 0; i < range.size(); i++) {
            Document document = range.document(i);
            if (divided) {
                report.add(single(i));
            }
            if (document != null && isInScope(i, document)) {
                compare(i, document);
            } else if (document != null) {
                comparison.countOutside(1);
            }
        }
        if (overlaps) {
            findMissing();
            compareDates();
            compareKeys();
        }
    }

    /** What is known about the account of one number. */
    private ReportedAccount single(int index) {
        long number = range.number(index);
        Document document = range.document(index);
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
                "");
    }

    private String text(long number, int day) {
        return scope.numbering().lacksSecret()
                ? ""
                : Objects.requireNonNullElse(
                        scope.numbering()
                                .codeIfKnown(account.series(), account.period(), day, number),
                        "");
    }

    private boolean isInScope(int index, Document document) {
        boolean dated = document.statedDay() != Days.NONE;
        if (dated && scope.includes(document.statedDay())) {
            return true;
        } else if (dates.day(index) != Days.NONE) {
            return scope.includes(dates.day(index));
        }
        return overlaps && (!cut || !dated || dates.excludes(document));
    }

    private void compare(int index, Document document) {
        compared++;
        ReportedAccount single = single(index);
        if (!comparison.agrees(document, single) || single.day() != Days.NONE) {
            return;
        }
        if (dates.excludes(document)) {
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
        }
    }

    private boolean hasPossibleText(Document document) {
        return document.code().isEmpty()
                || !summary.hasDates()
                || range.spans(document.day())
                || summary.lastDay() - summary.firstDay() >= TEXT_DAYS_MAX
                || IntStream.rangeClosed(summary.firstDay(), summary.lastDay())
                        .anyMatch(day -> document.code().equals(text(document.number(), day)));
    }

    private void findMissing() {
        IntSummaryStatistics certain = certainlyInScope();
        int firstLeftOut = -1;
        for (int i = 0; i <= range.size(); i++) {
            boolean leftOut = false;
            if (i < range.size() && range.document(i) == null && scope.includes(dates.day(i))) {
                leftOut =
                        recent
                                || (dates.day(i) == Days.NONE
                                        && (i < certain.getMin() || i > certain.getMax()));
                if (!leftOut) {
                    comparison.add(
                            Comparison.NO_DOCUMENT,
                            single(i),
                            "settled; it is among " + range.name());
                }
            }
            if (leftOut && firstLeftOut < 0) {
                firstLeftOut = i;
            } else if (!leftOut && firstLeftOut >= 0) {
                report.summaries()
                        .leaveOut(
                                account,
                                range.number(firstLeftOut),
                                range.number(i - 1),
                                i - firstLeftOut,
                                recent
                                        ? "may have been settled after the audit began; run it again"
                                        : "may lie outside the scope; give the documents of "
                                                + range.name()
                                                + ", or widen the scope");
                firstLeftOut = -1;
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

    private static int statedDay(@Nullable Document document) {
        return document == null ? Days.NONE : document.statedDay();
    }

    private void compareDates() {
        if (!summary.hasDates()) {
            return;
        }
        long undated =
                range.documents().filter(document -> document.statedDay() == Days.NONE).count();
        if (dates.outcome() == RangeDates.Outcome.DIFFERENT) {
            comparison.countDates(Math.max(0, compared - undated));
            addRange(Comparison.DIFFERENT_DATE, "dates");
        } else if (dates.outcome() == RangeDates.Outcome.UNKNOWN) {
            report.summaries()
                    .add(
                            undated > 0
                                    ? Uncompared.NO_DATES
                                    : !range.isComplete()
                                            ? Uncompared.DATES_OF_MISSING
                                            : Uncompared.WRONG_DATES,
                            account);
        } else if (undated == range.size()) {
            report.summaries().add(Uncompared.NO_DATES, account);
        }
    }

    private void compareKeys() {
        Long digest = summary.keyDigest();
        List<Document> keyed =
                range.documents().filter(document -> !key(document).isEmpty()).toList();
        if (digest == null) {
            if (!keyed.isEmpty()) {
                report.summaries().add(Uncompared.DRAWN_WITHOUT_KEYS, account);
            }
        } else if (keyed.size() < range.size()) {
            report.summaries()
                    .add(
                            keyed.size() < range.documents().count()
                                    ? Uncompared.NO_KEYS
                                    : Uncompared.KEYS_OF_MISSING,
                            account);
        } else if (keyed.stream().mapToLong(this::keyTerm).sum() == digest) {
            comparison.countKeys(compared);
            keyedRanges.agrees(range);
        } else if (keyed.stream().allMatch(document -> document.rowKey().isEmpty())
                || keyedRanges.mustAgree(range)) {
            comparison.countKeys(compared);
            addRange(Comparison.DIFFERENT_KEY, "keys");
        }
    }

    private static String key(Document document) {
        return document.key().isEmpty() ? document.rowKey() : document.key();
    }

    /** The last key may be known. It was then compared directly, and is not reported twice. */
    private long keyTerm(Document document) {
        boolean known =
                document.number() == account.last()
                        && !summary.lastKey().isEmpty()
                        && (document.rowKey().isEmpty()
                                || !Document.rowKeyOf(summary.lastKey()).isEmpty());
        return Summary.hashOfKey(document.number(), known ? summary.lastKey() : key(document));
    }

    private void addRange(String problem, String what) {
        report.addDiscrepancy(
                new Finding(
                        problem,
                        account.series(),
                        account.period(),
                        account.number(),
                        account.firstCode(scope.numbering()),
                        "",
                        "the "
                                + what
                                + " of the documents do not give the digest of "
                                + range.name()
                                + ", so at least one of them differs"
                                + (cut ? "; it may lie outside the scope" : "")));
    }
}
