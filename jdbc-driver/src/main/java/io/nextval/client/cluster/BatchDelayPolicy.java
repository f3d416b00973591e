package io.nextval.client.cluster;

/**
 * Decides whether the {@link Combiner} delays its next batch so that more callers can join it. Only
 * its worker may call it.
 *
 * <p>Callers that have just received a value often request the next one immediately. If the callers
 * that queued in the meantime were sent first, the callers would split into two groups that wait
 * for each other: each caller would wait for two round trips, and each group would cost a log
 * entry. A short delay merges the groups.
 *
 * <p>A batch is not delayed if only one caller is expected. If a delay gains no callers, the next
 * {@value #BATCHES_WITHOUT_DELAY} batches are not delayed. How to wait, and for how long, is up to
 * the combiner.
 */
final class BatchDelayPolicy {
    static final int BATCHES_WITHOUT_DELAY = 8;

    private int suspendedBatches;

    /**
     * Returns whether to delay the next batch. Call it once for each batch.
     *
     * @param expected the callers of the last batch plus those that queued while it was in flight
     */
    boolean shouldDelay(int expected) {
        if (isSuspended()) {
            suspendedBatches--;
            return false;
        }
        return expected > 1;
    }

    /**
     * Records the result of a delay.
     *
     * @param expected the value that was passed to {@link #shouldDelay}
     * @param before the number of queued callers when the delay began
     * @param after the number of queued callers when it ended
     */
    void recordDelay(int expected, int before, int after) {
        if (after == before && after < expected) {
            suspendedBatches = BATCHES_WITHOUT_DELAY;
        }
    }

    /** Returns whether delays are suspended because a recent one gained no callers. */
    boolean isSuspended() {
        return suspendedBatches > 0;
    }
}
