package io.nextval.server.state.sequences;

import io.nextval.server.state.view.OrderedSequence;
import io.nextval.sql.model.SequenceDefinition;

/** How many values a leader may take of an ordered sequence, and return. Stateless. */
public final class LeaderBlockLimits {
    /** A block has at most this part of the values that are left in its run. */
    private static final long SHARE = 1_000;

    private LeaderBlockLimits() {}

    /**
     * The most values of the next block; 0 if there may be none. A block never wraps, lost blocks
     * hardly hasten exhaustion, and ten of them fit into the default margin of a restore. It
     * follows an issued value, so a return restores the position exactly.
     */
    public static long takeMax(Sequence sequence) {
        SequenceDefinition definition = sequence.definition();
        if (!definition.leaderBlocks() || !sequence.isCalled()) {
            return 0;
        }
        long share = Long.divideUnsigned(sequence.stepsFrom(sequence.lastValue()), SHARE);
        long distance = steps(OrderedSequence.BLOCK_DISTANCE_MAX, definition);
        return Math.min(definition.cache(), Math.min(share, distance));
    }

    /** Whether a block that ends at the sequence's position can have had this many values. */
    public static boolean mayReturn(Sequence sequence, long unused) {
        SequenceDefinition definition = sequence.definition();
        long behind =
                definition.increment() < 0
                        ? definition.maxValue() - sequence.lastValue()
                        : sequence.lastValue() - definition.minValue();
        return definition.leaderBlocks()
                && sequence.isCalled()
                && unused > 0
                && Long.compareUnsigned(unused, steps(behind, definition)) <= 0;
    }

    /** How many steps fit into a distance. Both are unsigned, as in {@link Sequence}. */
    private static long steps(long distance, SequenceDefinition definition) {
        long increment = definition.increment();
        return Long.divideUnsigned(distance, increment < 0 ? -increment : increment);
    }
}
