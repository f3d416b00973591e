package io.nextval.numbering.numberer;

import static java.util.Objects.requireNonNull;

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
 * <p>A row enters when a commit or a waiting caller <em>offers</em> it, or when a search lists it.
 * {@link Turns} decides when a pass reads it. It leaves when a read finds it numbered, or not due.
 *
 * <p><b>Stale reads.</b> Passes and searches read rows without this lock, so the result of a read
 * can be out of date when it arrives. It therefore comes with its {@link ReadStart}:
 *
 * <ul>
 *   <li>If the row was offered since then, the read may have missed that commit. It answers no
 *       caller and removes no row, and the offer leads to another read.
 *   <li>If the row was first seen as final since then, a read that found a draft or no row was just
 *       too early.
 *   <li>If the row was seen as final before then, such a read shows that it has really changed.
 * </ul>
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

    /**
     * What a search has shown.
     *
     * @param unlisted the known ids that it has not listed, and that no pass is about to read
     * @param hasUnreported whether it has found a new row that nothing had offered
     */
    record Findings(List<Object> unlisted, boolean hasUnreported) {}

    private record Cause(Trouble trouble, String message) {}

    private final Scheduler clock;
    private final Turns turns = new Turns();

    /** In the order in which they were first seen. */
    private final Map<Object, WaitingRow> byId = new LinkedHashMap<>();

    private final Map<Object, Cause> causes = new LinkedHashMap<>();

    /**
     * The rows that have left with a number since the last search began; null once it has ended.
     */
    private @Nullable Set<Object> numberedMeanwhile;

    /** See {@link ReadStart}. */
    private long offers;

    private long sightings;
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
                byId.size(),
                causes.values().stream().filter(each -> each.trouble == Trouble.REFUSED).count(),
                causes.values().stream().filter(each -> each.trouble == Trouble.HELD).count(),
                0,
                0,
                byId.isEmpty() ? 0 : waitedNanos(byId.keySet().iterator().next()) / 1e9,
                causes.values().stream().limit(NAMED_MAX).map(Cause::message).toList(),
                null);
    }

    /** Call it before a read, and pass the result with each outcome of that read. */
    synchronized ReadStart startRead() {
        return new ReadStart(offers, sightings);
    }

    /** Notes that the application has committed the row. */
    synchronized void committed(Object id) {
        if (turns.offeredCount() < SIZE_MAX && !closed) {
            offer(id).wasCommitted = true;
        }
    }

    /** Has the row read once more, and returns its outcome. */
    synchronized CompletableFuture<Document> await(Object id) {
        return closed ? CompletableFuture.failedFuture(closedError()) : offer(id).outcome;
    }

    private WaitingRow offer(Object id) {
        WaitingRow known = rowOf(id);
        known.lastOffer = ++offers;
        turns.offer(id);
        return known;
    }

    /** Adds the row if it is unknown. */
    private WaitingRow rowOf(Object id) {
        return byId.computeIfAbsent(id, first -> new WaitingRow(clock.nanoTime()));
    }

    /** Call it before a search, whose result may have rows that are numbered when it arrives. */
    synchronized void startSearch() {
        numberedMeanwhile = new HashSet<>();
    }

    /**
     * Takes the result of a search. Refused and held documents come last, so that they hold up no
     * others.
     *
     * @param retries whether those documents and the parked lanes get another turn
     */
    synchronized Findings searched(
            List<Document> due, Function<Document, Lane> laneOf, boolean retries) {
        Set<Object> numbered = requireNonNull(numberedMeanwhile);
        numberedMeanwhile = null;
        Map<Lane, List<Object>> lanes = new LinkedHashMap<>();
        Set<Object> listed = new HashSet<>();
        List<Lane> arrivals = new ArrayList<>();
        boolean hasUnreported = false;
        for (Document row : due) {
            if (numbered.contains(row.id()) && !byId.containsKey(row.id())) {
                continue;
            }
            WaitingRow known = rowOf(row.id());
            boolean isNew = !known.wasListed;
            hasUnreported |= isNew && known.lastOffer == null;
            known.wasListed = true;
            due(row);
            if (!listed.add(row.id()) || turns.isUnderWay(row.id())) {
                continue;
            }
            if (!causes.containsKey(row.id()) || turns.isOffered(row.id())) {
                Lane lane = laneOf.apply(row);
                lanes.computeIfAbsent(lane, first -> new ArrayList<>()).add(row.id());
                if (isNew) {
                    arrivals.add(lane);
                }
            } else if (retries) {
                turns.retry(row.id());
            }
        }
        if (retries) {
            turns.resumeAll();
        }
        lanes.forEach(turns::putFirst);
        arrivals.forEach(turns::arrived);
        List<Object> unlisted =
                byId.keySet().stream()
                        .filter(id -> !listed.contains(id) && (retries || !causes.containsKey(id)))
                        .filter(id -> !turns.isUnderWay(id) && !turns.isOffered(id))
                        .toList();
        return new Findings(unlisted, hasUnreported);
    }

    /**
     * Leaves rows to the instance that is working on them, and returns those that this one must
     * still read: it has reported a trouble, or a caller may wait.
     */
    synchronized List<Object> leave(List<Object> ids) {
        for (Object id : ids) {
            WaitingRow known = byId.get(id);
            if (known != null && known.lastOffer == null && !causes.containsKey(id)) {
                remove(id);
            }
        }
        return ids.stream().filter(byId::containsKey).toList();
    }

    /** At most this many rows that no pass has, evenly spread over the backlog. */
    synchronized List<Object> sample(int count) {
        List<Object> sample = new ArrayList<>();
        int step = byId.size() / count + 1;
        int position = 0;
        for (Object id : byId.keySet()) {
            if (++position % step == 0 && !turns.isUnderWay(id)) {
                sample.add(id);
            }
        }
        return sample;
    }

    /** The rows that were offered some time ago, and that nothing has read as final yet. */
    synchronized List<Object> unread(long sinceNanos) {
        return byId.entrySet().stream()
                .filter(
                        each ->
                                each.getValue().firstSighting == null
                                        && !causes.containsKey(each.getKey()))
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
    synchronized void turnEnded(List<Object> ids, boolean failed) {
        turns.ended(ids);
        if (failed) {
            ids.stream().filter(byId::containsKey).forEach(turns::offer);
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
    synchronized void postpone(Object id) {
        if (byId.containsKey(id)) {
            turns.postpone(id, retryTime(waitedNanos(id)));
        }
    }

    /** Gives the row another turn, after all others. */
    synchronized void retry(Object id) {
        if (byId.containsKey(id) && !turns.isUnderWay(id) && !turns.isOffered(id)) {
            turns.retry(id);
        }
    }

    synchronized long waitedNanos(Object id) {
        WaitingRow known = byId.get(id);
        return known == null ? 0 : clock.nanoTime() - known.sinceNanos;
    }

    synchronized int size() {
        return byId.size();
    }

    synchronized int troubledCount() {
        return causes.size();
    }

    synchronized boolean contains(Object id) {
        return byId.containsKey(id);
    }

    /**
     * Counts a turn in which the row was locked, and returns whether the lock may still be brief.
     */
    synchronized boolean noteLock(Object id) {
        return byId.containsKey(id) && ++rowOf(id).lockedTurns <= BRIEF_LOCK_TURNS;
    }

    /** Why the row has no number; null if no cause is known. */
    synchronized @Nullable String causeOf(Object id) {
        Cause cause = causes.get(id);
        return cause == null ? null : cause.message;
    }

    synchronized boolean isTroubled(Object id) {
        return causes.containsKey(id);
    }

    /** Whether the row was seen as final before the read. */
    synchronized boolean wasFinal(Object id, ReadStart start) {
        return byId.containsKey(id) && rowOf(id).wasSeenFinalBefore(start);
    }

    /** As the other, but false if that was another document with this id. */
    synchronized boolean wasFinal(Document row, ReadStart start) {
        if (!wasFinal(row.id(), start)) {
            return false;
        }
        UUID key = rowOf(row.id()).key;
        return key == null || key.equals(row.key());
    }

    synchronized boolean wasCommitted(Object id) {
        return byId.containsKey(id) && rowOf(id).wasCommitted;
    }

    /** Notes that the row was read as final and without a number. */
    synchronized void due(Document row) {
        WaitingRow known = rowOf(row.id());
        if (row.problem() == null) {
            if (known.firstSighting == null) {
                known.firstSighting = ++sightings;
            }
            known.key = row.key();
        }
    }

    /** Answers the callers with the row, which has its number. */
    synchronized void numbered(Document row, ReadStart start) {
        WaitingRow known = byId.get(row.id());
        if (known != null && !known.wasOfferedSince(start)) {
            remove(row.id());
            if (numberedMeanwhile != null && numberedMeanwhile.size() < SIZE_MAX) {
                numberedMeanwhile.add(row.id());
            }
            known.outcome.complete(row);
        }
    }

    /** The row does not exist, or is a draft. */
    synchronized void notDue(Object id, SQLException reason, ReadStart start) {
        WaitingRow known = byId.get(id);
        if (known != null && known.wasFirstSeenFinalSince(start)) {
            postpone(id); // a later read has found it due
        } else if (known != null && !known.wasOfferedSince(start)) {
            remove(id);
            known.outcome.completeExceptionally(reason);
        }
    }

    /** The row has its id in another spelling. */
    synchronized void redirect(Object id, Object stored) {
        WaitingRow known = byId.get(id);
        if (known != null) {
            remove(id);
            var unused =
                    offer(stored)
                            .outcome
                            .whenComplete(
                                    (row, error) -> {
                                        if (error == null) {
                                            known.outcome.complete(row);
                                        } else {
                                            known.outcome.completeExceptionally(error);
                                        }
                                    });
        }
    }

    /** Answers the callers with an error, and keeps the row. Returns whether the cause is news. */
    synchronized boolean refusedOrHeld(
            Object id, Trouble trouble, SQLException reason, ReadStart start) {
        WaitingRow known = byId.get(id);
        if (known == null) {
            return false;
        } else if (!known.wasOfferedSince(start)) {
            known.failWaiters(reason);
        }
        return noteCause(id, new Cause(trouble, String.valueOf(reason.getMessage())));
    }

    /** Notes a long lock, through which the callers wait. Returns whether the cause is news. */
    synchronized boolean delayed(Object id, String message) {
        return byId.containsKey(id) && noteCause(id, new Cause(Trouble.DELAYED, message));
    }

    /** The message of a hold has its remedy, so a new message is news too. */
    private boolean noteCause(Object id, Cause cause) {
        Cause before = causes.put(id, cause);
        return before == null
                || before.trouble != cause.trouble
                || (cause.trouble == Trouble.HELD && !before.message.equals(cause.message));
    }

    /** Fails all waiting callers, and keeps the documents. */
    synchronized void failWaiters(SQLException reason) {
        byId.values().forEach(known -> known.failWaiters(reason));
    }

    private void remove(Object id) {
        byId.remove(id);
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
