package io.nextval.server.cluster.health;

import io.nextval.server.state.value.Slots;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/** Measures the draws and settles per second in each slot of a busy group. Not thread-safe. */
final class TrafficMeter {
    private static final long SAMPLE_NANOS = 4_000_000_000L;

    /** Fewer commands per second saturate no leader. */
    private static final double LOAD_MIN = 500;

    private int @Nullable [] sampleCalls;

    private long sampleNanos;
    private SlotWeights latest = SlotWeights.NONE;

    /**
     * @param load the group's commands per second
     */
    SlotWeights observe(Observation.Replica replica, double load, long nowNanos) {
        int[] before = sampleCalls;
        if (load < LOAD_MIN || !replica.keepsUp()) {
            sampleCalls = null;
            latest = SlotWeights.NONE;
        } else if (before == null || nowNanos - sampleNanos >= SAMPLE_NANOS) {
            Observation.Counts counts = replica.counts();
            int[] calls = new int[Slots.COUNT];
            Arrays.setAll(calls, counts.calls());
            if (before != null) {
                double seconds = (nowNanos - sampleNanos) / 1e9;
                // A state that was read from a snapshot counts from zero again.
                latest = new SlotWeights(slot -> Math.max(0, calls[slot] - before[slot]) / seconds);
            }
            sampleCalls = calls;

            sampleNanos = nowNanos;
        }
        return latest;
    }
}
