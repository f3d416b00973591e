package io.nextval.numbering.numberer;

import io.nextval.numbering.Batches;
import io.nextval.numbering.Document;
import io.nextval.numbering.Scheduler;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;

/**
 * Lists the due rows of one table at each interval. Between two searches, it reads the rows that a
 * pass has not reached, so that it notices if one stops being final. It runs beside the passes, and
 * needs the cluster only to learn a time zone. Thread-safe.
 */
final class Search {
    private static final long WATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long BLANK_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Numberer.Parts parts;

    private final Runnable whenDone;
    private final Scheduler.Task task;
    private final String action;
    private final AtomicLong requested = new AtomicLong();
    private volatile long completed;
    private volatile boolean tableHasMore;

    // What follows is confined to the task.
    private long dueNanos;
    private boolean isOverdue;
    private boolean hasChecked;
    private long blankNanos;

    Search(Numberer.Parts parts, Runnable whenDone) {

        this.parts = parts;
        this.whenDone = whenDone;
        this.task = parts.clock().task(this::step);
        this.action = "search " + parts.table().name() + " for documents without a number";
        this.dueNanos = parts.clock().nanoTime();
        this.blankNanos = dueNanos;
    }

    /** Requests a search that begins after this call. */
    void request() {
        requested.incrementAndGet();
        task.runWithin(0);
    }

    /** Whether a requested search has yet to end. */
    boolean isPending() {
        return completed != requested.get();
    }

    /** Whether the last search has reached its limit. Returns true only once for each. */
    boolean takeMore() {
        boolean more = tableHasMore;
        tableHasMore = false;
        return more;
    }

    /** Call it when a row was offered. */
    void watch() {
        task.runWithin(WATCH_NANOS);
    }

    private long step() {
        long now = parts.clock().nanoTime();
        long request = requested.get();
        boolean searches = request != completed || now - dueNanos >= 0;
        try {
            if (searches) {
                dueNanos = now + parts.intervalNanos();
                search();
                parts.outages().succeeded(action);
            }
            recheck(parts.backlog().unread(now - WATCH_NANOS / 2));
        } catch (SQLException | RuntimeException | LinkageError e) {
            parts.outages().failed(action, e);
            // A table that is unreachable and has no known work must not occupy a shared thread.
            long delay = parts.backlog().size() == 0 ? Draw.YOUNG_NANOS : RETRY_NANOS;
            dueNanos = parts.clock().nanoTime() + Math.min(delay, parts.intervalNanos());
        }
        completed = request;
        whenDone.run();
        now = parts.clock().nanoTime();
        return parts.backlog().unread(now).isEmpty() || !parts.outages().isEmpty()
                ? Math.max(dueNanos - now, Math.min(WATCH_NANOS, parts.intervalNanos()))
                : WATCH_NANOS;
    }

    private void search() throws SQLException {
        Backlog backlog = parts.backlog();
        parts.sequences().forget();
        if (!hasChecked) { // later searches must count the waiting rows while the cluster is down
            parts.sequences().prepareReads();
        }

        int limit = Backlog.SIZE_MAX + backlog.troubledCount();
        List<Document> due = parts.table().due(limit);
        List<Object> unlisted = backlog.searched(due, parts::laneOf);
        tableHasMore = due.size() >= limit;
        whenDone.run();
        recheck(unlisted); // these are numbered, deleted, drafts or new
        warnIfOverdue(backlog.summary());
        findBlankNumbers();
        if (!hasChecked) {
            parts.table().warnings().forEach(warning -> parts.log().write(Level.WARNING, warning));
            hasChecked = true;
        }
    }

    /** No index may serve this query, so it takes at most a hundredth of the time. */
    private void findBlankNumbers() throws SQLException {
        long begin = parts.clock().nanoTime();
        if (begin - blankNanos >= 0) {
            List<Object> ids = new ArrayList<>();
            for (Document row : parts.table().blank(Batches.ROWS_MAX)) {
                if (parts.sequences().isBlank(row)) {
                    parts.backlog().due(row);
                    ids.add(row.id());
                }
            }
            recheck(ids);
            long end = parts.clock().nanoTime();
            blankNanos = end + Math.max(BLANK_NANOS, 100 * (end - begin));
        }
    }

    private void recheck(List<Object> ids) throws SQLException {
        for (List<Object> batch : Batches.of(ids)) {
            ReadStart start = parts.backlog().startRead();
            parts.rows()
                    .stillDue(batch, parts.rows().read(batch), start)
                    .forEach(row -> parts.backlog().retry(row.id()));
        }
    }

    private void warnIfOverdue(Backlog.Summary summary) {
        boolean overdue =
                summary.problems().isEmpty()
                        && parts.outages().isEmpty()
                        && summary.oldestSeconds() * 1e9
                                > Math.max(parts.intervalNanos() / 2.0, 2.0 * Draw.YOUNG_NANOS);
        if (overdue && !isOverdue) {
            parts.log()
                    .write(
                            Level.WARNING,
                            "%d documents of %s wait for their turn, the oldest for %.0f seconds. The numbering has no error, but is slower than the commits"
                                    .formatted(
                                            summary.waiting(),
                                            parts.table().name(),
                                            summary.oldestSeconds()));
        }
        isOverdue = overdue;
    }
}
