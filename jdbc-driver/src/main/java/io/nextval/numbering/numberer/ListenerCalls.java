package io.nextval.numbering.numberer;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.Log;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.Scheduler;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Calls the listener of one table: for one document after the other, or for all that are queued if
 * it is a {@link BatchListener}. If a call hangs, the next one begins beside it. Thread-safe.
 */
final class ListenerCalls {
    private static final long HUNG_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int CALLS_MAX = 64;
    private static final int BATCH_DOCUMENTS_MAX = 4_096;

    private final String tableName;
    private final Numberer.Listener listener;
    private final Consumer<List<Item>> whenAnnounced;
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

        /** The documents of the call that is under way; empty if there is none. */
        Map<NumberRef, Item> items = Map.of();

        long sinceNanos;

        boolean isBusy() {
            return !items.isEmpty();
        }
    }

    ListenerCalls(
            String tableName,
            Numberer.Listener listener,
            Consumer<List<Item>> whenAnnounced,
            Log log,
            Scheduler scheduler) {
        this.tableName = tableName;
        this.listener = listener;
        this.whenAnnounced = whenAnnounced;
        this.log = log;
        this.scheduler = scheduler;
    }

    /** Beyond the limit, a document is dropped, and a later search finds its number open. */
    synchronized void add(List<Item> items) {
        for (Item item : items) {
            if (queued.size() < Backlog.SIZE_MAX && !has(item)) {
                failed.remove(item.number);
                queued.put(item.number, item);
            }
        }
        if (!queued.isEmpty()) {
            wake();
        }
    }

    synchronized boolean has(Item item) {
        for (Caller caller : callers) {
            if (item.announcesSameAs(caller.items.get(item.number))) {
                return true;
            }
        }
        return item.announcesSameAs(queued.get(item.number));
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
        return queued.size() + failed.size() + busy().mapToLong(each -> each.items.size()).sum();
    }

    synchronized void stop() {
        stopped = true;
    }

    private Stream<Caller> busy() {
        return callers.stream().filter(Caller::isBusy);
    }

    /** The nanoseconds until all calls that are under way count as hung. */
    private long delay() {
        long delay = 0;
        for (Caller caller : callers) {
            if (caller.isBusy()) {
                delay = Math.max(delay, caller.sinceNanos + HUNG_NANOS - scheduler.nanoTime());
            }
        }
        return delay;
    }

    private void wake() {
        if (busy().count() == callers.size() && callers.size() < CALLS_MAX) {
            callers.add(new Caller());
        }
        callers.stream()
                .filter(caller -> !caller.isBusy())
                .findFirst()
                .ifPresent(caller -> caller.task.runWithin(delay()));
    }

    private long callNext(Caller caller) {
        List<Item> items;
        synchronized (this) {
            if (stopped || queued.isEmpty()) {
                return Scheduler.NEVER;
            } else if (delay() > 0) {
                return delay();
            }
            busy().forEach(this::warnOfHang);
            caller.items = take(listener instanceof BatchListener ? BATCH_DOCUMENTS_MAX : 1);
            caller.sinceNanos = scheduler.nanoTime();
            items = List.copyOf(caller.items.values());
            if (!queued.isEmpty()) {
                wake();
            }
        }
        List<Item> unannounced = new ArrayList<>();
        call(items, unannounced);
        synchronized (this) {
            caller.items = Map.of();
            for (Item item : unannounced) {
                if (item.reason != Reason.RESTORED && failed.size() < Backlog.SIZE_MAX) {
                    failed.add(item.number);
                }
            }
            return queued.isEmpty() ? Scheduler.NEVER : 0;
        }
    }

    private Map<NumberRef, Item> take(int count) {
        Map<NumberRef, Item> taken = new LinkedHashMap<>();
        Iterator<Item> oldest = queued.values().iterator();
        while (taken.size() < count && oldest.hasNext()) {
            Item item = oldest.next();
            oldest.remove();
            taken.put(item.number, item);
        }
        return taken;
    }

    private void warnOfHang(Caller caller) {
        log.failed(
                action(List.copyOf(caller.items.values())),
                new SQLException(
                        "it has not returned for 5 seconds; the later documents are announced beside it"));
    }

    private void call(List<Item> items, List<Item> unannounced) {
        try {
            if (listener instanceof BatchListener batches) {
                batches.numbered(items.stream().map(Item::row).toList());
            } else {
                listener.numbered(items.get(0).row);
            }
        } catch (Throwable e) { // whatever it is, the other documents must be announced
            if (e instanceof DocumentTable.RowRefusal && items.size() > 1) {
                call(items.subList(0, items.size() / 2), unannounced);
                call(items.subList(items.size() / 2, items.size()), unannounced);
            } else {
                log.failed(action(items), e);
                unannounced.addAll(items);
            }
            return;
        }
        log.succeeded(action(items));
        whenAnnounced.accept(items);
    }

    private String action(List<Item> items) {
        return "call the listener of "
                + tableName
                + " "
                + items.get(0).row.id()
                + (items.size() == 1
                        ? ", whose number stays"
                        : " and " + (items.size() - 1) + " more, whose numbers stay")
                + " open until that succeeds";
    }
}
