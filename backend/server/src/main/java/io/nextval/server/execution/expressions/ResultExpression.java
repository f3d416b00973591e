package io.nextval.server.execution.expressions;

import io.nextval.jdbc.functions.Calculator;
import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.statement.Expression;
import io.nextval.wire.program.ColumnSource;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * An expression around the value that a log command returns, as in {@code 'INV-' || number_for(…)}.
 * The value takes the place of the expression's one sequence function or column.
 */
public final class ResultExpression {
    private final Calculator calculator;
    private final ColumnSource source;
    private final String type;

    /**
     * Evaluates all that does not depend on the value. Create it before the command is proposed, so
     * that an error there draws nothing.
     *
     * @param valueType the type of the command's value
     */
    public ResultExpression(
            Expression expression,
            String valueType,
            int parameterCount,
            ArgumentEvaluator arguments)
            throws SqlException {
        Typed typed = type(expression, valueType, new String[parameterCount]);
        this.calculator = arguments.calculator();
        this.type = typed.type();
        try {
            this.source = calculator.fold(typed.source(), arguments::known);
        } catch (ValueException e) {
            throw ArgumentEvaluator.failure(e);
        }
    }

    /** Types the expression and its parameters, for a compiled plan. */
    public static Typed type(Expression expression, String valueType, String[] parameterTypes)
            throws SqlException {
        Typed value = new Typed(new ColumnSource.Input(0), valueType);
        Typed typed = new ExpressionTyper(parameterTypes, call -> value).known(expression);
        List<ColumnSource> unused = Typed.nodes(typed.source());
        return typed;
    }

    /** The type of the result. */
    public String type() {
        return type;
    }

    /** Returns the result as a row holds it. */
    public @Nullable Object around(@Nullable Object value) throws SqlException {
        try {
            calculator.beginRow();
            return calculator.cell(
                    calculator.value(source, input -> new ColumnSource.Constant(value)));
        } catch (ValueException e) {
            throw ArgumentEvaluator.failure(e);
        }
    }
}
