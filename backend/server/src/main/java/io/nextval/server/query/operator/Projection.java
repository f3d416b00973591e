package io.nextval.server.query.operator;

import io.nextval.server.query.function.SetFunction;
import io.nextval.server.query.run.Operator;
import io.nextval.server.query.run.Operator.Scalar;

import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Builds the operators of a select list. A call of {@code row_number} or of a {@link SetFunction}
 * is no function of one row, so an operator appends its value to the input as a further column,
 * which then takes the place of the call. Not thread-safe.
 */
final class Projection extends RexShuttle {
    /** The calls that were replaced; the first one's column follows those of the input. */
    private final List<RexCall> calls = new ArrayList<>();

    private final int inputWidth;
    private final List<RexNode> columns;

    private Projection(Project project) {
        inputWidth = project.getInput().getRowType().getFieldCount();
        columns = apply(project.getProjects());
    }

    /** Whether each row of the input gives one row, which depends on no other. */
    static boolean isRowByRow(Project project) {
        return new Projection(project).calls.isEmpty();
    }

    static Operator of(Project project, Operator input, Scalars scalars) {
        Projection projection = new Projection(project);
        Operator rows = projection.calls.isEmpty() ? input : projection.extended(input, scalars);
        return Operators.project(rows, scalars.build(projection.columns));
    }

    @Override
    public RexNode visitOver(RexOver over) {
        return column(over);
    }

    @Override
    public RexNode visitCall(RexCall call) {
        return function(call) == null ? super.visitCall(call) : column(call);
    }

    private static @Nullable SetFunction function(RexCall call) {
        return SetFunction.ofOperator(call.getOperator().getName());
    }

    private RexNode column(RexCall call) {
        if (!calls.contains(call)) {
            calls.add(call);
        }
        return new RexInputRef(inputWidth + calls.indexOf(call), call.getType());
    }

    /** As in PostgreSQL, rows are numbered before set-returning functions multiply them. */
    private Operator extended(Operator input, Scalars scalars) {
        List<Scalar> widened = new ArrayList<>();
        for (int i = 0; i < inputWidth + calls.size(); i++) {
            int index = i;
            widened.add((run, row) -> index < inputWidth ? row[index] : null);
        }
        Operator rows = Operators.project(input, widened);
        List<SetOperator.Call> sets = new ArrayList<>();
        for (int i = 0; i < calls.size(); i++) {
            RexCall call = calls.get(i);
            if (call instanceof RexOver over) {
                rows = numbered(rows, over, inputWidth + i, scalars);
            } else {
                SetFunction function = Objects.requireNonNull(function(call));
                sets.add(
                        new SetOperator.Call(
                                function, scalars.build(call.operands), inputWidth + i));
            }
        }
        return sets.isEmpty() ? rows : new SetOperator(rows, sets);
    }

    private static Operator numbered(Operator input, RexOver over, int column, Scalars scalars) {
        List<RexNode> keys = new ArrayList<>();
        List<RelFieldCollation> order = new ArrayList<>();
        for (RexNode key : over.getWindow().partitionKeys) {
            order.add(new RelFieldCollation(keys.size()));
            keys.add(key);
        }
        List<RelFieldCollation> partition = List.copyOf(order);
        for (RexFieldCollation key : over.getWindow().orderKeys) {
            order.add(
                    new RelFieldCollation(keys.size(), key.getDirection(), key.getNullDirection()));
            keys.add(key.getKey());
        }
        return new RowNumberOperator(
                input,
                scalars.build(keys),
                PlanBuilder.order(partition),
                PlanBuilder.order(order),
                column);
    }
}
