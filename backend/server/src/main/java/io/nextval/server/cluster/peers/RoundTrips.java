package io.nextval.server.cluster.peers;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The network's round-trip time to each peer. Thread-safe.
 *
 * <p>The samples are the polls for heartbeats, which a peer answers on its event loop without
 * touching its disk. A new connection, a garbage collection or a busy processor can only lengthen a
 * sample, so the shortest recent one is the best estimate.
 */
public final class RoundTrips {
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(5);

    private record Sample(String node, long tripNanos, long answeredNanos) {}

    private final Deque<Sample> samples = new ArrayDeque<>();

    /** Records a request that a node has just answered. */
    public synchronized void answered(String node, long askedNanos, long nowNanos) {
        expire(nowNanos);
        samples.add(new Sample(node, nowNanos - askedNanos, nowNanos));
    }

    /** The round trip in nanoseconds to each node that has answered in the last five seconds. */
    public synchronized Map<String, Long> nanosByNode(long nowNanos) {
        expire(nowNanos);
        Map<String, Long> shortest = new TreeMap<>();
        samples.forEach(sample -> shortest.merge(sample.node, sample.tripNanos, Math::min));
        return shortest;
    }

    private void expire(long nowNanos) {
        while (!samples.isEmpty() && nowNanos - samples.element().answeredNanos > WINDOW_NANOS) {
            samples.remove();
        }
    }
}
