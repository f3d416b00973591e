package io.nextval.numbering.numberer;

import io.nextval.numbering.Document;
import io.nextval.numbering.Log;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.Scheduler;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Calls the listener of one table, for one document after the other. If a call hangs, the next one
 * begins beside it. Thread-safe.
 */
final class ListenerCalls {
    private static final long HUNG_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int CALLS_MAX = 64;

    private final String tableName;
    private final Numberer.Listener listener;
    private final Consumer<Item> whenAnnounced;
    private final Log log;
    private final Scheduler scheduler;

    // What follows is guarded by this.
    private final Map<NumberRef, Item> queued = new LinkedHashMap<>();
    private final Set<NumberRef> failed = new HashSet<>();
    private final List<Caller> callers = new ArrayList<>();
    private boolean stopped;

    /** Why this instance announces a document. */
    enum Reason {
        /** It has stored the number. */
        STORED,
        /** It has found the number open, so another instance may be announcing it too. */
        FOUND,
        /** It has given a row its settled number back. */
        RESTORED
    }

    record Item(Document row, NumberRef number, Reason reason) {
        /** The key alone does not tell: once it is summarized, it can get another number. */
        boolean announcesSameAs(@Nullable Item other) {
            return other != null
                    && number.equals(other.number)
                    && Objects.equals(row.number(), other.row.number());
        }
    }

    private final class Caller {
        final Scheduler.Task task = scheduler.task(() -> callNext(this));
        @Nullable Item item;
        long sinceNanos;
    }

    ListenerCalls(
            String tableName,
            Numberer.Listener listener,
            Consumer<Item> whenAnnounced,
            Log log,
            Scheduler scheduler) {
        this.tableName = tableName;
        this.listener = listener;
        this.whenAnnounced = whenAnnounced;
        this.log = log;
        this.scheduler = scheduler;
    }

    /** Beyond the limit, a document is dropped, and a later search finds its number open. */
    synchronized void add(Item item) {
        if (queued.size() < Backlog.SIZE_MAX && !has(item)) {
            failed.remove(item.number);
            queued.put(item.number, item);
            wake();
        }
    }

    synchronized boolean has(Item item) {
        return item.announcesSameAs(queued.get(item.number))
                || calls().anyMatch(item::announcesSameAs);
    }

    /** The numbers whose calls have failed. */
    synchronized Set<NumberRef> failed() {
        return Set.copyOf(failed);
    }

    /** Call it for failed numbers that a search no longer finds open. */
    synchronized void forget(Set<NumberRef> numbers) {
        failed.removeAll(numbers);
    }

    synchronized void drop(Reason reason) {
        queued.values().removeIf(item -> item.reason == reason);
    }

    synchronized long backlog() {
        return queued.size() + failed.size() + calls().count();
    }

    synchronized void stop() {
        stopped = true;
    }

    private Stream<Item> calls() {
        return callers.stream().map(caller -> caller.item).filter(Objects::nonNull);
    }

    /** The nanoseconds until all calls that are under way count as hung. */
    private long delay() {
        long delay = 0;
        for (Caller caller : callers) {
            if (caller.item != null) {
                delay = Math.max(delay, caller.sinceNanos + HUNG_NANOS - scheduler.nanoTime());
            }
        }
        return delay;
    }

    private void wake() {
        if (calls().count() == callers.size() && callers.size() < CALLS_MAX) {
            callers.add(new Caller());
        }
        callers.stream()
                .filter(caller -> caller.item == null)
                .findFirst()
                .ifPresent(caller -> caller.task.runWithin(delay()));
    }

    private long callNext(Caller caller) {
        Item item;
        synchronized (this) {
            if (stopped || queued.isEmpty()) {
                return Scheduler.NEVER;
            } else if (delay() > 0) {
                return delay();
            }
            calls().forEach(this::warnOfHang);
            item = queued.values().iterator().next();
            queued.remove(item.number);
            caller.item = item;
            caller.sinceNanos = scheduler.nanoTime();
            if (!queued.isEmpty()) {
                wake();
            }
        }
        boolean succeeded = call(item);
        if (succeeded) {
            whenAnnounced.accept(item);
        }
        synchronized (this) {
            caller.item = null;
            if (!succeeded && item.reason != Reason.RESTORED && failed.size() < Backlog.SIZE_MAX) {
                failed.add(item.number);
            }
            return queued.isEmpty() ? Scheduler.NEVER : 0;
        }
    }

    private void warnOfHang(Item item) {
        log.failed(
                action(item),
                new SQLException(
                        "it has not returned for 5 seconds; the later documents are announced beside it"));
    }

    private boolean call(Item item) {
        try {
            listener.numbered(item.row);
            log.succeeded(action(item));
            return true;
        } catch (Throwable e) { // whatever it is, the other documents must be announced
            log.failed(action(item), e);
            return false;
        }
    }

    private String action(Item item) {
        return "call the listener of "
                + tableName
                + " "
                + item.row.id()
                + ", whose number stays open until that succeeds";
    }
}
