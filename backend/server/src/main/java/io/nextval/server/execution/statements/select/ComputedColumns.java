package io.nextval.server.execution.statements.select;

import io.nextval.server.execution.expressions.ExpressionTyper;
import io.nextval.server.execution.expressions.Typed;
import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.ExpressionText;
import io.nextval.sql.statement.ForwardSetval;
import io.nextval.sql.statement.RowSource;
import io.nextval.sql.statement.Select;
import io.nextval.sql.statement.SelectItem;
import io.nextval.sql.statement.SequenceReference;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;

import java.util.ArrayList;
import java.util.List;

/**
 * Plans the columns of a SELECT that has expressions around its sequence functions. For one
 * statement.
 *
 * <p>Each sequence function becomes an <em>input</em> of the row, in the order of evaluation, and
 * the columns refer to the inputs. The driver therefore knows how many numbers a row takes without
 * looking into an expression, and draws them as it does for a plain SELECT.
 */
final class ComputedColumns {
    /** Finds a sequence's index in the program. */
    interface Sequences {
        int indexOf(SequenceReference reference) throws SqlException;
    }

    private static final int NODES_MAX = 50_000;

    private final Select select;
    private final Sequences sequences;
    private final ExpressionTyper typer;
    private final List<ColumnSource> inputs = new ArrayList<>();
    private final List<Typed> subquery = new ArrayList<>();
    private boolean inAggregate;
    private boolean outsideAggregates;
    private int nodes;

    ComputedColumns(Select select, String[] parameterTypes, Sequences sequences) {
        this.select = select;
        this.sequences = sequences;
        this.typer = new ExpressionTyper(parameterTypes, this::type);
    }

    /** Plans the columns; afterward {@link #inputs} is complete. */
    List<ProgramColumn> columns() throws SqlException {
        for (SelectItem item : select.subquery()) {
            subquery.add(typer.known(item.expression()));
        }
        outsideAggregates = select.aggregates();
        List<ProgramColumn> columns = new ArrayList<>();
        for (SelectItem item : select.items()) {
            Expression expression = item.expression();
            Typed typed =
                    expression instanceof Expression.Parameter
                            ? typer.type(expression)
                            : typer.known(expression);
            columns.add(new ProgramColumn(item.label(), typed.type(), counted(typed.source())));
        }
        if (select.aggregates()
                && !inputs.stream().allMatch(ColumnSource.NextOf.class::isInstance)) {
            throw Errors.notSupported("currval, lastval or setval in a query with aggregates", 0);
        }
        return columns;
    }

    List<ColumnSource> inputs() {
        return inputs;
    }

    /** Each use of a subquery's column repeats its expression, so the plan can outgrow the text. */
    private ColumnSource counted(ColumnSource source) throws SqlException {
        nodes += Typed.nodes(source).size();
        if (nodes > NODES_MAX) {
            throw Errors.error(
                    SqlState.TOO_COMPLEX,
                    "the expressions have more than " + NODES_MAX + " parts",
                    "",
                    0);
        }
        return source;
    }

    private Typed type(Expression expression) throws SqlException {
        if (expression instanceof Expression.Call aggregate) {
            return aggregate(aggregate);
        } else if (outsideAggregates && !inAggregate) {
            throw expression.isSequenceCall()
                    ? Errors.notSupported("a sequence function beside an aggregate", 0)
                    : Errors.error(
                            SqlState.GROUPING_ERROR,
                            "column \""
                                    + ExpressionText.label(expression)
                                    + "\" must be used in an aggregate function",
                            "",
                            0);
        } else if (expression instanceof Expression.Column column) {
            return subquery.get(column.index());
        } else if (expression instanceof Expression.SeriesValue) {
            RowSource.Series series = (RowSource.Series) select.rows();
            return new Typed(
                    new ColumnSource.SeriesValue(),
                    isInt4(series.from()) && isInt4(series.to()) ? "int4" : "int8");
        }
        inputs.add(input(expression));
        return new Typed(new ColumnSource.Input(inputs.size() - 1), "int8");
    }

    private static boolean isInt4(Expression bound) {
        return bound instanceof Expression.Literal literal && literal.typeName().equals("int4");
    }

    private Typed aggregate(Expression.Call call) throws SqlException {
        if (inAggregate) {
            throw Errors.error(
                    SqlState.GROUPING_ERROR, "aggregate function calls cannot be nested", "", 0);
        }
        inAggregate = true;
        Typed typed = typer.aggregate(call);
        inAggregate = false;
        return typed;
    }

    private ColumnSource input(Expression call) throws SqlException {
        if (call instanceof Expression.NextValue next) {
            return new ColumnSource.NextOf(sequences.indexOf(next.sequence()));
        } else if (call instanceof Expression.CurrentValue current) {
            return new ColumnSource.CurrentOf(sequences.indexOf(current.sequence()));
        } else if (call instanceof Expression.SetValue set) {
            int sequence = sequences.indexOf(set.sequence());
            ColumnSource value =
                    counted(typer.argument(set.value(), "int8", "the value of setval"));
            if (reads(value, sequence)) {
                throw Errors.error(
                        SqlState.FEATURE_NOT_SUPPORTED,
                        "setval with a value computed from the same sequence is not supported,"
                                + " because it can move the sequence backward when others draw from it",
                        ForwardSetval.HINT,
                        0);
            }
            return new ColumnSource.SetTo(
                    sequence,
                    value,
                    counted(typer.argument(set.called(), "bool", "the third argument of setval")));
        }
        return new ColumnSource.Last();
    }

    /** Returns whether a value may depend on the position of a sequence. */
    private boolean reads(ColumnSource value, int sequence) throws SqlException {
        for (ColumnSource node : Typed.nodes(value)) {
            ColumnSource call =
                    node instanceof ColumnSource.Input input ? inputs.get(input.index()) : node;
            if (call instanceof ColumnSource.Last
                    || call.equals(new ColumnSource.NextOf(sequence))
                    || call.equals(new ColumnSource.CurrentOf(sequence))
                    || (call instanceof ColumnSource.SetTo set && set.sequence() == sequence)) {
                return true;
            }
        }
        return false;
    }
}
