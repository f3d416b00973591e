package io.nextval.server.cli.bench;

import java.util.BitSet;

/**
 * Checks the values of a sequence that starts at 1 and increments by 1 for duplicates and gaps. Not
 * thread-safe.
 */
public final class ValueCheck {
    private final BitSet seen = new BitSet();
    private long values;
    private long duplicates;
    private long strangers;

    /** Records the values from {@code first} to {@code last}, inclusive. */
    void add(long first, long last) {
        for (long value = first; value <= last; value++) {
            values++;
            if (value < 1 || value > Integer.MAX_VALUE) {
                strangers++;
            } else if (seen.get((int) (value - 1))) {
                duplicates++;
            } else {
                seen.set((int) (value - 1));
            }
        }
    }

    /** The number of values recorded. */
    public long values() {
        return values;
    }

    /** The number of values that had been recorded before. */
    public long duplicates() {
        return duplicates;
    }

    /** The number of missing values between 1 and the highest value. */
    public long gaps() {
        return seen.length() - (long) seen.cardinality();
    }

    /**
     * The number of values that the sequence cannot have issued, or that are too large to check.
     */
    public long strangers() {
        return strangers;
    }
}
