package io.nextval.numbering;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Decides when the rows of one table get their turn in a {@link NumberingPass}. Thread-safe.
 *
 * <p>Normally it reads only the rows that this JVM has committed, so instances do not compete. At
 * the start, at each interval and after any failure, it first searches the table, and numbers what
 * it finds oldest first.
 */
public final class Numberer {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long LOCKED_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Workers workers;
    private final DueRows rows;
    private final NumberingPass pass;
    private final long intervalNanos;
    private final Backlog backlog = new Backlog();
    private final SerialTask task;
    private final String action;

    // What follows is confined to the task.
    private final Set<Object> locked = new LinkedHashSet<>();
    private long lockedNanos;
    private long searchNanos = System.nanoTime();
    private long notBeforeNanos = System.nanoTime();
    private boolean tableHasMore;

    Numberer(Workers workers, DueRows rows, Settler settler, Duration interval) {
        this.workers = workers;
        this.rows = rows;
        this.pass = new NumberingPass(workers, rows, backlog, settler);
        this.intervalNanos = interval.toNanos();
        this.task = new SerialTask(workers.numbering, this::step);
        this.action =
                "number the documents of " + rows.name() + ", which wait for the next attempt";
    }

    void start() {
        backlog.publish();
        task.runWithin(0);
    }

    void stop() {
        backlog.close();
    }

    /** Signals that these rows may be due. Never blocks. */
    public void committed(List<Object> ids) {
        ids.forEach(backlog::offer);
        task.runWithin(0);
    }

    /**
     * Returns the row with its number; null after the timeout or an interrupt.
     *
     * @throws SQLException if the row does not exist, is a draft or is refused, or a name or a
     *     privilege is wrong
     */
    public @Nullable Document await(Object id, Duration timeout) throws SQLException {
        CompletableFuture<Document> number = backlog.add(id);
        task.runWithin(0);
        try {
            return number.get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new SQLException(
                    requireNonNull(e.getCause()).getMessage(), SqlStates.of(e), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        } catch (TimeoutException e) {
            return null;
        }
    }

    private long step() {
        long now = System.nanoTime();
        if (now - notBeforeNanos < 0) {
            return notBeforeNanos - now;
        }
        try {
            if (now - searchNanos >= 0 || (tableHasMore && !backlog.hasFound())) {
                search();
            }
            if (now - lockedNanos >= 0 || locked.isEmpty()) {
                locked.forEach(backlog::offer);
                locked.clear();
                lockedNanos = now + LOCKED_NANOS;
            }
            boolean inOrder = backlog.hasFound();
            locked.addAll(pass.number(backlog.nextBatch(), inOrder));
            workers.log.succeeded(action);
        } catch (SQLException | RuntimeException | LinkageError e) {
            workers.log.failed(action, e);
            if (SqlStates.isOfSetup(e)) {
                backlog.failWaiters(
                        new SQLException(
                                "could not " + action + ": " + e.getMessage(), SqlStates.of(e), e));
            }
            searchNanos = now;
            notBeforeNanos = System.nanoTime() + RETRY_NANOS;
            // An unreachable database with no known work must not occupy a shared thread.
            return backlog.summary().waiting() == 0 ? intervalNanos : RETRY_NANOS;
        }
        return backlog.hasWork() || tableHasMore
                ? 0
                : (locked.isEmpty() ? searchNanos : lockedNanos) - System.nanoTime();
    }

    private void search() throws SQLException {
        pass.forgetSequences();
        int limit = Backlog.SIZE_MAX + (int) backlog.summary().refused();
        List<Object> due = rows.due(limit);
        tableHasMore = due.size() == limit;
        // These are numbered, deleted or new. The first two need no cluster, which may be down.
        for (List<Object> batch : Batches.of(backlog.searched(due))) {
            backlog.take(batch);
            pass.stillDue(batch).forEach(document -> backlog.offer(document.id()));
        }
        searchNanos = System.nanoTime() + intervalNanos;
    }
}
