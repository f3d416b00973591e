package io.nextval.server.query.operator;

import io.nextval.server.query.function.SetFunction;
import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.Operator;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Repeats each row of its input for the results of set-returning functions. As in PostgreSQL, the
 * functions advance together, and one that has ended gives NULL until all have.
 */
final class SetOperator implements Operator {
    private final Operator input;
    private final List<Call> calls;

    /** A function with its arguments, and the column for its values. */
    record Call(SetFunction function, List<Scalar> arguments, int column) {}

    SetOperator(Operator input, List<Call> calls) {
        this.input = input;
        this.calls = calls;
    }

    @Override
    public Cursor open(Execution run) {
        Cursor rows = input.open(run);
        return new Cursor() {
            private final List<List<@Nullable Object>> results = new ArrayList<>();
            private @Nullable Object[] current = new @Nullable Object[0];
            private int count;
            private int next;

            @Override
            public @Nullable Object @Nullable [] next() {
                while (next == count) {
                    @Nullable Object @Nullable [] row = rows.next();
                    if (row == null) {
                        return null;
                    }
                    begin(row);
                }
                @Nullable Object[] row = current.clone();
                for (int i = 0; i < calls.size(); i++) {
                    List<@Nullable Object> values = results.get(i);
                    row[calls.get(i).column()] = next < values.size() ? values.get(next) : null;
                }
                next++;
                return row;
            }

            private void begin(@Nullable Object[] row) {
                current = row;
                count = 0;
                next = 0;
                results.clear();
                // The limit on memory applies to the results of one row.
                long held = run.budget().held();
                for (Call call : calls) {
                    List<@Nullable Object> values =
                            call.function().rows(Operators.row(run, call.arguments(), row));
                    run.budget().hold(values.toArray());
                    results.add(values);
                    count = Math.max(count, values.size());
                }
                run.budget().release(held);
            }
        };
    }
}
