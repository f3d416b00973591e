package io.nextval.jdbc.rows;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.jdbc.values.Errors;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.List;

/**
 * Rows whose columns are expressions over granted numbers. A row is computed when it is read, so
 * any number of rows takes little memory.
 */
public final class ComputedRows implements Rows {
    /** This many rows are also computed when the statement is executed, to report errors there. */
    private static final int CHECKED_ROWS = 1_000;

    private final Projection projection;
    private final GrantedRows inputs;
    private final long count;
    private List<@Nullable Object> cells = List.of();
    private long current = -1;

    private ComputedRows(Projection projection, GrantedRows inputs, long count) {
        this.projection = projection;
        this.inputs = inputs;
        this.count = count;
    }

    /** Returns the rows of a program for the values of its steps. */
    public static Rows of(Evaluation evaluation, GrantedRows steps, Deadline deadline)
            throws SQLException, ClientException {
        PreparedProgram program = evaluation.program();
        if (!program.isComputed() || (steps.count() == 0 && !program.aggregates())) {
            return steps;
        }
        try {
            Projection projection = evaluation.projection();
            ComputedRows rows =
                    new ComputedRows(projection, steps, program.aggregates() ? 1 : steps.count());
            if (program.aggregates()) {
                rows.cells = projection.aggregate(steps, deadline);
                rows.current = 0;
            } else {
                for (long row = Math.min(rows.count, CHECKED_ROWS) - 1; row >= 0; row--) {
                    rows.compute(row);
                }
            }
            return rows;
        } catch (ValueException e) {
            throw evaluation.progress().explain(Errors.failure(e));
        } catch (ClientException e) {
            throw evaluation.progress().explain(e);
        }
    }

    /** The numbers that were drawn. */
    GrantedRows inputs() {
        return inputs;
    }

    private void compute(long row) {
        if (row != current) {
            cells = projection.row(inputs.numbers(row), row);
            current = row;
        }
    }

    @Override
    public long count() {
        return count;
    }

    @Override
    public @Nullable Object object(long row, int column) throws SQLException {
        try {
            compute(row);
        } catch (ValueException e) {
            throw Errors.of(e);
        }
        return cells.get(column);
    }
}
