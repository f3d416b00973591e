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
 * Lists the due rows of one table. Between two searches, it reads the rows that a pass has not
 * reached, so that it notices if one stops being final. It runs beside the passes, and needs the
 * cluster only to learn a time zone. Thread-safe.
 *
 * <p>A <em>full</em> search runs at each interval and on request. It also has the sequences looked
 * up again, and gives the troubled rows another turn. A <em>quick</em> search only lists the rows,
 * when the {@link SearchPace} says so.
 */
final class Search {
    private static final long WATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long BLANK_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Many times what it costs to list a row again. See {@link #fullDelay}. */
    private static final long NANOS_PER_QUEUED_ROW = TimeUnit.MICROSECONDS.toNanos(100);

    private final Numberer.Parts parts;
    private final InsertOrder insertOrder;
    private final Standby standby;
    private final SearchPace pace;
    private final Runnable whenDone;
    private final Scheduler.Task task;
    private final String action;
    private final AtomicLong requested = new AtomicLong();
    private volatile long completed;
    private volatile boolean tableHasMore;

    // What follows is confined to the task.
    private long dueNanos;
    private long fullNanos;
    private boolean hasSucceeded;
    private boolean isOverdue;
    private boolean hasChecked;
    private long blankNanos;

    Search(Numberer.Parts parts, InsertOrder insertOrder, Standby standby, Runnable whenDone) {
        this.parts = parts;
        this.insertOrder = insertOrder;
        this.standby = standby;
        this.pace = new SearchPace(parts.clock());
        this.whenDone = whenDone;
        this.task = parts.clock().task(this::step);
        this.action = "search " + parts.table().name() + " for documents without a number";
        this.dueNanos = parts.clock().nanoTime();
        this.fullNanos = dueNanos;
        this.blankNanos = dueNanos;
    }

    /** Requests a search that begins after this call. */
    void request() {
        requested.incrementAndGet();
        task.runWithin(0);
    }

    /** Asks for a quick search that begins after this call. */
    void listSoon() {
        pace.want();
        runIfQuickIsDue();
    }

    /**
     * Call it after each pass that had rows.
     *
     * @param lead see {@link NumberingPass.Result}
     */
    void passEnded(int lead) {
        pace.passEnded(lead);
        runIfQuickIsDue();
    }

    private void runIfQuickIsDue() {
        task.runWithin(quickDelay());
    }

    /** While the lanes have more rows than the next pass takes, a list would add no work. */
    private long quickDelay() {
        return parts.backlog().turns(Turns::queuedCount) > Batches.ROWS_MAX
                ? Scheduler.NEVER
                : pace.delay(parts.outages().isEmpty());
    }

    /**
     * A long backlog is listed less often while it shrinks, if no new row could overtake it, or if
     * another instance serves those that could.
     */
    private long fullDelay(long now) {
        boolean onlyCounts =
                hasSucceeded
                        && parts.outages().isEmpty()
                        && (InsertOrder.appliesTo(parts.table()) || standby.isOn());
        long queued = onlyCounts ? parts.backlog().turns(Turns::queuedCount) : 0;
        long stretched = queued > 0 ? fullNanos + queued * NANOS_PER_QUEUED_ROW - now : 0;
        return Math.max(dueNanos - now, Math.min(stretched, parts.intervalNanos()));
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
        boolean isTimed = fullDelay(now) <= 0;
        try {
            if (isTimed || request != completed) {
                fullNanos = now;
                dueNanos = now + parts.intervalNanos();
                searchFully(isTimed && hasSucceeded);
                succeeded();
            } else if (quickDelay() <= 0) {
                list(false, false);
                succeeded();
            }
            recheck(parts.backlog().unread(now - WATCH_NANOS / 2));
        } catch (SQLException | RuntimeException | LinkageError e) {
            parts.outages().failed(action, e);
            hasSucceeded = false;
            pace.failed(RETRY_NANOS);
            // A table that is unreachable and has no known work must not occupy a shared thread.
            long delay = parts.backlog().size() == 0 ? Draw.YOUNG_NANOS : RETRY_NANOS;
            dueNanos = parts.clock().nanoTime() + Math.min(delay, parts.intervalNanos());
        }
        completed = request;
        whenDone.run();
        now = parts.clock().nanoTime();
        long delay =
                parts.backlog().unread(now).isEmpty() || !parts.outages().isEmpty()
                        ? Math.max(fullDelay(now), Math.min(WATCH_NANOS, parts.intervalNanos()))
                        : WATCH_NANOS;
        return Math.min(delay, quickDelay());
    }

    private void succeeded() {
        hasSucceeded = true;
        parts.outages().succeeded(action);
    }

    /**
     * @param isRegular whether the interval has begun this search, after one that has succeeded
     */
    private void list(boolean isFull, boolean isRegular) throws SQLException {
        Backlog backlog = parts.backlog();
        if (!hasChecked) { // later searches must count the waiting rows while the cluster is down
            parts.sequences().prepareReads();
        }
        int limit = Backlog.SIZE_MAX + backlog.troubledCount();
        backlog.startSearch();
        pace.began();
        List<Document> due = parts.table().due(limit);
        insertOrder.listed(due);
        Backlog.Findings found = backlog.searched(due, parts::laneOf, isFull);
        pace.ended(found.hasUnreported(), isRegular && !standby.isOn());
        tableHasMore = due.size() >= limit;
        whenDone.run();
        // The unlisted rows are numbered, deleted, drafts or new.
        recheck(standby.takeWasOn() ? backlog.leave(found.unlisted()) : found.unlisted());
    }

    private void searchFully(boolean isRegular) throws SQLException {
        parts.sequences().forget();
        list(true, isRegular);
        warnIfOverdue(parts.backlog().summary());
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
