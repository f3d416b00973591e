package io.nextval.numbering.numberer;

import io.nextval.numbering.Document;
import io.nextval.numbering.Scheduler;
import io.nextval.numbering.numberer.Turns.Batch;
import io.nextval.numbering.numberer.Turns.Lane;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The documents of one table that this JVM knows to be without a number, with the callers that wait
 * for them and the causes of their delay. It is only a hint: a search of the table finds whatever
 * it lacks. Thread-safe.
 *
 * <p>A commit can change a row while it is being read. So an outcome comes with the {@link #stamp}
 * from before the read, and does not count if the row was offered since.
 */
public final class Backlog {
    /** The most ids that one search lists, and that commits add. */
    static final int SIZE_MAX = 100_000;

    static final int NAMED_MAX = 20;
    private static final int BRIEF_LOCK_TURNS = 2;

    private static final long RETRY_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long RETRY_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    /**
     * What the meters and health show.
     *
     * @param waiting includes the refused and the held documents
     * @param unannounced the numbered documents that wait for the listener
     * @param missing the open numbers that their rows will not get
     * @param oldestSeconds since this JVM first saw the oldest waiting document; 0 if there is none
     * @param problems names some of the documents and numbers that need attention, with the causes
     * @param error why a table cannot be numbered until its set-up is corrected; null if none
     */
    public record Summary(
            long waiting,
            long refused,
            long held,
            long unannounced,
            long missing,
            double oldestSeconds,
            List<String> problems,
            @Nullable String error) {
        public static final Summary EMPTY = new Summary(0, 0, 0, 0, 0, 0, List.of(), null);

        Summary plus(Summary other) {
            return new Summary(
                    waiting + other.waiting,
                    refused + other.refused,
                    held + other.held,
                    unannounced + other.unannounced,
                    missing + other.missing,
                    Math.max(oldestSeconds, other.oldestSeconds),
                    Stream.concat(problems.stream(), other.problems.stream())
                            .limit(NAMED_MAX)
                            .toList(),
                    error != null ? error : other.error);
        }
    }

    /** Why a document has no number. */
    enum Trouble {
        /** The cluster or the database refuses it as it is. */
        REFUSED,
        /** It disagrees with its account or with its own past, and an operator must decide. */
        HELD,
        /** It gets its number by itself when a lock ends. */
        DELAYED
    }

    private record Cause(Trouble trouble, String message) {}

    private static final class Entry {
        final long sinceNanos;
        CompletableFuture<Document> number = new CompletableFuture<>();
        long offeredAt;
        boolean wasCommitted;

        /** The stamp at which it was first seen as final; 0 if it was not. */
        long finalAt;

        @Nullable UUID key;
        boolean wasListed;
        int locks;

        Entry(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }
    }

    private final Scheduler clock;
    private final Turns turns = new Turns();

    /** In the order in which they were first seen. */
    private final Map<Object, Entry> entries = new LinkedHashMap<>();

    private final Map<Object, Cause> causes = new LinkedHashMap<>();
    private long offers;
    private boolean closed;

    Backlog(Scheduler clock) {
        this.clock = clock;
    }

    /** Returns the summary of all tables in this JVM; null if it numbers none. */
    public static @Nullable Summary ofJvm() {
        return Meters.ofJvm();
    }

    synchronized Summary summary() {
        return new Summary(
                entries.size(),
                causes.values().stream().filter(each -> each.trouble == Trouble.REFUSED).count(),
                causes.values().stream().filter(each -> each.trouble == Trouble.HELD).count(),
                0,
                0,
                entries.isEmpty() ? 0 : waitedNanos(entries.keySet().iterator().next()) / 1e9,
                causes.values().stream().limit(NAMED_MAX).map(Cause::message).toList(),
                null);
    }

    public synchronized long stamp() {
        return offers;
    }

    /** Notes that the application has committed the row. */
    synchronized void committed(Object id) {
        if (turns.offeredCount() < SIZE_MAX && !closed) {
            offer(id).wasCommitted = true;
        }
    }

    /** Has the row read once more, and returns its outcome. */
    synchronized CompletableFuture<Document> add(Object id) {
        return closed ? CompletableFuture.failedFuture(closedError()) : offer(id).number;
    }

    private Entry offer(Object id) {
        Entry entry = entry(id);
        entry.offeredAt = ++offers;
        turns.offer(id);
        return entry;
    }

    private Entry entry(Object id) {
        return entries.computeIfAbsent(id, first -> new Entry(clock.nanoTime()));
    }

    /**
     * Takes the result of a search. Refused and held documents come last, so that they hold up no
     * others.
     *
     * @return the known ids that the search has not listed, and that no pass is about to read
     */
    synchronized List<Object> searched(List<Document> due, Function<Document, Lane> laneOf) {
        Map<Lane, List<Object>> lanes = new LinkedHashMap<>();
        Set<Object> listed = new HashSet<>();
        List<Lane> arrivals = new ArrayList<>();
        for (Document row : due) {
            boolean isNew = !entry(row.id()).wasListed;
            entry(row.id()).wasListed = true;
            due(row);
            if (!listed.add(row.id()) || turns.isUnderWay(row.id())) {
                continue;
            }
            if (causes.containsKey(row.id()) && !turns.isOffered(row.id())) {
                turns.retry(row.id());
            } else {
                Lane lane = laneOf.apply(row);
                lanes.computeIfAbsent(lane, first -> new ArrayList<>()).add(row.id());
                if (isNew) {
                    arrivals.add(lane);
                }
            }
        }
        turns.resumeAll();
        lanes.forEach(turns::putFirst);
        arrivals.forEach(turns::arrived);
        return entries.keySet().stream()
                .filter(id -> !listed.contains(id) && !turns.isUnderWay(id) && !turns.isOffered(id))
                .toList();
    }

    /** The rows that were offered some time ago, and that nothing has read as final yet. */
    synchronized List<Object> unread(long sinceNanos) {
        return entries.entrySet().stream()
                .filter(each -> each.getValue().finalAt == 0 && !causes.containsKey(each.getKey()))
                .filter(each -> sinceNanos - each.getValue().sinceNanos >= 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Runs an operation on the order of the turns. */
    synchronized <T> T turns(Function<Turns, T> operation) {
        return operation.apply(turns);
    }

    synchronized Batch nextBatch(int limit) {
        return turns.next(limit, clock.nanoTime());
    }

    /** After a failure, the rows that the pass has left undecided get another turn. */
    synchronized void passEnded(Batch batch, boolean failed) {
        turns.passEnded();
        if (failed) {
            batch.all().stream().filter(entries::containsKey).forEach(turns::offer);
        }
    }

    synchronized void putFirst(Lane lane, List<Document> rows) {
        rows.forEach(this::due);
        turns.putFirst(lane, rows.stream().map(Document::id).toList());
    }

    synchronized void park(Lane lane, List<Document> rows) {
        rows.forEach(this::due);
        turns.park(lane, rows.stream().map(Document::id).toList(), clock.nanoTime());
    }

    /** Puts rows back into their lane, which rests the longer the longer it has been stuck. */
    synchronized void pause(Lane lane, List<Document> rows, long stuckNanos) {
        rows.forEach(this::due);
        turns.pause(lane, rows.stream().map(Document::id).toList(), retryTime(stuckNanos));
    }

    private long retryTime(long waitedNanos) {
        return clock.nanoTime()
                + Math.max(RETRY_NANOS_MIN, Math.min(RETRY_NANOS_MAX, waitedNanos / 4));
    }

    synchronized void resumeLanes() {
        turns.resumeAll();
    }

    /** Gives the row another turn, the later the longer it has waited. */
    public synchronized void postpone(Object id) {
        if (entries.containsKey(id)) {
            turns.postpone(id, retryTime(waitedNanos(id)));
        }
    }

    /** Gives the row another turn, after all others. */
    synchronized void retry(Object id) {
        if (entries.containsKey(id) && !turns.isUnderWay(id) && !turns.isOffered(id)) {
            turns.retry(id);
        }
    }

    public synchronized long waitedNanos(Object id) {
        Entry entry = entries.get(id);
        return entry == null ? 0 : clock.nanoTime() - entry.sinceNanos;
    }

    synchronized int size() {
        return entries.size();
    }

    synchronized int troubledCount() {
        return causes.size();
    }

    public synchronized boolean contains(Object id) {
        return entries.containsKey(id);
    }

    /**
     * Counts a turn in which the row was locked, and returns whether the lock may still be brief.
     */
    synchronized boolean noteLock(Object id) {
        return entries.containsKey(id) && ++entry(id).locks <= BRIEF_LOCK_TURNS;
    }

    synchronized boolean isTroubled(Object id) {
        return causes.containsKey(id);
    }

    /** Whether the row was seen as final before the stamp. */
    synchronized boolean wasFinal(Object id, long stamp) {
        Entry entry = entries.get(id);
        return entry != null && entry.finalAt > 0 && entry.finalAt <= stamp;
    }

    /** As the other, but false if that was another document with this id. */
    synchronized boolean wasFinal(Document row, long stamp) {
        UUID key = entries.containsKey(row.id()) ? entry(row.id()).key : null;
        return wasFinal(row.id(), stamp) && (key == null || key.equals(row.key()));
    }

    synchronized boolean wasCommitted(Object id) {
        return entries.containsKey(id) && entry(id).wasCommitted;
    }

    /**
     * Whether the application has just committed the row, or waits for one that no search has
     * listed.
     */
    public synchronized boolean wasJustReported(Object id) {
        Entry entry = entries.get(id);
        return entry != null
                && (entry.wasCommitted || (entry.offeredAt > 0 && !entry.wasListed))
                && waitedNanos(id) < Draw.YOUNG_NANOS;
    }

    public synchronized boolean hasWaitedSince(Object id, long nanos) {
        return entries.containsKey(id) && nanos - entry(id).sinceNanos >= 0;
    }

    /** Notes that the row was read as final and without a number. */
    synchronized void due(Document row) {
        Entry entry = entry(row.id());
        if (row.problem() == null) {
            entry.finalAt = entry.finalAt == 0 ? ++offers : entry.finalAt;
            entry.key = row.key();
        }
    }

    public synchronized void numbered(Document row, long stamp) {
        Entry entry = entries.get(row.id());
        if (entry != null && entry.offeredAt <= stamp) {
            remove(row.id());
            entry.number.complete(row);
        }
    }

    /** The row does not exist, or is a draft. */
    synchronized void notDue(Object id, SQLException reason, long stamp) {
        Entry entry = entries.get(id);
        if (entry != null && entry.finalAt > stamp) {
            postpone(id); // a later read has found it due
        } else if (entry != null && entry.offeredAt <= stamp) {
            remove(id);
            entry.number.completeExceptionally(reason);
        }
    }

    /** The row has its id in another spelling. */
    synchronized void redirect(Object id, Object stored) {
        Entry entry = entries.get(id);
        if (entry != null) {
            remove(id);
            var unused =
                    offer(stored)
                            .number
                            .whenComplete(
                                    (row, error) -> {
                                        if (error == null) {
                                            entry.number.complete(row);
                                        } else {
                                            entry.number.completeExceptionally(error);
                                        }
                                    });
        }
    }

    /** Records why the row has no number, and returns whether that is news. */
    synchronized boolean troubled(Object id, Trouble trouble, SQLException reason, long stamp) {
        Entry entry = entries.get(id);
        if (entry == null) {
            return false;
        } else if (trouble != Trouble.DELAYED && entry.offeredAt <= stamp) {
            fail(entry, reason);
        }
        Cause before = causes.put(id, new Cause(trouble, String.valueOf(reason.getMessage())));
        return before == null
                || before.trouble != trouble
                || (trouble == Trouble.HELD && !before.message.equals(reason.getMessage()));
    }

    /** Fails all waiting callers, and keeps the documents. */
    synchronized void failWaiters(SQLException reason) {
        entries.values().forEach(entry -> fail(entry, reason));
    }

    private static void fail(Entry entry, SQLException reason) {
        entry.number.completeExceptionally(reason);
        entry.number = new CompletableFuture<>();
    }

    private void remove(Object id) {
        entries.remove(id);
        causes.remove(id);
        turns.remove(id);
    }

    synchronized void close() {
        closed = true;
        failWaiters(closedError());
    }

    private static SQLException closedError() {
        return new SQLException(
                "the numbering has stopped; another instance, or the next start, numbers the document",
                "08003");
    }
}
