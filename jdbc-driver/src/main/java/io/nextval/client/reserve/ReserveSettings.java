package io.nextval.client.reserve;

import io.nextval.client.sequences.SequenceHandle;

import java.util.function.Predicate;

/**
 * What a URL says about reserves.
 *
 * @param timeNanos how far back the use of ids counts; 0 for no reserve
 * @param distanceMax how much of its sequence's range a reserve may cover
 * @param named the sequences that have a reserve
 * @param namedExactly those of them that are named without a wildcard
 */
public record ReserveSettings(
        long timeNanos,
        long distanceMax,
        Predicate<SequenceHandle> named,
        Predicate<SequenceHandle> namedExactly) {
    public static final ReserveSettings NONE =
            new ReserveSettings(0, 0, sequence -> false, sequence -> false);

    /** Returns whether the URL asks for a reserve of this sequence. */
    public boolean names(SequenceHandle sequence) {
        return timeNanos > 0 && named.test(sequence);
    }

    /** Returns the settings that hold for this sequence: none, unless the URL names it. */
    ReserveSettings of(SequenceHandle sequence) {
        return names(sequence) ? this : NONE;
    }
}
