package io.nextval.server.cli.audit;

import io.nextval.server.auditreport.AuditReport;
import io.nextval.server.auditreport.AuditReport.Finding;
import io.nextval.server.auditreport.Counts;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.OldestEvents;
import io.nextval.sql.model.Days;

import org.jspecify.annotations.Nullable;

/**
 * Decides which settled numbers of an event log may lack their rows. One thread.
 *
 * <p>A number before all remaining events belongs to the oldest. One after the first event of every
 * table does not, and is a discrepancy. Between the two, a number may be the purged event of one
 * table or a hole in another. Ids cannot tell, because a restored database uses them again. That is
 * a doubt, and so is a log without any event. Only the user's statement of how far the purge went
 * resolves it.
 */
final class DeletedEvents {
    private final OldestEvents oldest;
    private final long settledBefore;
    private final @Nullable Long purgedUpTo;

    /** Counts the missing numbers that may be purged or lost. */
    private long undecided;

    private long firstUndecided;
    private long lastUndecided;
    private long deleted;
    private long withoutAccount;
    private boolean hasHole;

    /** The last missing number before all remaining events. */
    private @Nullable Long lastOfOldest;

    /**
     * @param settledBefore what {@code settled} returned before the first row was read
     * @param purgedUpTo the user's statement; null if there is none
     */
    DeletedEvents(int tables, long settledBefore, @Nullable Long purgedUpTo) {
        this.oldest = new OldestEvents(tables);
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
        addMissing(number, number, 1);
        return true;
    }

    /** Takes a summarized range at once if all of it precedes the remaining events. */
    boolean excusesAll(ReportedAccount range) {
        long last = range.last();
        if (last > settledBefore || !oldest.precedesLog(last) || !isAmongOldest(last)) {
            return false;
        }
        addMissing(range.number(), last, range.count());
        return true;
    }

    private void addMissing(long first, long last, long count) {
        boolean precedesLog = oldest.precedesLog(last);
        if (purgedUpTo == null && (oldest.isEmpty() || !precedesLog)) {
            firstUndecided = undecided == 0 ? first : firstUndecided;
            lastUndecided = last;
            undecided += count;
            return;
        }
        deleted += count;
        if (precedesLog && last <= settledBefore) {
            lastOfOldest = last;
        }
    }

    /** Takes a row that a restore has left in its skipped range, if it is among the oldest. */
    boolean excusesLackOfAccount(NumberedDocument row) {
        boolean isExcused = isAmongOldest(row.number());
        withoutAccount += isExcused ? 1 : 0;
        return isExcused;
    }

    /** Adds the result to the report, after the last account. */
    void describe(AuditReport report) {
        if (undecided > 0) {
            report.addUnchecked(doubt());
        }
        if (deleted > 0) {
            report.notCompared(
                    Counts.of(deleted, "deleted event")
                            + (purgedUpTo == null ? "" : " up to number " + purgedUpTo));
        }
        if (deleted + undecided > 0 && oldest.isEmpty()) {
            report.explain("No table has an event left.");
        }
        if (withoutAccount > 0) {
            report.notCompared(
                    Counts.of(withoutAccount, "event") + " to which a restore gave no account");
        }
        if ((hasHole || undecided > 0) && purgedUpTo == null) {
            report.explain(
                    "Give every table of the log. If its purges have deleted events up to a number N, add --purged-up-to N.");
        }
    }

    private Finding doubt() {
        return new Finding(
                "purged or lost",
                "",
                Days.NONE,
                firstUndecided,
                "",
                "",
                "no table has %s from this one to %d. A purge may have deleted them, or a database may have lost them"
                        .formatted(Counts.of(undecided, "settled number"), lastUndecided));
    }

    /**
     * The number up to which no account is needed any more; null if there is none. It is that of a
     * deleted event, which the readers have therefore passed. They still need the void and skipped
     * numbers after it.
     */
    @Nullable Long lastNeedless() {
        return lastOfOldest;
    }
}
