package io.nextval.server.query.operator;

import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.Operator;
import io.nextval.server.query.run.Operator.Scalar;
import io.nextval.server.query.value.Budget;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Sorts its input, of which it keeps no more than twice the rows that OFFSET and LIMIT ask for.
 *
 * <p>Whenever so many have come, they are sorted and the second half is thrown away. The last row
 * of the first half is a bound then: what does not come before it is not kept at all. Rows that are
 * equal stay in the order of the input, since a later one is never put before an earlier one.
 */
final class SortOperator implements Operator {
    private final Operator input;
    private final Comparator<@Nullable Object[]> order;
    private final @Nullable Scalar offset;
    private final @Nullable Scalar limit;

    SortOperator(
            Operator input,
            Comparator<@Nullable Object[]> order,
            @Nullable Scalar offset,
            @Nullable Scalar limit) {
        this.input = input;
        this.order = order;
        this.offset = offset;
        this.limit = limit;
    }

    @Override
    public Cursor open(Execution run) {
        long skipped = Operators.offset(run, offset);
        long wanted = Operators.limit(run, limit);
        long most = wanted > Long.MAX_VALUE - skipped ? Long.MAX_VALUE : skipped + wanted;
        Comparator<@Nullable Object[]> stepping =
                (a, b) -> {
                    run.budget().step();
                    return order.compare(a, b);
                };
        List<@Nullable Object[]> first = most == 0 ? new ArrayList<>() : first(run, most, stepping);
        first.sort(stepping);
        return Operators.over(first.iterator());
    }

    /** Returns the first rows, and possibly some after them. */
    private List<@Nullable Object[]> first(
            Execution run, long most, Comparator<@Nullable Object[]> stepping) {
        Budget budget = run.budget();
        List<@Nullable Object[]> kept = new ArrayList<>();
        @Nullable Object @Nullable [] bound = null;
        Cursor rows = input.open(run);
        for (@Nullable Object @Nullable [] row = rows.next(); row != null; row = rows.next()) {
            budget.step();
            if (bound != null && stepping.compare(row, bound) >= 0) {
                continue;
            }
            budget.hold(row);
            kept.add(row);
            if (kept.size() / 2 >= most) {
                kept.sort(stepping);
                List<@Nullable Object[]> behind = kept.subList((int) most, kept.size());
                behind.forEach(budget::drop);
                behind.clear();
                bound = kept.get((int) most - 1);
            }
        }
        return kept;
    }
}
