package io.nextval.numbering.numberer;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Log;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.Scheduler;
import io.nextval.numbering.SqlStates;
import io.nextval.numbering.ledger.Ledger;
import io.nextval.numbering.numberer.ListenerCalls.Item;
import io.nextval.numbering.numberer.ListenerCalls.Reason;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Passes the numbered documents of one table to the listener, and settles their numbers as the
 * calls return. Thread-safe.
 *
 * <p>The instance that has stored a number announces it. In case it has died, every instance also
 * searches for open numbers. Two may then work through the same documents. Only one of them can
 * settle a number, so the other notices, and leaves the rest to the first.
 *
 * <p>Readers are woken only after the settling has returned, so that they find the numbers settled.
 */
final class Announcer {
    private static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Ledger ledger;

    private final Outages outages;
    private final Scheduler scheduler;
    private final long intervalNanos;
    private final @Nullable ListenerCalls calls;
    private final Scheduler.Task settling;
    private final Scheduler.Task searching;

    /** Null if the table has no readers. A database that hangs in it delays no settling. */
    private final Scheduler.@Nullable Task waking;

    private final String settleAction;
    private final String searchAction;
    private volatile long gatherNanos;

    /** Announced, and not yet settled. Guarded by this. */
    private final Map<NumberRef, Reason> announced = new LinkedHashMap<>();

    /** The numbers that were settled since the current search began. Guarded by this. */
    private @Nullable Set<NumberRef> settledMeanwhile;

    private volatile @Nullable OpenNumbers openNumbers;

    /** Confined to the searching task. */
    private boolean hasSearched;

    Announcer(
            String tableName,
            Ledger ledger,
            Numberer.@Nullable Listener listener,
            Outages outages,
            Log log,
            Scheduler scheduler,
            long intervalNanos) {
        this.ledger = ledger;

        this.outages = outages;
        this.scheduler = scheduler;
        this.intervalNanos = intervalNanos;
        this.settling = scheduler.task(this::settle);
        this.searching = scheduler.task(this::search);
        this.calls =
                listener == null
                        ? null
                        : new ListenerCalls(tableName, listener, this::settleSoon, log, scheduler);
        this.waking =
                listener instanceof BatchListener batches && batches.hasReaders()
                        ? scheduler.task(() -> wake(batches, tableName, log))
                        : null;
        this.gatherNanos = waking == null ? GATHER_NANOS : 0;
        this.settleAction = "settle the numbers of " + tableName;
        this.searchAction = "look for the rows of the open numbers of " + tableName;
    }

    void start(OpenNumbers numbers) {
        openNumbers = numbers;
        searching.runWithin(0);
    }

    void hurry() {
        gatherNanos = 0;
        settling.runWithin(0);
    }

    void stop() {
        if (calls != null) {
            calls.stop();
        }
    }

    Backlog.Summary summary() {
        OpenNumbers numbers = openNumbers;
        Collection<String> missing = numbers == null ? List.of() : numbers.missing();
        return new Backlog.Summary(
                0,
                0,
                0,
                calls == null ? 0 : calls.backlog(),
                missing.size(),
                0,
                missing.stream().limit(Backlog.NAMED_MAX).toList(),
                null);
    }

    /** Takes the numbers that one pass has committed. */
    void stored(List<Draw> draws) {
        add(draws.stream().map(Announcer::item).toList());
    }

    private static Item item(Draw draw) {
        Reason reason = draw.source() == Draw.Source.RESTORED ? Reason.RESTORED : Reason.STORED;
        return new Item(draw.change().after(), draw.number(), reason);
    }

    private void add(List<Item> items) {
        if (calls == null) {
            settleSoon(items);
        } else {
            calls.add(items);
        }
    }

