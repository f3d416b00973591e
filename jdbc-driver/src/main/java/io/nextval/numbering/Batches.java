package io.nextval.numbering;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Shapes lists for statements. Stateless. */
public final class Batches {
    /** Keeps an IN list below Oracle's limit, and a statement's text in a node's cache. */
    public static final int ROWS_MAX = 256;

    private Batches() {}

    public static <T> List<List<T>> of(List<T> all) {
        List<List<T>> batches = new ArrayList<>();
        for (int from = 0; from < all.size(); from += ROWS_MAX) {
            batches.add(all.subList(from, Math.min(all.size(), from + ROWS_MAX)));
        }
        return batches;
    }

    /**
     * Repeats the last element up to a power of two, so that few different statements are parsed.
     */
    public static <T> List<T> padded(List<T> batch) {
        List<T> padded = new ArrayList<>(batch);
        while (padded.size() < ROWS_MAX && Integer.bitCount(padded.size()) > 1) {
            padded.add(batch.get(batch.size() - 1));
        }
        return padded;
    }

    public static String marks(int count) {
        return String.join(", ", Collections.nCopies(count, "?"));
    }
}
