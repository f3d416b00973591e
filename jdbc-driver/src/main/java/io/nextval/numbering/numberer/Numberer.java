package io.nextval.numbering.numberer;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Batches;
import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.Log;
import io.nextval.numbering.Scheduler;
import io.nextval.numbering.SqlStates;
import io.nextval.numbering.ledger.Ledger;
import io.nextval.numbering.numberer.Turns.Batch;
import io.nextval.numbering.numberer.Turns.Lane;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Numbers one table: it connects the parts, and decides when a {@link NumberingPass} runs.
 * Thread-safe.
 *
 * <p>Normally the passes read only the rows that this JVM has committed, so instances do not
 * compete. At the start and after any failure, they wait for a {@link Search}, so that the oldest
 * documents go first. In a table with an {@link InsertOrder}, each commit waits for a search.
 */
public final class Numberer {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * A slow search delays the passes no longer than this. A row of a log still waits to be listed.
     */
    private static final long SEARCH_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** If a row must wait for a search, its callers still learn this soon that it is not due. */
    private static final long UNLISTED_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Beyond this many reported rows, a search sorts them into their lanes. */
    private static final int UNSORTED_MAX = 2 * Batches.ROWS_MAX;

    final Parts parts;
    final TakenNumbers takenNumbers;
    private final OpenNumbers openNumbers;
    private final NumberingPass pass;
    private final InsertOrder insertOrder;
    private final Stores stores;
    private final Standby standby;
    private final Search search;
    private final Scheduler.Task task;
    private final String action;
    private final AtomicBoolean hasSearched = new AtomicBoolean();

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
            Announcer announcer) {
        Lane laneOf(Document row) {
            return new Lane(sequences.nameOf(row), row.seriesOrEmpty());
        }

        Map<Lane, List<Document>> byLane(List<Document> documents) {
            return documents.stream()
                    .collect(
                            Collectors.groupingBy(
                                    this::laneOf, LinkedHashMap::new, Collectors.toList()));
        }
    }

    /**
     * Where the tasks of a table run.
     *
     * @param numbering runs the searches and the passes
     * @param settling runs the listener and the settling
     * @param numberers all that may share a sequence with the table
     */
    public record Host(
            Scheduler numbering, Scheduler settling, Supplier<Collection<Numberer>> numberers) {}

    /** Starts nothing yet. */
    public Numberer(
            DocumentTable table,
            Ledger ledger,
            @Nullable Listener listener,
            Log log,
            Host host,
            Duration interval) {
        Scheduler numbering = host.numbering;
        long intervalNanos = interval.toNanos();
        Backlog backlog = new Backlog(numbering);
        Outages outages = new Outages(log);
        Sequences sequences = new Sequences(table, ledger);
        this.parts =
                new Parts(
                        table,
                        ledger,
                        numbering,
                        log,
                        intervalNanos,
                        outages,
                        backlog,
                        new DueRows(
                                table,
                                backlog,
                                sequences,
                                log,
                                Math.min(intervalNanos, Draw.YOUNG_NANOS)),
                        sequences,
                        new Announcer(
                                table.name(),
                                ledger,
                                listener,
                                outages,
                                log,
                                host.settling,
                                intervalNanos));
        KeyColumn keys = new KeyColumn(parts);
        this.openNumbers = new OpenNumbers(parts, keys);
        this.takenNumbers = new TakenNumbers(parts, host.numberers);
        this.insertOrder = new InsertOrder(parts);
        this.stores = new Stores(parts, takenNumbers, new StoreOutcomes());
        DateOrder dateOrder = new DateOrder(parts, stores, host.numberers);
        this.pass = new NumberingPass(parts, keys, dateOrder, insertOrder, takenNumbers);
        this.standby = new Standby(parts);
        this.task = numbering.task(this::step);
        this.search = new Search(parts, insertOrder, standby, this::searched);
        this.action =
                "number the documents of " + table.name() + ", which wait for the next attempt";
        this.notBeforeNanos = numbering.nanoTime();
        this.searchEndNanos = notBeforeNanos + SEARCH_WAIT_NANOS;
    }

    /** Searches now, and at each interval. A further call only repeats the search. */
    public void start() {
        search.request();
        parts.announcer.start(openNumbers);
    }

    /** Settles from now on without gathering numbers first. */
    public void hurry() {
        parts.announcer.hurry();
    }

    /** Fails the waiting callers, and begins no further call of the listener. */
    public void stop() {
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

    /** Whether the last look at the table's sequences has found any open number. */
    public boolean hasSeenOpenNumbers() {
        return openNumbers.hasSeenAny();
    }

    /** What currently fails for this row, or else for the whole table; null if nothing does. */
    public @Nullable String problemOf(Object id) {
        String own = parts.backlog.causeOf(id);
        return own != null
                ? own
                : parts.outages.summary().problems().stream().findFirst().orElse(null);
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
        CompletableFuture<Document> number = parts.backlog.await(id);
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

    /** Has a due row read now, without taking that for a report of its commit. */
    void hasten(Object id) {
        if (!parts.backlog.contains(id)) {
            search.request();
        }
    }

    private void wake() {
        if (InsertOrder.appliesTo(parts.table)) {
            search.listSoon();
            task.runWithin(UNLISTED_NANOS);
        } else {
            task.runWithin(0);
        }
        search.watch();
    }

    private void searched() {
        hasSearched.set(true);
        task.runWithin(0);
    }

    private long step() {
        if (!stores.hasCapacity()) {
            return Scheduler.NEVER; // the end of a store runs this task
        } else if (stores.takeFailure()) {
            pauseAfterFailure();
        }
        long now = parts.clock.nanoTime();
        long pauseNanos = Math.max(notBeforeNanos - now, standby.delay(now));
        if (pauseNanos > 0) {
            return pauseNanos;
        } else if (standby.takesOver() || hasFailed) {
            hasFailed = false;
            searchEndNanos = now + SEARCH_WAIT_NANOS;
            search.request();
        }
        if (search.isPending() && now - searchEndNanos < 0) {
            return searchEndNanos - now;
        }
        if (!search.isPending()
                && !standby.isOn()
                && parts.backlog.turns(Turns::offeredCount) > UNSORTED_MAX) {
            search.request();
        }
        if (hasSearched.getAndSet(false)) {
            pass.tidy();
        }
        runPass();
        if (!parts.backlog.turns(Turns::hasReadyLanes) && search.takeMore()) {
            search.request();
        }
        now = parts.clock.nanoTime();
        return hasFailed ? RETRY_NANOS : standby.isOn() ? standby.delay(now) : delayOfTurns(now);
    }

    private long delayOfTurns(long now) {
        return parts.backlog.turns(turns -> turns.delay(now));
    }

    private void runPass() {
        Batch batch = parts.backlog.nextBatch(Batches.ROWS_MAX);
        Set<Object> unstored = new LinkedHashSet<>(batch.all());
        int lead = 0;
        try {
            NumberingPass.Result result = pass.draw(batch);
            lead = result.lead();
            if (result.draws().isEmpty()
                    ? !batch.all().isEmpty() || parts.backlog.size() == 0
                    : !stores.isFailing()) {
                parts.outages.succeeded(action);
            }
            if (!result.draws().isEmpty()) {
                result.draws().forEach(draw -> unstored.remove(draw.row().id()));
                stores.add(result.draws(), result.start());
            }
        } catch (SQLException | RuntimeException | LinkageError e) {
            report(e);
            pauseAfterFailure();
        } finally {
            parts.backlog.turnEnded(List.copyOf(unstored), hasFailed);
        }
        if (insertOrder.requeue(batch.others())) {
            search.listSoon();
        }
        standby.passEnded(lead);
        if (!batch.all().isEmpty()) {
            search.passEnded(lead);
        }
    }

    private void report(Throwable e) {
        parts.outages.failed(action, e);
        if (SqlStates.isOfSetup(e)) {
            parts.backlog.failWaiters(new SQLException(Log.failure(action, e), SqlStates.of(e), e));
        }
    }

    private void pauseAfterFailure() {
        hasFailed = true;
        notBeforeNanos = parts.clock.nanoTime() + RETRY_NANOS;
    }

    private final class StoreOutcomes implements Stores.Observer {
        @Override
        public void failed(Throwable cause) {
            report(cause);
        }

        @Override
        public void recovered() {
            parts.outages.succeeded(action);
        }

        @Override
        public void ended() {
            task.runWithin(0);
        }
    }
}
