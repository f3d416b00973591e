package io.nextval.server.cli.audit;

import io.nextval.server.cli.documents.Document;
import io.nextval.server.cli.documents.Takeover;
import io.nextval.server.instruments.LogText;
import io.nextval.server.monitoring.report.AuditReport;
import io.nextval.server.monitoring.report.Counts;
import io.nextval.server.monitoring.report.ReportedAccount;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Decides whether a summarized range must have been drawn with the keys of its rows. One thread.
 *
 * <p>A table that has switched to a key column may have given keys to rows that were numbered under
 * other ones. A summary does not say under which, so its digest then differs although nothing is
 * wrong. A difference is therefore a discrepancy only on evidence that the range began after the
 * switch: {@code nextval attach} has taken over its counter, or an earlier range of the same tables
 * has the digest of their keys.
 */
final class KeyedRanges {
    /** For each table, when the earliest range began that has the digest of its keys. */
    private final Map<Integer, Long> keyedSinceMillis = new HashMap<>();

    private final Examples undecided = new Examples();
    private @Nullable ReportedAccount takeover;

    /** Takes each account in order. */
    void pass(ReportedAccount account) {
        if (Takeover.isRecordedIn(account)) {
            takeover = account;
        }
    }

    /** Takes a range that has the digest of its rows' keys. */
    void agrees(RangeDocuments range) {
        long beganMillis = range.account().drawnMillis();
        if (beganMillis != 0) {
            tables(range).forEach(table -> keyedSinceMillis.merge(table, beganMillis, Math::min));
        }
    }

    /** Takes a range with another digest, and returns whether that is a discrepancy. */
    boolean mustAgree(RangeDocuments range) {
        ReportedAccount account = range.account();
        long beganMillis = account.drawnMillis();
        String lastKey = range.summary().lastKey();
        boolean isKeyed =
                beganMillis != 0
                        && (lastKey.isEmpty() || !Document.rowKeyOf(lastKey).isEmpty())
                        && ((takeover != null && takeover.isOfCounter(account))
                                || tables(range)
                                        .allMatch(
                                                table ->
                                                        keyedSinceMillis.getOrDefault(
                                                                        table, Long.MAX_VALUE)
                                                                <= beganMillis));
        if (!isKeyed) {
            String series =
                    account.series().isEmpty() ? "" : " of " + LogText.quoted(account.series());
            undecided.add(
                    account.number()
                            + " to "
                            + account.last()
                            + series
                            + (account.dates().isEmpty() ? "" : ", dated " + account.dates()));
        }
        return isKeyed;
    }

    private static Stream<Integer> tables(RangeDocuments range) {
        return range.documents()
                .filter(row -> !row.rowKey().isEmpty())
                .map(Document::table)
                .distinct();
    }

    void describe(AuditReport report) {
        if (undecided.count() > 0) {
            report.qualify(
                    "Check that the rows got their keys after their numbers in each summarized range whose digest has other keys: "
                            + Counts.of(undecided.count(), "range")
                            + ".");
        }
        undecided.note(report, "Summarized numbers whose digest has other keys");
    }
}
