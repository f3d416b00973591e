package io.nextval.server.cli.audit;

import io.nextval.server.auditreport.AuditReport;
import io.nextval.server.auditreport.AuditReport.Finding;
import io.nextval.server.auditreport.Counts;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.documents.DocumentJoin;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.OldestEvents;
import io.nextval.server.cli.documents.source.UnnumberedRows;
import io.nextval.sql.model.Days;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * Decides which settled numbers of an event log may lack their rows. One thread.
 *
 * <p>A number before all remaining events belongs to the oldest. One after the first event of every
 * table does not, and is a discrepancy. Between the two, a number may be the purged event of one
 * table or a hole in another. It passes only if {@link IdGaps} proves that no table has a hole
 * there, and if a later event exists, because a database that was set back lacks the newest ones.
 * Anything else is a doubt, which only the user's statement of how far the purge went resolves.
 */
final class DeletedEvents {
    private final List<UnnumberedRows> tables;
    private final OldestEvents oldest;
    private final long settledBefore;
    private final @Nullable Long purgedUpTo;

    /** The missing numbers that lie between remaining events, or after them. */
    private final LongSummaryStatistics interleaved = new LongSummaryStatistics();

    private long deleted;
    private long withoutAccount;
    private boolean hasHole;

    /** The last missing number before all remaining events. */
    private @Nullable Long lastOfOldest;

    /**
     * @param settledBefore what {@code settled} returned before the first row was read
     * @param purgedUpTo the user's statement; null if there is none
     */
    DeletedEvents(List<UnnumberedRows> tables, long settledBefore, @Nullable Long purgedUpTo) {
        this.tables = tables;
        this.oldest = new OldestEvents(tables.size());
        this.settledBefore = settledBefore;
        this.purgedUpTo = purgedUpTo;
    }

    /** Takes each row, before any other call. */
    void add(NumberedDocument row) {
        oldest.add(row);
    }

    /** Whether a purge may have reached the number. */
    boolean isAmongOldest(long number) {
        return purgedUpTo != null ? number <= purgedUpTo : oldest.precedesSomeTable(number);
    }

    /**
     * Takes the next settled number that has no row, and returns false if it is a discrepancy.
     *
     * @param isRecent whether its range has a number that was settled after the audit began
     */
    boolean excuses(long number, boolean isRecent) {
        if (isRecent && number > settledBefore) {
            return true; // its row may have got it after the table was read
        } else if (!isAmongOldest(number)) {
            hasHole = true;
            return false;
        }
        deleted++;
        if (oldest.precedesLog(number)) {
            lastOfOldest = number <= settledBefore ? (Long) number : lastOfOldest;
        } else if (purgedUpTo == null) {
            interleaved.accept(number);
        }
        return true;
    }

    /** Takes a summarized range at once if all of it precedes the remaining events. */
    boolean excusesAll(ReportedAccount range) {
        long last = range.last();
        if (last > settledBefore || !oldest.precedesLog(last) || !isAmongOldest(last)) {
            return false;
        }
        deleted += range.count();
        lastOfOldest = last;
        return true;
    }

    /** Takes a row that a restore has left in its skipped range, if it is among the oldest. */
    boolean excusesLackOfAccount(NumberedDocument row) {
        boolean isExcused = isAmongOldest(row.number());
        withoutAccount += isExcused ? 1 : 0;
        return isExcused;
    }

    /** Adds the result to the report, after the last account. */
    void describe(DocumentJoin join, AuditReport report) {
        List<String> doubts = interleaved.getCount() == 0 ? List.of() : doubts(join);
        doubts.forEach(doubt -> report.addUnchecked(undecided(doubt)));
        if (deleted > 0) {
            report.notCompared(
                    Counts.of(deleted, "deleted event")
                            + (purgedUpTo == null ? "" : " up to number " + purgedUpTo));
        }
        if (deleted > 0 && oldest.isEmpty()) {
            report.explain("No table has an event left.");
        }
        if (withoutAccount > 0) {
            report.notCompared(
                    Counts.of(withoutAccount, "event") + " to which a restore gave no account");
        }
        if ((hasHole || !doubts.isEmpty()) && purgedUpTo == null) {
            report.explain(
                    "Give every table of the log. If its purges have deleted events up to a number N, add --purged-up-to N.");
        }
    }

    private List<String> doubts(DocumentJoin join) {
        if (oldest.followsLog(interleaved.getMax())) {
            return List.of("they include the newest events, which a database may have lost");
        }
        return new IdGaps(tables, interleaved.getMin(), interleaved.getMax())
                .find(join).stream()
                        .map(table -> "the ids of " + table + " do not rule out a hole there")
                        .toList();
    }

    private Finding undecided(String doubt) {
        return new Finding(
                "purged or lost",
                "",
                Days.NONE,
                interleaved.getMin(),
                "",
                "",
                "no table has %s from this one to %d. They may be the oldest events of one table, but %s"
                        .formatted(
                                Counts.of(interleaved.getCount(), "settled number"),
                                interleaved.getMax(),
                                doubt));
    }

    /**
     * The number up to which no account is needed any more; null if there is none. It is that of a
     * deleted event, which the readers have therefore passed. They still need the void and skipped
     * numbers after it. Empty tables alone are no evidence, because they may be the wrong ones.
     */
    @Nullable Long lastNeedless() {
        return oldest.isEmpty() && purgedUpTo == null ? null : lastOfOldest;
    }
}
