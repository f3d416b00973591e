package io.nextval.server.cluster.memory;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the smallest heap in the cluster from what the other nodes report. Not thread-safe.
 *
 * <p>A node that does not answer is probably restarting, so for a grace period it counts with the
 * heap that it reported last, or with the heap in the log if it reported none. After that it does
 * not count, so that a dead node cannot hold the budget down.
 */
final class SmallestHeap {
    private final long ownBytes;
    private final long graceNanos;
    private final Map<String, Long> reported = new HashMap<>();
    private final Map<String, Long> silentSinceNanos = new HashMap<>();

    SmallestHeap(long ownBytes, long graceNanos) {
        this.ownBytes = ownBytes;
        this.graceNanos = graceNanos;
    }

    /**
     * Records the latest reports, and returns the smallest heap.
     *
     * @param nodes the nodes whose heaps count
     * @param answers the heaps of those that answered
     * @param loggedBytes the smallest heap according to the log; 0 if it has none
     */
    long update(Set<String> nodes, Map<String, Long> answers, long loggedBytes, long nowNanos) {
        reported.putAll(answers);
        reported.keySet().retainAll(nodes);
        silentSinceNanos.keySet().retainAll(nodes);
        silentSinceNanos.keySet().removeAll(answers.keySet());
        long smallest = ownBytes;
        for (String node : nodes) {
            boolean counts =
                    answers.containsKey(node)
                            || nowNanos - silentSinceNanos.computeIfAbsent(node, n -> nowNanos)
                                    < graceNanos;
            long bytes = reported.getOrDefault(node, loggedBytes);
            if (counts && bytes > 0) {
                smallest = Math.min(smallest, bytes);
            }
        }
        return smallest;
    }
}
