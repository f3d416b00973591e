package io.nextval.server.cli.importing.source;

import io.nextval.server.cli.ids.ColumnRange;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;

/**
 * A sequence or auto-increment column of the source. Values may exceed 64 bits: Oracle's bounds
 * have 28 digits, MySQL's columns may be unsigned.
 *
 * @param type {@code smallint}, {@code integer} or {@code bigint}
 * @param start where RESTART without a number begins
 * @param last the last issued value that the source reports; null if there is none
 * @param next the value that the source would issue next, past a bound if there is none left
 * @param note a remark for the user; may be empty
 * @param columns the columns that it is known to fill
 * @param owned whether a column owns it, as a serial or identity column does in PostgreSQL
 */
public record SourceSequence(
        String source,
        String name,
        String type,
        BigInteger increment,
        BigInteger minimum,
        BigInteger maximum,
        boolean cycle,
        BigInteger start,
        @Nullable BigInteger last,
        BigInteger next,
        String note,
        List<ColumnRange> columns,
        boolean owned)
        implements Finding {
    public static final String BIGINT = "bigint";

    public SourceSequence {
        if (increment.signum() == 0) {
            throw new IllegalArgumentException("the increment of " + source + " is 0");
        }
    }

    /** Creates a sequence without a note and without columns. */
    public SourceSequence(
            String source,
            String name,
            String type,
            BigInteger increment,
            BigInteger minimum,
            BigInteger maximum,
            boolean cycle,
            BigInteger start,
            @Nullable BigInteger last,
            BigInteger next) {
        this(
                source, name, type, increment, minimum, maximum, cycle, start, last, next, "",
                List.of(), false);
    }

    /**
     * Whether its users already bear gaps. The counter of a column skips values after a crash or a
     * rollback, and the callers of a sequence with a larger increment lose ids whenever they stop.
     */
    public boolean toleratesGaps() {
        return isColumn() || owned || increment.compareTo(BigInteger.ONE) > 0;
    }

    public boolean ascending() {
        return increment.signum() > 0;
    }

    /**
     * Returns this sequence advanced past a value of its column. It advances by whole increments,
     * so a sequence of odd numbers stays odd. A sequence with CYCLE is unchanged, since it repeats
     * values anyway.
     */
    public SourceSequence beyond(@Nullable BigDecimal extreme) {
        if (extreme == null || cycle) {
            return this;
        }
        BigInteger seen =
                extreme.setScale(0, ascending() ? RoundingMode.CEILING : RoundingMode.FLOOR)
                        .toBigInteger();
        BigInteger ahead = seen.subtract(next).multiply(sign());
        if (ahead.signum() < 0) {
            return this;
        }
        BigInteger steps = ahead.divide(increment.abs()).add(BigInteger.ONE);
        return new SourceSequence(
                source,
                name,
                type,
                increment,
                minimum,
                maximum,
                false,
                start,
                seen,
                next.add(steps.multiply(increment)),
                note,
                columns,
                owned);
    }

    /**
     * Returns this sequence with its columns. A column that it has outgrown is no longer in use,
     * unless it has outgrown all of them.
     */
    SourceSequence filling(List<ColumnRange> all) {
        List<ColumnRange> used = all.stream().filter(column -> column.contains(next)).toList();
        return new SourceSequence(
                source,
                name,
                type,
                increment,
                minimum,
                maximum,
                cycle,
                start,
                last,
                next,
                note,
                used.isEmpty() ? all : used,
                owned);
    }

    /** Returns this sequence with a closer bound, and with a note that gives the reason. */
    public SourceSequence endingAt(BigInteger bound, String reason) {
        String remark = (ascending() ? "MAXVALUE " : "MINVALUE ") + bound + " " + reason;
        return new SourceSequence(
                source,
                name,
                type,
                increment,
                ascending() ? minimum : bound,
                ascending() ? bound : maximum,
                cycle,
                ascending() ? start.min(bound) : start.max(bound),
                last,
                next,
                note.isEmpty() ? remark : note + "; " + remark,
                columns,
                owned);
    }

    /** The first value for the cluster: {@code margin} values after the source's next value. */
    public BigInteger target(long margin) {
        BigInteger from = next;
        if (cycle && isPast(next)) {
            from = ascending() ? minimum : maximum;
        }
        return from.add(increment.multiply(BigInteger.valueOf(margin)));
    }

    /** Whether a value is past the bound that the sequence counts to. */
    public boolean isPast(BigInteger value) {
        return ascending() ? value.compareTo(maximum) > 0 : value.compareTo(minimum) < 0;
    }

    /** The bound that the sequence counts to, in SQL. */
    public String bound() {
        return ascending() ? "MAXVALUE " + maximum : "MINVALUE " + minimum;
    }

    private BigInteger sign() {
        return BigInteger.valueOf(increment.signum());
    }
}
