package io.nextval.numbering.workers;

import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.Log;
import io.nextval.numbering.Scheduler;
import io.nextval.numbering.ledger.AccountCalls;
import io.nextval.numbering.ledger.ClusterLedger;
import io.nextval.numbering.ledger.Connector;
import io.nextval.numbering.ledger.KeyedDraws;
import io.nextval.numbering.ledger.Ledger;
import io.nextval.numbering.numberer.Meters;
import io.nextval.numbering.numberer.Numberer;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * The threads that number and settle for one session factory or {@code DocumentNumberer}.
 * Thread-safe. Listeners and settling have their own, so that a slow listener delays no number.
 */
public final class Workers implements AutoCloseable {
    private static final long RESIZE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    final AccountCalls accounts;
    final Log log;
    final Threads settling = new Threads("nextval-settle");

    private final Threads numbering = new Threads("nextval-number");
    private final Threads watchdog = new Threads("nextval-watchdog");
    private final Ledger ledger;
    private final Queue<Numberer> numberers = new ConcurrentLinkedQueue<>();
    private final Queue<Settler> settlers = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean closed = new AtomicBoolean();

    public Workers(Connector cluster, Log log) {
        this.accounts = new AccountCalls(cluster, log);
        this.ledger = new ClusterLedger(accounts, new KeyedDraws(cluster, log));
        this.log = log;
        watchdog.task(
                        () -> {
                            numbering.resize();
                            settling.resize();
                            return RESIZE_NANOS;
                        })
                .runWithin(RESIZE_NANOS);
    }

    /** Starts to number a table, and searches it now and at each interval. */
    public Numberer number(
            DocumentTable table, Numberer.@Nullable Listener listener, Duration interval) {

        return number(table, listener, interval, log);
    }

    /** As the other method, for a table with a log of its own. */
    public Numberer number(
            DocumentTable table,
            Numberer.@Nullable Listener listener,
            Duration interval,
            Log tableLog) {
        Numberer.Host host = new Numberer.Host(numbering, settling, Meters::numberers);
        Numberer numberer = new Numberer(table, ledger, listener, tableLog, host, interval);
        numberers.add(numberer);
        Meters.add(numberer);
        numberer.start();
        if (closed.get()) {
            stop(numberer);
        }
        return numberer;
    }

    /**
     * Starts to settle for a table, and searches for open numbers now and at each interval, unless
     * that is zero.
     */
    public Settler settle(CommittedRows rows, Duration interval) {
        Settler settler = new Settler(this, rows, interval);
        settlers.add(settler);
        settler.hurry();
        return settler;
    }

    /** A task on the numbering's threads. See {@link Scheduler#task}. */
    public Scheduler.Task task(LongSupplier step) {
        return numbering.task(step);
    }

    /**
     * Completes the work that is due, for ten seconds at most. The rest waits for the next start.
     */
    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        awaitIdle(numbering, 5);
        numberers.forEach(Numberer::hurry);
        settlers.forEach(Settler::hurry);
        awaitIdle(settling, 3);
        numberers.forEach(Workers::stop);
        numbering.stop();
        awaitIdle(settling, 2); // for the listener calls that are under way, and their settling
        settling.stop();
        watchdog.stop();
    }

    private static void stop(Numberer numberer) {
        numberer.stop();
        Meters.remove(numberer);
    }

    private static void awaitIdle(Threads threads, int seconds) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (end - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            long runs = threads.runsIfIdle();
            if (runs >= 0 && runs == threads.runsIfIdle()) {
                return;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
