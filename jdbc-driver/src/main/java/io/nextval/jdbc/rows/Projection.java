package io.nextval.jdbc.rows;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.jdbc.functions.Calculator;
import io.nextval.jdbc.functions.value.Texts;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ColumnSource.Constant;
import io.nextval.wire.program.ProgramColumn;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;

/**
 * The columns of a computed program in one execution. It is created before the draw, and evaluates
 * all that does not depend on the row, so later changes of parameters or of the session do not
 * affect it. For one thread; throws {@link io.nextval.jdbc.functions.value.ValueException}.
 */
final class Projection {
    private final Calculator calculator;
    private final long firstOfSeries;
    private final List<ColumnSource> columns = new ArrayList<>();
    private final List<ColumnSource.Aggregate> aggregates = new ArrayList<>();

    Projection(Evaluation evaluation, long firstOfSeries) throws SQLException {
        this.calculator = evaluation.calculator();
        this.firstOfSeries = firstOfSeries;
        calculator.beginRow();
        for (ProgramColumn column : evaluation.program().program().columns()) {
            columns.add(calculator.fold(column.source(), leaf -> known(leaf, evaluation)));
        }
    }

    private ColumnSource known(ColumnSource leaf, Evaluation evaluation) throws SQLException {
        if (leaf instanceof ColumnSource.Aggregate given) {
            ColumnSource.Aggregate aggregate =
                    new ColumnSource.Aggregate(
                            given.function(), calculator.fold(given.argument(), evaluation::known));
            aggregates.add(aggregate);
            return aggregate;
        }
        return evaluation.known(leaf);
    }

    /** Refuses more rows than the aggregates take. */
    void checkRows(long rows) {
        for (ColumnSource.Aggregate aggregate : aggregates) {
            Accumulator.checkRows(aggregate.function(), rows);
        }
    }

    /** Returns a leaf's value if it depends on the row, and otherwise the leaf. */
    ColumnSource inRow(ColumnSource leaf, List<@Nullable Object> inputs, long row) {
        if (leaf instanceof ColumnSource.Input input) {
            return new Constant(inputs.get(input.index()));
        }
        return leaf instanceof ColumnSource.SeriesValue ? new Constant(firstOfSeries + row) : leaf;
    }

    /** Computes the row with this number, counted from 0. */
    List<@Nullable Object> row(List<@Nullable Object> inputs, long row) {
        return cells(leaf -> inRow(leaf, inputs, row));
    }

    /** Computes the one row of a program with aggregates. */
    List<@Nullable Object> aggregate(GrantedRows inputs, Deadline deadline) throws ClientException {
        IdentityHashMap<ColumnSource, Accumulator> accumulators = new IdentityHashMap<>();
        for (ColumnSource.Aggregate aggregate : aggregates) {
            accumulators.put(aggregate, new Accumulator(aggregate.function()));
        }
        int arrayChars = 0;
        for (long i = 0; i < inputs.count(); i++) {
            if (i % 1_024 == 1_023 && deadline.isOver()) {
                throw Evaluation.stopped(i, inputs.count());
            }
            long row = i;
            List<@Nullable Object> numbers = inputs.numbers(row);
            calculator.beginRow();
            for (ColumnSource.Aggregate aggregate : aggregates) {
                Object value =
                        calculator.value(aggregate.argument(), leaf -> inRow(leaf, numbers, row));
                arrayChars += Objects.requireNonNull(accumulators.get(aggregate)).add(value);
                Texts.checkLength(arrayChars);
            }
        }
        return cells(
                leaf ->
                        accumulators.containsKey(leaf)
                                ? new Constant(accumulators.get(leaf).result())
                                : leaf);
    }

    private List<@Nullable Object> cells(Calculator.Leaves<RuntimeException> leaves) {
        calculator.beginRow();
        List<@Nullable Object> cells = new ArrayList<>(columns.size());
        for (ColumnSource column : columns) {
            cells.add(calculator.cell(calculator.value(column, leaves)));
        }
        return cells;
    }
}
