package io.nextval.server.state.memory;

import io.nextval.server.state.value.StateLimits;

/**
 * The limits on a group's data that do not follow the heap. They end at the log entry from which
 * the group has both a {@link MemoryBudget} and the cluster version of release 0.5.0. Earlier
 * entries keep their answers, refusals included.
 */
public record FixedLimits(
        int sequences, int keys, long accountBytes, long commentBytes, long grants) {
    /** The limits of the releases up to 0.4.0. */
    public static final FixedLimits RELEASED =
            new FixedLimits(
                    StateLimits.SEQUENCES_PER_GROUP_MAX,
                    StateLimits.KEYS_PER_GROUP_MAX,
                    StateLimits.ACCOUNT_BYTES_PER_GROUP_MAX,
                    StateLimits.COMMENT_BYTES_PER_GROUP_MAX,
                    StateLimits.GRANTS_PER_GROUP_MAX);

    /** Only what the counters can count. The keys alone would need a heap of over 200 GiB. */
    public static final FixedLimits NONE =
            new FixedLimits(2_000_000_000, 2_000_000_000, 1L << 60, 1L << 60, 1L << 60);
}
