package io.nextval.sql.error;

/**
 * The edit distance of two words: the number of insertions, deletions, substitutions and
 * transpositions. Hints use it to suggest the intended name. Stateless.
 */
public final class EditDistance {
    private EditDistance() {}

    /** Returns the distance, or {@code max + 1} if it is greater than {@code max}. */
    public static int between(String from, String to, int max) {
        if (Math.abs(from.length() - to.length()) > max) {
            return max + 1;
        }
        int[] above2 = new int[to.length() + 1];
        int[] above = new int[to.length() + 1];
        int[] row = new int[to.length() + 1];
        for (int j = 0; j < row.length; j++) {
            row[j] = j;
        }
        int leastAbove = 0;
        for (int i = 1; i <= from.length(); i++) {
            int[] free = above2;
            above2 = above;
            above = row;
            row = free;
            row[0] = i;
            int least = i;
            for (int j = 1; j < row.length; j++) {
                boolean same = from.charAt(i - 1) == to.charAt(j - 1);
                int edits =
                        Math.min(above[j - 1] + (same ? 0 : 1), Math.min(above[j], row[j - 1]) + 1);
                if (i > 1
                        && j > 1
                        && from.charAt(i - 1) == to.charAt(j - 2)
                        && from.charAt(i - 2) == to.charAt(j - 1)) {
                    edits = Math.min(edits, above2[j - 2] + 1);
                }
                row[j] = edits;
                least = Math.min(least, edits);
            }
            // Each row follows from the two above it.
            if (Math.min(least, leastAbove) > max) {
                return max + 1;
            }
            leastAbove = least;
        }
        return Math.min(row[to.length()], max + 1);
    }
}
