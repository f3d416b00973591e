package io.nextval.wire.program;

import java.util.List;

/**
 * How many rows a plan makes: one, or with {@code series} one for each number from {@code from} to
 * {@code to}.
 *
 * @param inputs the sequence calls of each row, in order, from which the columns are computed;
 *     empty if the columns call the sequences themselves. In a program that asks for names, these
 *     are the expressions of the computed names.
 */
public record RowSource(boolean series, Bound from, Bound to, List<ColumnSource> inputs) {
    /** Exactly one row. */
    public static final RowSource SINGLE = new RowSource(false, Bound.of(1), Bound.of(1));

    public RowSource {
        inputs = List.copyOf(inputs);
    }

    /** Rows without inputs. */
    public RowSource(boolean series, Bound from, Bound to) {
        this(series, from, to, List.of());
    }

    /** The same rows with these inputs. */
    public RowSource with(List<ColumnSource> others) {
        return new RowSource(series, from, to, others);
    }
}
