package io.nextval.server.cluster.memory;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.peers.PeerStatusExchange;
import io.nextval.server.command.Command;
import io.nextval.server.command.SetBudgetCommand;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.view.KnownNode;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Asks the other nodes for their heaps, once a second, for as long as this node leads the catalog.
 * One thread; nothing blocks.
 */
final class HeapSurvey {
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long ANSWER_MILLIS = 3_000;

    /** Each question that times out costs a connection and a line in the log. */
    private static final long PERIOD_AFTER_SILENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long GRACE_NANOS =
            TimeUnit.SECONDS.toNanos(Long.getLong("nextval.memory.graceSeconds", 120));
    private static final Command ANY_BUDGET = new SetBudgetCommand(1, 0, 0, 0);

    private final ClusterView view;
    private final GroupReplica catalog;
    private final SmallestHeap smallest;

    /** Nodes that have reported a heap, which older versions do not. */
    private final Set<String> readers = new HashSet<>();

    private @Nullable Map<String, CompletableFuture<String>> asked;
    private long askNotBefore = System.nanoTime();
    private long heapBytes;

    HeapSurvey(ClusterView view, long ownBytes) {
        this.view = view;
        this.catalog = view.replicas().get(0);
        this.smallest = new SmallestHeap(ownBytes, GRACE_NANOS);
    }

    /**
     * The smallest heap; 0 before the first round of answers, and while some node may be unable to
     * read a budget.
     */
    long poll() {
        long loggedBytes = catalog.state().memory().budget().heapBytes();
        if (loggedBytes == 0 && !catalog.allSupport(ANY_BUDGET).getNow(false)) {
            return 0;
        }
        long now = System.nanoTime();
        if (asked == null && now - askNotBefore >= 0) {
            askNotBefore = now + PERIOD_NANOS;
            asked = view.others().ask(PeerStatusExchange.WHICH_HEAP, ANSWER_MILLIS);
        }
        Map<String, CompletableFuture<String>> round = asked;
        if (round != null && round.values().stream().allMatch(CompletableFuture::isDone)) {
            asked = null;
            if (round.values().stream().anyMatch(CompletableFuture::isCompletedExceptionally)) {
                askNotBefore = now + PERIOD_AFTER_SILENCE_NANOS;
            }
            heapBytes = evaluate(round, loggedBytes, now);
        }
        return heapBytes;
    }

    private long evaluate(Map<String, CompletableFuture<String>> round, long logged, long now) {
        Map<String, Long> answers = new HashMap<>();
        Set<String> staying = new HashSet<>(round.keySet());
        for (KnownNode node : view.knownNodes()) {
            if (node.leaving()) {
                staying.remove(node.record().id());
            }
        }
        boolean allSupport = true;
        for (Map.Entry<String, CompletableFuture<String>> entry : round.entrySet()) {
            String node = entry.getKey();
            String text = entry.getValue().exceptionally(silent -> null).join();
            if (text != null && text.matches("[1-9][0-9]{0,17}")) {
                answers.put(node, Long.parseLong(text));
                readers.add(node);
            } else if (text != null) {
                readers.remove(node); // it is of an older version, or has only just started
                allSupport = false;
            } else if (staying.contains(node) && !catalog.members().contains(node)) {
                allSupport &= readers.contains(node); // allSupport above asks the voters only
            }
        }
        long bytes = smallest.update(staying, answers, logged, now);
        return logged != 0 || allSupport ? bytes : 0;
    }
}
