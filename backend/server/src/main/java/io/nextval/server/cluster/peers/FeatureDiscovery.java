package io.nextval.server.cluster.peers;

import io.nextval.server.consensus.raft.RaftNode;

import java.util.concurrent.TimeUnit;

/**
 * Periodically asks the catalog's voters which log features they support, so that the answer is
 * known even if a voter is down when a feature is first used. Called by the maintenance thread;
 * never blocks.
 */
public final class FeatureDiscovery {
    private static final long INITIAL_DELAY_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final RaftNode raft;
    private long askNotBefore = System.nanoTime() + INITIAL_DELAY_NANOS;

    public FeatureDiscovery(RaftNode raft) {
        this.raft = raft;
    }

    /** Asks the voters if the period has elapsed. */
    public void tick() {
        long now = System.nanoTime();
        if (now - askNotBefore > 0) {
            askNotBefore = now + PERIOD_NANOS;
            raft.replicas().get(0).discoverFeatures();
        }
    }
}
