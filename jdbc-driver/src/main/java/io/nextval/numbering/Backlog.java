package io.nextval.numbering;

import io.nextval.client.CallMetrics;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The documents of one table that this JVM knows to be without a number, in the order in which they
 * get their turn. It is only a hint: a search of the table finds whatever it lacks. Thread-safe.
 */
public final class Backlog {
    /** The most ids that one search lists, and that commits add. */
    static final int SIZE_MAX = 100_000;

    private static final Set<Backlog> OF_JVM = ConcurrentHashMap.newKeySet();

    /**
     * What the metrics show.
     *
     * @param waiting includes the refused documents
     * @param oldestSeconds since this JVM first saw the oldest of them; 0 if there is none
     */
    public record Summary(long waiting, long refused, double oldestSeconds) {}

    private static final class Entry {
        final long sinceNanos = System.nanoTime();
        CompletableFuture<Document> number = new CompletableFuture<>();
        boolean refused;
    }

    /** In the order in which they were first seen. */
    private final Map<Object, Entry> entries = new LinkedHashMap<>();

    private final Set<Object> found = new LinkedHashSet<>();
    private final Set<Object> committed = new LinkedHashSet<>();
    private final Set<Object> retried = new LinkedHashSet<>();
    private int refused;
    private boolean closed;

    /** Returns the summary of all tables in this JVM; null if it numbers none. */
    public static @Nullable Summary ofJvm() {
        return OF_JVM.isEmpty() ? null : total();
    }

    private static Summary total() {
        return OF_JVM.stream()
                .map(Backlog::summary)
                .reduce(
                        new Summary(0, 0, 0),
                        (a, b) ->
                                new Summary(
                                        a.waiting + b.waiting,
                                        a.refused + b.refused,
                                        Math.max(a.oldestSeconds, b.oldestSeconds)));
    }

    void publish() {
        OF_JVM.add(this);
        CallMetrics metrics = CallMetrics.OF_JVM;
        if (metrics != null) {
            metrics.gauge(
                    "nextval.documents.waiting",
                    "Committed documents without a number",
                    () -> total().waiting);
            metrics.gauge(
                    "nextval.documents.refused",
                    "Waiting documents that cannot be numbered as they are",
                    () -> total().refused);
            metrics.gauge(
                    "nextval.documents.oldest.seconds",
                    "How long the oldest document has been waiting",
                    () -> total().oldestSeconds);
        }
    }

    synchronized Summary summary() {
        return new Summary(
                entries.size(),
                refused,
                entries.isEmpty()
                        ? 0
                        : (System.nanoTime() - entries.values().iterator().next().sinceNanos)
                                / 1e9);
    }

    synchronized void offer(Object id) {
        if (committed.size() < SIZE_MAX) {
            var unused = add(id);
        }
    }

    /** Has the row read once more, and returns its outcome. */
    synchronized CompletableFuture<Document> add(Object id) {
        if (closed) {
            return CompletableFuture.failedFuture(closedError());
        }
        committed.add(id);
        return entries.computeIfAbsent(id, first -> new Entry()).number;
    }

    /**
     * Takes the result of a search. Refused documents come last, so that they hold up no others.
     *
     * @return the known ids that the search has not listed
     */
    synchronized List<Object> searched(List<Object> due) {
        found.clear();
        retried.clear();
        for (Object id : due) {
            (entries.computeIfAbsent(id, first -> new Entry()).refused && !committed.contains(id)
                            ? retried
                            : found)
                    .add(id);
        }
        return entries.keySet().stream()
                .filter(id -> !found.contains(id) && !retried.contains(id))
                .toList();
    }

    synchronized boolean hasFound() {
        return !found.isEmpty();
    }

    synchronized boolean hasWork() {
        return !found.isEmpty() || !committed.isEmpty() || !retried.isEmpty();
    }

    synchronized List<Object> nextBatch() {
        List<Object> batch =
                (!found.isEmpty() ? found : !committed.isEmpty() ? committed : retried)
                        .stream().limit(Batches.ROWS_MAX).toList();
        take(batch);
        return batch;
    }

    /** Call it before the rows are read, so that a later commit gives them another turn. */
    synchronized void take(List<Object> ids) {
        for (Object id : ids) {
            found.remove(id);
            committed.remove(id);
            retried.remove(id);
        }
    }

    synchronized void numbered(Document document) {
        take(List.of(document.id()));
        Entry entry = remove(document.id());
        if (entry != null) {
            entry.number.complete(document);
        }
    }

    /** The row does not exist, or is a draft. A commit since it was read may have changed that. */
    synchronized void notDue(Object id, SQLException reason) {
        Entry entry = committed.contains(id) ? null : remove(id);
        if (entry != null) {
            entry.number.completeExceptionally(reason);
        }
    }

    /** Returns whether this is the document's first refusal. */
    synchronized boolean refuse(Object id, SQLException reason) {
        Entry entry = entries.computeIfAbsent(id, first -> new Entry());
        if (!committed.contains(id)) {
            entry.number.completeExceptionally(reason);
            entry.number = new CompletableFuture<>();
        }
        boolean first = !entry.refused;
        refused += first ? 1 : 0;
        entry.refused = true;
        return first;
    }

    /** Fails all waiting callers, and keeps the documents. */
    synchronized void failWaiters(SQLException reason) {
        for (Entry entry : entries.values()) {
            entry.number.completeExceptionally(reason);
            entry.number = new CompletableFuture<>();
        }
    }

    private @Nullable Entry remove(Object id) {
        Entry entry = entries.remove(id);
        refused -= entry != null && entry.refused ? 1 : 0;
        return entry;
    }

    synchronized void close() {
        closed = true;
        OF_JVM.remove(this);
        SQLException error = closedError();
        entries.values().forEach(entry -> entry.number.completeExceptionally(error));
    }

    private static SQLException closedError() {
        return new SQLException(
                "the numbering has stopped; another instance, or the next start, numbers the document",
                "08003");
    }
}