    private void settleSoon(List<Item> items) {
        boolean hasAdded = false;
        boolean hasRestored = false;
        synchronized (this) {
            for (Item item : items) {
                if (item.reason() == Reason.RESTORED) {
                    hasRestored = true;
                } else if (announced.size() < Backlog.SIZE_MAX) {
                    announced.putIfAbsent(item.number(), item.reason());
                    hasAdded = true;
                }
            }
        }
        if (hasAdded) {
            settling.runWithin(gatherNanos);
        }
        if (hasRestored) {
            wakeReaders();
        }
    }

    private void wakeReaders() {
        if (waking != null) {
            waking.runWithin(0);
        }
    }

    private static long wake(BatchListener listener, String tableName, Log log) {
        String action = "wake the readers of " + tableName;
        try {
            listener.wakeReaders();
            log.succeeded(action);
        } catch (SQLException | RuntimeException e) {
            log.failed(action, e);
        }
        return Scheduler.NEVER;
    }

    private long settle() {
        try {
            settle(Reason.STORED);
            settle(Reason.FOUND);
            outages.succeeded(settleAction);
            return Scheduler.NEVER;
        } catch (SQLException | RuntimeException e) {
            outages.failed(settleAction, e);
            return RETRY_NANOS;
        }
    }

    private void settle(Reason reason) throws SQLException {
        List<NumberRef> numbers;
        synchronized (this) {
            numbers =
                    announced.entrySet().stream()
                            .filter(each -> each.getValue() == reason)
                            .map(Map.Entry::getKey)
                            .toList();
        }
        if (numbers.isEmpty()) {
            return;
        }
        long settled = ledger.settle(numbers);
        wakeReaders();
        synchronized (this) {
            numbers.forEach(announced::remove);
            if (settledMeanwhile != null) {
                settledMeanwhile.addAll(numbers);
            }
        }
        // Readers would wait for the search that finds a dropped number.
        if (settled < numbers.size() && calls != null && waking == null) {
            calls.drop(reason);
            if (reason == Reason.STORED) {
                searching.runWithin(Draw.YOUNG_NANOS); // the other may not know of them all
            }
        }
    }

    /** The first search takes all numbers. Later ones leave the young ones to their instances. */
    private long search() {
        long begin = scheduler.nanoTime();
        long ageMillis =
                hasSearched
                        ? TimeUnit.NANOSECONDS.toMillis(Math.min(intervalNanos, Draw.YOUNG_NANOS))
                        : 0;
        Set<NumberRef> failed = new HashSet<>(calls == null ? Set.of() : calls.failed());
        Set<NumberRef> settled = ConcurrentHashMap.newKeySet();
        synchronized (this) {
            settledMeanwhile = settled;
        }
        try {
            requireNonNull(openNumbers)
                    .search(
                            // A negative age comes from a node whose clock was ahead.
                            account ->
                                    failed.contains(account.keyRef())
                                            || Math.abs(account.ageMillis()) >= ageMillis,
                            (account, row) -> {
                                NumberRef number = account.keyRef();
                                failed.remove(number);
                                Item item = new Item(row, number, Reason.FOUND);
                                if (!isUnderWay(item) && !settled.contains(number)) {
                                    add(List.of(item));
                                }
                            });
            if (calls != null) {
                calls.forget(failed);
            }
            hasSearched = true;
            outages.succeeded(searchAction);
            return Math.max(
                    begin + intervalNanos - scheduler.nanoTime(),
                    Math.min(intervalNanos, RETRY_NANOS));
        } catch (SQLException | RuntimeException | LinkageError e) {
            outages.failed(searchAction, e);
            return Math.min(intervalNanos, SqlStates.isOfSetup(e) ? Draw.YOUNG_NANOS : RETRY_NANOS);
        } finally {
            synchronized (this) {
                settledMeanwhile = null;
            }
        }
    }

    private boolean isUnderWay(Item item) {
        if (calls != null && calls.has(item)) {
            return true;
        }
        synchronized (this) {
            return announced.containsKey(item.number());
        }
    }
}
