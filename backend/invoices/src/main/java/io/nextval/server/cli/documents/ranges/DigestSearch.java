package io.nextval.server.cli.documents.ranges;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;

/**
 * Chooses one term from each of several lists, so that their sum modulo 2^64 is a given digest. It
 * meets in the middle, so its cost is the square root of the number of choices. Stateless.
 *
 * <p>It tries at most 2^36 choices. So the probability that a wrong one gives the digest is below
 * one in 200 million.
 */
final class DigestSearch {
    private static final int HALF_CHOICES_MAX = 1 << 18;

    private DigestSearch() {}

    /** Whether lists of these lengths have few enough choices for a search. */
    static boolean isFeasible(int... lengths) {
        int middle = middle(lengths);
        return middle(Arrays.copyOfRange(lengths, middle, lengths.length))
                == lengths.length - middle;
    }

    /** How many lists, from the first one on, fit into one half of the search. */
    private static int middle(int[] lengths) {
        long choices = 1;
        for (int i = 0; i < lengths.length; i++) {
            choices *= lengths[i];
            if (choices > HALF_CHOICES_MAX) {
                return i;
            }
        }
        return lengths.length;
    }

    /** Returns the index of each list's term; null if no choice fits, or there are too many. */
    static int @Nullable [] find(List<long[]> terms, long digest) {
        int[] lengths = terms.stream().mapToInt(list -> list.length).toArray();
        if (!isFeasible(lengths)) {
            return null;
        }
        int middle = middle(lengths);
        long[] front = sums(terms.subList(0, middle));
        long[] back = sums(terms.subList(middle, terms.size()));
        long[] sorted = back.clone();
        Arrays.sort(sorted);
        for (int i = 0; i < front.length; i++) {
            long wanted = digest - front[i];
            if (Arrays.binarySearch(sorted, wanted) >= 0) {
                int j = 0;
                while (back[j] != wanted) {
                    j++;
                }
                return choice(lengths, (long) i * back.length + j);
            }
        }
        return null;
    }

    /** The sums of all choices, in which the last list varies fastest. */
    private static long[] sums(List<long[]> terms) {
        long[] sums = {0};
        for (long[] list : terms) {
            long[] before = sums;
            sums = new long[before.length * list.length];
            Arrays.setAll(sums, i -> before[i / list.length] + list[i % list.length]);
        }
        return sums;
    }

    private static int[] choice(int[] lengths, long position) {
        int[] indexes = new int[lengths.length];
        long rest = position;
        for (int i = lengths.length - 1; i >= 0; i--) {
            indexes[i] = (int) (rest % lengths[i]);
            rest /= lengths[i];
        }
        return indexes;
    }
}
