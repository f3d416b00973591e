package io.nextval.numbering;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Turns.Batch;
import io.nextval.numbering.Turns.Lane;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Numbers one table: it connects the parts, and decides when a {@link NumberingPass} runs.
 * Thread-safe.
 *
 * <p>Normally the passes read only the rows that this JVM has committed, so instances do not
 * compete. At the start and after any failure, they wait for a {@link Search}, so that the oldest
 * documents go first.
 */
public final class Numberer {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A slow search delays new documents no longer than this. */
    private static final long SEARCH_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Parts parts;
    private final NumberingPass pass;
    private final Search search;
    private final Scheduler.Task task;
    private final String action;
    private final AtomicBoolean hasSearched = new AtomicBoolean();
    private volatile boolean staysReady;

    // What follows is confined to the task.
    private long notBeforeNanos;
    private long searchEndNanos;
    private boolean hasFailed;

    /** Learns of a document before its number is settled. After an exception, that stays open. */
    public interface Listener {
        void numbered(Document document) throws Exception;
    }

    /** What the tasks of one table share. */
    record Parts(
            DocumentTable table,
            Ledger ledger,
            Scheduler clock,
            Log log,
            long intervalNanos,
            Outages outages,
            Backlog backlog,
            DueRows rows,
            Sequences sequences,
            TableIdentity identity,
            Announcer announcer) {
        Lane laneOf(Document row) {
            return new Lane(sequences.nameOf(row), row.seriesOrEmpty());
        }

        /** How long a document waits before that is reported. */
        long patienceNanos() {
            return Math.min(intervalNanos, KnownKeys.YOUNG_NANOS);
        }
    }

    /**
     * @param numbering runs the searches and the passes
     * @param settling runs the listener and the settling
     */
    public Numberer(
            DocumentTable table,
            Ledger ledger,
            @Nullable Listener listener,
            Log log,
            Scheduler numbering,
            Scheduler settling,
            Duration interval) {
        Backlog backlog = new Backlog(numbering);
        Outages outages = new Outages(log);
        Sequences sequences = new Sequences(table, ledger);
        TableIdentity identity = new TableIdentity(new TableNames(table, ledger, sequences), log);
        Announcer announcer =
                new Announcer(
                        table.name(),
                        ledger,
                        listener,
                        new OpenNumbers(table, ledger, sequences, identity, log),
                        outages,
                        log,
                        settling,
                        interval.toNanos());
        this.parts =
                new Parts(
                        table,
                        ledger,
                        numbering,
                        log,
                        interval.toNanos(),
                        outages,
                        backlog,
                        new DueRows(table, backlog, log),
                        sequences,
                        identity,
                        announcer);
        this.pass = new NumberingPass(parts);
        this.task = numbering.task(this::step);
        this.search = new Search(parts, this::searched);
        this.action =
                "number the documents of " + table.name() + ", which wait for the next attempt";
        this.notBeforeNanos = numbering.nanoTime();
        this.searchEndNanos = notBeforeNanos + SEARCH_WAIT_NANOS;
    }

    /** Searches now, and at each interval. A further call only repeats the search. */
    public void start() {
        search.request();
        parts.announcer.start();
    }

    /**
     * From now on, checks the table's name directly after each search, and not before the next
     * draw. A lone row then gets its number sooner, and an idle table causes more queries.
     */
    public void stayReady() {
        staysReady = true;
    }

    /** Settles from now on without gathering numbers first. */
    void hurry() {
        parts.announcer.hurry();
    }

    /** Fails the waiting callers, and begins no further call of the listener. */
    void stop() {
        parts.backlog.close();
        parts.announcer.stop();
    }

    public Backlog.Summary summary() {
        return parts.outages
                .summary()
                .plus(parts.backlog.summary())
                .plus(parts.announcer.summary());
    }

    /** Whether the last attempt to search, to draw or to settle has failed for the whole table. */
    public boolean isFailing() {
        return !parts.outages.isEmpty();
    }

    /** Signals that these rows may be due. Never blocks. */
    public void committed(List<Object> ids) {
        ids.forEach(parts.backlog::committed);
        wake();
    }

    /**
     * Returns the row with its number; null after the timeout or an interrupt.
     *
     * @throws SQLException if the row does not exist, is a draft, is refused or held, or if a name
     *     or a privilege is wrong
     */
    public @Nullable Document await(Object id, Duration timeout) throws SQLException {
        CompletableFuture<Document> number = parts.backlog.add(id);
        wake();
        return result(number, timeout);
    }

    /** Waits for a result; null after the timeout or an interrupt. */
    public static <T> @Nullable T result(CompletableFuture<T> future, Duration timeout)
            throws SQLException {
        try {
            return future.get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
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

    private void wake() {
        task.runWithin(0);
        search.watch();
    }

    private void searched() {
        hasSearched.set(true);
        task.runWithin(0);
    }

    private long step() {
        long now = parts.clock.nanoTime();
        if (now - notBeforeNanos < 0) {
            return notBeforeNanos - now;
        } else if (hasFailed) {
            hasFailed = false;
            searchEndNanos = now + SEARCH_WAIT_NANOS;
            search.request();
        }
        if (search.isPending() && now - searchEndNanos < 0) {
            return searchEndNanos - now;
        }
        boolean searched = hasSearched.getAndSet(false);
        if (searched) {
            pass.tidy();
        }
        runPass();
        if (searched && staysReady && !isFailing() && !parts.backlog.turns(Turns::hasReadyLanes)) {
            try {
                parts.identity.confirm(parts.sequences);
            } catch (SQLException | RuntimeException e) {
                // The name is still expired, so the next pass derives it, and reports any failure.
            }
        }
        if (!parts.backlog.turns(Turns::hasReadyLanes) && search.takeMore()) {
            search.request();
        }
        return hasFailed
                ? RETRY_NANOS
                : parts.backlog.turns(turns -> turns.delay(parts.clock.nanoTime()));
    }

    private void runPass() {
        Batch batch = parts.backlog.nextBatch(pass.rowsMax());
        try {
            pass.number(batch);
            if (!batch.all().isEmpty() || parts.backlog.size() == 0) {
                parts.outages.succeeded(action);
            }
        } catch (SQLException | RuntimeException | LinkageError e) {
            parts.outages.failed(action, e);
            if (SqlStates.isOfSetup(e)) {
                parts.backlog.failWaiters(
                        new SQLException(Log.failure(action, e), SqlStates.of(e), e));
            }
            hasFailed = true;
            notBeforeNanos = parts.clock.nanoTime() + RETRY_NANOS;
        } finally {
            parts.backlog.passEnded(batch, hasFailed);
        }
    }
}
