package io.nextval.server.statuspage;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.reads.LastKnownReads;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.query.run.SingleCounter;
import io.nextval.server.state.estimate.FurthestCounters;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceList;
import io.nextval.server.threads.Background;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * This node's view of all sequences of the cluster, a few seconds old. Thread-safe.
 *
 * <p>With a hundred thousand sequences, a scan for each request would cost too much. One scan
 * therefore serves all requests for a few seconds. Later requests get it too, while the next scan
 * runs. The result is discarded after a minute without requests.
 *
 * <p>A scan reads only this node's replicas, because a linearizable read would make the leaders
 * return the blocks of all ordered sequences. The position of such a sequence may therefore be the
 * end of an open block.
 */
final class SequenceIndex {
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A slow scan, as of a million sequences, is reused for this multiple of its duration. */
    private static final int SHARE_OF_TIME = 20;

    /** A result that has been stale for longer is not served; the request waits for a new scan. */
    private static final long OLD_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long KEPT_SECONDS = 60;

    private final ClusterView view;
    private final Executor thread;
    private @Nullable CompletableFuture<Sequences> latest;
    private @Nullable CompletableFuture<Sequences> next;
    private long lookedNanos;
    private long freshNanos;
    private long questions;

    /**
     * A sequence and the group that owns it.
     *
     * @param info at the position of its furthest counter, if it has counters
     * @param counters null unless it has counters or accounts
     */
    record Row(SequenceInfo info, int group, @Nullable CounterList counters) {}

    /**
     * The result of one scan. Callers must not modify the lists.
     *
     * @param rows in no order
     * @param nearEnds see {@link ExhaustionList}
     */
    record Sequences(List<Row> rows, List<Row> nearEnds) {}

    /**
     * @param thread runs the scans, which may be slow
     */
    SequenceIndex(ClusterView view, Executor thread) {
        this.view = view;
        this.thread = thread;
    }

    /** Returns the latest scan, or the pending one if there is none or it is too old. */
    synchronized CompletableFuture<Sequences> look() {
        long now = System.nanoTime();
        long age = now - lookedNanos;
        CompletableFuture<Sequences> known = latest;
        CompletableFuture<Sequences> coming = next;
        if (coming == null && (known == null || age > freshNanos)) {
            coming = CompletableFuture.supplyAsync(this::read, thread);
            next = coming;
            var unused = coming.whenComplete((rows, problem) -> arrived(problem == null));
        }
        long question = ++questions;
        Background.after(KEPT_SECONDS, TimeUnit.SECONDS).execute(() -> forget(question));
        return known == null || (coming != null && age > freshNanos + OLD_NANOS)
                ? Objects.requireNonNull(coming)
                : known;
    }

    private synchronized void arrived(boolean read) {
        latest = read ? next : null;
        next = null;
    }

    private synchronized void forget(long question) {
        if (question == questions) {
            latest = null;
        }
    }

    private Sequences read() {
        long started = System.nanoTime();
        List<Row> rows = new ArrayList<>();
        Map<Integer, SequenceList> lists = new LastKnownReads(view).sequences();
        for (GroupReplica replica : view.replicas()) {
            SequenceList sequences = lists.get(replica.group());
            if (sequences != null) {
                read(replica, sequences, rows);
            }
        }
        Sequences found = new Sequences(rows, ExhaustionList.of(rows));
        long ended = System.nanoTime();
        synchronized (this) {
            lookedNanos = ended;
            freshNanos = Math.max(FRESH_NANOS, (ended - started) * SHARE_OF_TIME);
        }
        return found;
    }

    private static void read(GroupReplica replica, SequenceList sequences, List<Row> rows) {
        FurthestCounters counters = new FurthestCounters(sequences);
        Map<Long, CounterList> lists = new HashMap<>();
        SingleCounter.andOthers(sequences, name -> true)
                .forEach(list -> lists.put(list.sequence().id(), list));
        sequences.forEach(
                replica.logTimeMillis(),
                info ->
                        rows.add(
                                new Row(
                                        counters.positioned(info),
                                        replica.group(),
                                        lists.get(info.id()))));
    }
}
