package io.nextval.server.state.keys;

/**
 * The arrays that the pages of a {@link KeyTable} have outgrown, for reuse by other pages. The
 * applying thread only.
 *
 * <p>A new array of a page survives the next young collection, which copies it while the node is
 * stopped. Without reuse, the collector would copy about nine times the size of each new key.
 */
final class SpareArrays {
    /** How many arrays of each length are kept, which is about 150 KB in all. */
    private static final int KEPT = 32;

    private final int step;

    /** A stack for each multiple of the step, once it has been needed. */
    private final long[][][] stacks;

    private final int[] counts;

    /** Keeps arrays whose length is a multiple of {@code step}, up to {@code lengthMax}. */
    SpareArrays(int step, int lengthMax) {
        this.step = step;
        this.counts = new int[lengthMax / step + 1];
        this.stacks = new long[counts.length][][];
    }

    /** Returns an array of this length, with arbitrary contents. */
    long[] take(int length) {
        int kind = length / step;
        long[][] stack = isKept(length) ? stacks[kind] : null;
        return stack == null || counts[kind] == 0 ? new long[length] : stack[--counts[kind]];
    }

    /** Accepts an array that no page and no view refers to. */
    void give(long[] array) {
        int kind = array.length / step;
        if (isKept(array.length) && counts[kind] < KEPT) {
            long[][] stack = stacks[kind];
            if (stack == null) {
                stack = new long[KEPT][];
                stacks[kind] = stack;
            }
            stack[counts[kind]++] = array;
        }
    }

    private boolean isKept(int length) {
        return length % step == 0 && length / step < counts.length;
    }
}
