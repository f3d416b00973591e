package io.nextval.server.soak.testbed;

import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.history.HealthySpan;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks when a quorum is healthy and connected, which is when the liveness bound applies. Used by
 * one thread, the test's.
 *
 * <p>It relies on the injected faults alone, never on what the nodes report. A fault names nodes
 * without which all others are unharmed and reach each other. A cluster of n nodes must then keep
 * serving as long as at most (n - 1) / 2 are named.
 */
public final class Quorum {
    /**
     * A node accepts connections long before it has replayed its logs and compiled its code. This
     * is for a node with a core of its own; nodes that start together share this machine's cores.
     */
    private static final Duration START_ALLOWANCE = Duration.ofSeconds(10);

    private static final int CORES = Scale.current().cores();

    private final Map<String, Integer> impairments = new ConcurrentHashMap<>();
    private final List<HealthySpan> spans = new ArrayList<>();
    private final List<HealthySpan> narrowSpans = new ArrayList<>();
    private int size;
    private boolean healthy = true;
    private long sinceNanos = System.nanoTime();
    private long regainedNanos;

    /** The nodes that were started since the quorum was last lost. */
    private int started;

    /** The sequences that must be served while some groups have no quorum; else empty. */
    private Set<String> narrowedTo = Set.of();

    private long narrowedNanos;

    Quorum(int size) {
        this.size = size;
    }

    /** The cluster has started and serves; the time before does not count. */
    public void begin() {
        sinceNanos = System.nanoTime();
    }

    public void impair(List<NodeProcess> nodes) {
        nodes.forEach(node -> impairments.merge(node.id(), 1, Integer::sum));
        update();
    }

    /** Undoes one {@link #impair}. */
    public void restore(List<NodeProcess> nodes) {
        nodes.forEach(
                node -> impairments.computeIfPresent(node.id(), (id, n) -> n > 1 ? n - 1 : null));
        update();
    }

    /**
     * As {@link #restore}, for nodes that were just started. If the quorum depends on them, it
     * counts as healthy only after {@link #START_ALLOWANCE} times the starting nodes per core.
     */
    public void restoreStarted(List<NodeProcess> nodes) {
        boolean lost = !healthy;
        restore(nodes);
        started += nodes.size();
        if (healthy && (lost || System.nanoTime() - sinceNanos < 0)) {
            sinceNanos =
                    regainedNanos + START_ALLOWANCE.toNanos() * Math.max(started, CORES) / CORES;
        }
    }

    /** A node has joined and has its votes, or has left. */
    public void resize(int by) {
        size += by;
        update();
    }

    public int size() {
        return size;
    }

    public boolean isImpaired(NodeProcess node) {
        return isImpaired(node.id());
    }

    /** The same by the node's id. Thread-safe. */
    boolean isImpaired(String id) {
        return impairments.containsKey(id);
    }

    /** Some groups are about to lose their quorum. The others have these sequences. */
    public void narrowTo(Set<String> sequences) {
        narrowedTo = Set.copyOf(sequences);
        narrowedNanos = System.nanoTime();
        update();
    }

    /** Undoes {@link #narrowTo}. The lost groups' voters are back, but may have just started. */
    public void widen() {
        narrowSpans.add(new HealthySpan(narrowedNanos, System.nanoTime(), narrowedTo::contains));
        narrowedTo = Set.of();
        update();
        sinceNanos += START_ALLOWANCE.toNanos();
    }

    /** The times in which only some sequences had to be served. */
    public List<HealthySpan> narrowSpans() {
        return List.copyOf(narrowSpans);
    }

    /** How many more nodes may be impaired; negative if the quorum is lost. */
    public int spare() {
        return narrowedTo.isEmpty() ? (size - 1) / 2 - impairments.size() : -1;
    }

    /** The healthy times until now. */
    public List<HealthySpan> spans() {
        List<HealthySpan> all = new ArrayList<>(spans);
        if (healthy) {
            all.add(new HealthySpan(sinceNanos, System.nanoTime()));
        }
        all.removeIf(span -> span.untilNanos() - span.fromNanos() <= 0);
        return all;
    }

    private void update() {
        if (healthy != (spare() >= 0)) {
            long now = System.nanoTime();
            if (healthy) {
                spans.add(new HealthySpan(sinceNanos, now));
                started = 0;
            } else {
                regainedNanos = now;
            }
            healthy = !healthy;
            sinceNanos = now;
        }
    }
}
