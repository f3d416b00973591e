package io.nextval.server.query.operator;

import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.Operator;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Computes {@code row_number()} into a column of its input's rows, which it must own. */
final class RowNumberOperator implements Operator {
    private final Operator input;
    private final List<Scalar> keys;
    private final Comparator<@Nullable Object[]> partition;
    private final Comparator<@Nullable Object[]> order;
    private final int column;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Keyed(@Nullable Object[] key, @Nullable Object[] row) {}

    /**
     * Creates the operator.
     *
     * @param keys the expressions of PARTITION BY, then those of ORDER BY
     * @param partition compares the values of the former
     * @param order compares the values of all keys
     */
    RowNumberOperator(
            Operator input,
            List<Scalar> keys,
            Comparator<@Nullable Object[]> partition,
            Comparator<@Nullable Object[]> order,
            int column) {
        this.input = input;
        this.keys = keys;
        this.partition = partition;
        this.order = order;
        this.column = column;
    }

    @Override
    public Cursor open(Execution run) {
        List<Keyed> all = new ArrayList<>();
        Cursor rows = input.open(run);
        for (@Nullable Object @Nullable [] row = rows.next(); row != null; row = rows.next()) {
            Keyed keyed = new Keyed(Operators.row(run, keys, row), row);
            run.budget().hold(keyed.key());
            run.budget().hold(row);
            all.add(keyed);
        }
        all.sort(
                (a, b) -> {
                    run.budget().step();
                    return order.compare(a.key(), b.key());
                });
        List<@Nullable Object[]> numbered = new ArrayList<>(all.size());
        long number = 0;
        for (int i = 0; i < all.size(); i++) {
            Keyed each = all.get(i);
            boolean continues = i > 0 && partition.compare(all.get(i - 1).key(), each.key()) == 0;
            number = continues ? number + 1 : 1;
            each.row()[column] = number;
            numbered.add(each.row());
        }
        return Operators.over(numbered.iterator());
    }
}
