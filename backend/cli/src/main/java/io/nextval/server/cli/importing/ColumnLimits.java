package io.nextval.server.cli.importing;

import io.nextval.server.cli.ids.ColumnRange;
import io.nextval.server.cli.importing.source.SourceSequence;

import java.math.BigInteger;
import java.util.Comparator;

/**
 * Keeps a sequence within the range of the columns that it fills. Past that range, inserts fail, or
 * Hibernate casts the id to a negative number.
 */
final class ColumnLimits {
    private static final BigInteger LONG_MIN = BigInteger.valueOf(Long.MIN_VALUE);
    private static final BigInteger LONG_MAX = BigInteger.valueOf(Long.MAX_VALUE);

    private ColumnLimits() {}

    /** Why a column cannot take the cluster's next value; empty if all can. */
    static String problem(SourceSequence sequence, BigInteger next) {
        for (ColumnRange column : sequence.columns()) {
            if (isNarrower(sequence, column)
                    && forward(sequence).compare(next, limit(sequence, column)) > 0) {
                return "its next value %s leaves no ids for %s; widen the column, or use a smaller --margin if the cluster has not reached that value"
                        .formatted(next, column.words());
            }
        }
        return "";
    }

    /**
     * Returns the sequence with the limit of its widest column as its bound, which the cluster
     * enforces and forecasts. A sequence with CYCLE is unchanged, because it would cycle earlier.
     */
    static SourceSequence narrowed(SourceSequence sequence) {
        ColumnRange widest =
                sequence.columns().stream()
                        .max(Comparator.comparing(each -> limit(sequence, each), forward(sequence)))
                        .orElse(null);
        return widest == null || sequence.cycle() || !isNarrower(sequence, widest)
                ? sequence
                : sequence.endingAt(limit(sequence, widest), "for " + widest.words());
    }

    private static boolean isNarrower(SourceSequence sequence, ColumnRange column) {
        return sequence.ascending()
                ? column.greatest().compareTo(sequence.maximum().min(LONG_MAX)) < 0
                : column.least().compareTo(sequence.minimum().max(LONG_MIN)) > 0;
    }

    /** Hibernate's optimizer pooled-lo uses the ids from each value up to the next one. */
    private static BigInteger limit(SourceSequence sequence, ColumnRange column) {
        return sequence.ascending()
                ? column.greatest().subtract(sequence.increment()).add(BigInteger.ONE)
                : column.least();
    }

    private static Comparator<BigInteger> forward(SourceSequence sequence) {
        return sequence.ascending() ? Comparator.naturalOrder() : Comparator.reverseOrder();
    }
}
