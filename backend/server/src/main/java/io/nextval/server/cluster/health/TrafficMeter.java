package io.nextval.server.cluster.health;

import io.nextval.server.state.Slots;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/** Measures the {@link Traffic} of one group while it is busy. Not thread-safe. */
final class TrafficMeter {
    private static final long SAMPLE_NANOS = 4_000_000_000L;

    /** Fewer commands per second saturate no leader. */
    private static final double LOAD_MIN = 500;

    private int @Nullable [] sampleCalls;
    private long sampleEntries;
    private long sampleNanos;
    private Traffic latest = Traffic.NONE;

    /**
     * @param load the group's commands per second
     */
    Traffic observe(Observation.Replica replica, double load, long nowNanos) {
        int[] before = sampleCalls;
        if (load < LOAD_MIN || !replica.keepsUp()) {
            sampleCalls = null;
            latest = Traffic.NONE;
        } else if (before == null || nowNanos - sampleNanos >= SAMPLE_NANOS) {
            Observation.Counts counts = replica.counts();
            int[] calls = new int[Slots.COUNT];
            Arrays.setAll(calls, counts.calls());
            if (before != null) {
                double seconds = (nowNanos - sampleNanos) / 1e9;
                // A state that was read from a snapshot counts from zero again.
                SlotWeights rates =
                        new SlotWeights(slot -> Math.max(0, calls[slot] - before[slot]) / seconds);
                latest =
                        new Traffic(
                                rates,
                                rates.total()
                                        * seconds
                                        / Math.max(1, counts.entries() - sampleEntries));
            }
            sampleCalls = calls;
            sampleEntries = counts.entries();
            sampleNanos = nowNanos;
        }
        return latest;
    }
}
