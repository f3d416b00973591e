package io.nextval.server.cli.audit;

import io.nextval.server.auditreport.AuditReport;
import io.nextval.server.auditreport.AuditReport.Finding;
import io.nextval.server.auditreport.Counts;
import io.nextval.server.auditreport.ReportScope;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.source.UnnumberedRows;
import io.nextval.server.cli.documents.source.UnnumberedRows.Row;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.sql.model.Days;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the final rows of described tables that get no number. One thread.
 *
 * <p>A table does not record when a row became final, and its date proves nothing, because a row
 * that has just committed may be back-dated. So this measures the wait itself: it reads the waiting
 * rows again and again, until those of the first read are gone, or until the numbering has made no
 * progress for the whole limit. A long queue that shrinks is therefore no discrepancy. Rows that
 * arrive later are not watched, so the wait ends however busy the application is.
 */
final class WaitingRows {
    private static final String PROBLEM = "final document without a number";
    private static final int WATCHED_MAX = 100_000;
    private static final long FIRST_PAUSE_MILLIS = 100;
    private static final long PAUSE_MILLIS_MAX = 5_000;

    private final AuditReport report;
    private final ReportScope scope;
    private final Duration limit;
    private final Streams streams;
    private final List<Watch> watches = new ArrayList<>();

    /** The watched rows that have keys, as messages name them, by series and key. */
    private final Map<List<String>, String> byKey = new HashMap<>();

    /** The rows of one table that have waited since the first read. */
    private final class Watch {
        final UnnumberedRows table;
        final Map<String, Row> byId = new LinkedHashMap<>();
        long inScope;
        long queue;
        long shortestQueue;

        Watch(UnnumberedRows table) {
            this.table = table;
            shortestQueue = table.waitingCount();
            for (Row row : table.waiting()) {
                if (scope.includes(row.series(), row.day()) && inScope++ < WATCHED_MAX) {
                    byId.put(row.id(), row);
                    if (!row.rowKey().isEmpty()) {
                        byKey.put(List.of(row.series(), row.rowKey()), table.where(row));
                    }
                }
            }
        }

        /** Returns whether a watched row is gone, or the queue is shorter than ever. */
        boolean readAgain() throws IOException {
            if (byId.isEmpty()) {
                return false;
            }
            Set<String> remaining = new HashSet<>();
            queue = 0;
            table.source()
                    .readWaitingIds(
                            id -> {
                                queue++;
                                if (byId.containsKey(id)) {
                                    remaining.add(id);
                                }
                            });
            boolean progress = byId.keySet().retainAll(remaining) || queue < shortestQueue;
            shortestQueue = Math.min(shortestQueue, queue);
            return progress;
        }
    }

    WaitingRows(AuditReport report, ReportScope scope, Duration limit, Streams streams) {
        this.report = report;
        this.scope = scope;
        this.limit = limit;
        this.streams = streams;
    }

    /** Watches the tables, and adds the result to the report. */
    void check(List<UnnumberedRows> tables) throws IOException {
        tables.forEach(table -> watches.add(new Watch(table)));
        long waited = watches.stream().mapToLong(watch -> watch.inScope).sum();
        if (waited > 0 && !limit.isZero()) {
            watch();
        }
        for (Watch watch : watches) {
            watch.byId.values().forEach(row -> addDiscrepancy(watch.table, row, waited(row)));
            for (Row row : watch.table.blank()) {
                if (scope.includes(row.series(), row.day())) {
                    addDiscrepancy(watch.table, row, row.problem());
                }
            }
        }
        if (watches.stream()
                .flatMap(watch -> watch.byId.values().stream())
                .anyMatch(row -> row.problem().isEmpty())) {
            report.explain(
                    "Start the numbering, or read in its log why it holds or refuses the documents that wait.");
        }
        long others = waited - watched();
        if (others > 0) {
            report.notCompared(
                    Counts.of(others, "document") + " that still waited for the numbering");
        }
    }

    /**
     * Names the row that had an account's key and no number at the first read; null if none had.
     */
    @Nullable String rowOf(ReportedAccount account) {
        return byKey.isEmpty()
                ? null
                : byKey.get(List.of(account.series(), NumberedDocument.rowKeyOf(account.key())));
    }

    private long watched() {
        return watches.stream().mapToLong(watch -> watch.byId.size()).sum();
    }

    private void watch() throws IOException {
        long progressNanos = System.nanoTime();
        long pauseMillis = FIRST_PAUSE_MILLIS;
        boolean told = false;
        while (true) {
            boolean isLast = System.nanoTime() - progressNanos >= limit.toNanos();
            boolean progress = false;
            for (Watch watch : watches) {
                progress |= watch.readAgain();
            }
            if (watched() == 0 || (isLast && !progress)) {
                return;
            } else if (!told) {
                told = true;
                streams.warn(
                        "nextval: waiting for the numbers of "
                                + Counts.of(watched(), "final document")
                                + "; the audit fails if none gets one within "
                                + Counts.of(limit.toSeconds(), "second")
                                + " (--waiting-seconds)");
            }
            progressNanos = progress ? System.nanoTime() : progressNanos;
            pause(Math.min(pauseMillis, limit.toMillis()));
            pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
        }
    }

    private static void pause(long millis) throws InterruptedIOException {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the audit was interrupted");
        }
    }

    private String waited(Row row) {
        return "it has waited for more than "
                + Counts.of(limit.toSeconds(), "second")
                + (row.problem().isEmpty() ? "" : "; " + row.problem());
    }

    private void addDiscrepancy(UnnumberedRows table, Row row, String detail) {
        report.addDiscrepancy(
                new Finding(
                        PROBLEM,
                        row.series(),
                        row.day() == Days.NONE
                                ? Days.NONE
                                : scope.numbering().periodStart(row.day()),
                        null,
                        "",
                        row.rowKey(),
                        table.where(row) + ": " + detail));
    }
}
