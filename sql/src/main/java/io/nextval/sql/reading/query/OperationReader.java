package io.nextval.sql.reading.query;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.reading.term.Positions;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.text.SourceText;

import org.apache.calcite.sql.SqlBinaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlTrimFunction;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Reads the operators, functions and aggregates that can stand around a sequence function. */
final class OperationReader {
    /** The functions that a compiled plan may call. The driver's tables have their signatures. */
    private static final Set<String> FUNCTIONS =
            Set.of(
                    "concat",
                    "concat_ws",
                    "format",
                    "to_char",
                    "lpad",
                    "rpad",
                    "left",
                    "right",
                    "substr",
                    "substring",
                    "btrim",
                    "ltrim",
                    "rtrim",
                    "upper",
                    "lower",
                    "reverse",
                    "repeat",
                    "replace",
                    "split_part",
                    "length",
                    "char_length",
                    "abs",
                    "mod",
                    "round",
                    "trunc",
                    "floor",
                    "ceil",
                    "greatest",
                    "least",
                    "coalesce",
                    "date_part",
                    "date_trunc",
                    "make_date",
                    "timezone");

    private static final Set<String> COMPARISONS = Set.of("=", "<>", "<", "<=", ">", ">=");

    /** PostgreSQL's precedence, lowest first. Calcite gives || that of multiplication. */
    private static final List<Set<String>> LEVELS =
            List.of(Set.of("||"), Set.of("+", "-"), Set.of("*", "/", "%"));

    private final SourceText source;
    private final ExpressionReader expressions;

    OperationReader(SourceText source, ExpressionReader expressions) {
        this.source = source;
        this.expressions = expressions;
    }

    /** Reads an operator; returns null for one that is not supported. */
    @Nullable Expression operator(SqlCall call) throws SqlException {
        String name = call.getOperator().getName();
        if (isInfix(call)) {
            List<Expression> operands = new ArrayList<>();
            List<String> operators = new ArrayList<>();
            flatten(call, operands, operators);
            return grouped(operands, operators, 0);
        } else if (name.equals("AT TIME ZONE")) {
            return call("timezone", List.of(call.operand(1), call.operand(0)));
        }
        String symbol = name.equals("!=") ? "<>" : name;
        return COMPARISONS.contains(symbol) ? call(symbol, call.getOperandList()) : null;
    }

    /** Reads a function or an aggregate; returns null for one that is not supported. */
    @Nullable Expression function(SqlCall call, String name) throws SqlException {
        List<SqlNode> operands = call.getOperandList();
        if (name.equals("extract") && operands.get(0) instanceof SqlIntervalQualifier unit) {
            String field = unit.timeFrameName != null ? unit.timeFrameName : unit.getUnit().name();
            return new Expression.Call(
                    name,
                    List.of(
                            new Expression.Literal(Identifier.fold(field), "text"),
                            expressions.read(operands.get(1))));
        } else if (call.getOperator() instanceof SqlTrimFunction
                && operands.get(0) instanceof SqlLiteral flag) {
            String side =
                    flag.getValue() == SqlTrimFunction.Flag.LEADING
                            ? "ltrim"
                            : flag.getValue() == SqlTrimFunction.Flag.TRAILING ? "rtrim" : "btrim";
            return call(side, List.of(operands.get(2), operands.get(1)));
        } else if (name.equals("count")
                && operands.size() == 1
                && operands.get(0) instanceof SqlIdentifier star
                && star.isStar()) {
            return call(name, List.of());
        } else if (!FUNCTIONS.contains(name) && !Expression.Call.AGGREGATES.contains(name)) {
            return null;
        } else if (operands.isEmpty()) {
            throw Errors.error(
                    SqlState.UNDEFINED_FUNCTION,
                    "function " + name + "() does not exist",
                    "",
                    Positions.of(call, source));
        }
        // Every call draws in every row, so none may depend on a condition.
        for (int i = 1; name.equals("coalesce") && i < operands.size(); i++) {
            if (SequenceCalls.isIn(operands.get(i)) || expressions.hasReplaced(operands.get(i))) {
                throw Errors.notSupported(
                        "a sequence function after the first argument of coalesce",
                        Positions.of(operands.get(i), source));
            }
        }
        return call(name, operands);
    }

    private Expression call(String name, List<SqlNode> nodes) throws SqlException {
        List<Expression> operands = new ArrayList<>();
        for (SqlNode node : nodes) {
            operands.add(expressions.read(node));
        }
        return new Expression.Call(name, operands);
    }

    private static boolean isInfix(SqlNode node) {
        return node instanceof SqlCall call
                && call.getOperator() instanceof SqlBinaryOperator operator
                && LEVELS.stream().anyMatch(level -> level.contains(operator.getName()));
    }

    /** Lists operands and operators as they were written, down to the next parentheses. */
    private void flatten(SqlCall call, List<Expression> operands, List<String> operators)
            throws SqlException {
        for (int i = 0; i < 2; i++) {
            SqlNode operand = call.operand(i);
            if (isInfix(operand) && !isInParentheses((SqlCall) operand)) {
                flatten((SqlCall) operand, operands, operators);
            } else {
                operands.add(expressions.read(operand));
            }
            if (i == 0) {
                operators.add(call.getOperator().getName());
            }
        }
    }

    /** The tree has no node for parentheses, but the position of a call includes them. */
    private boolean isInParentheses(SqlCall infix) {
        return Positions.of(infix, source) < Positions.of(infix.getOperandList().get(0), source);
    }

    /**
     * Joins the operands from left to right, at the operators of a level and of all higher ones.
     */
    private static Expression grouped(
            List<Expression> operands, List<String> operators, int level) {
        if (operators.isEmpty()) {
            return operands.get(0);
        }
        Expression result = null;
        int from = 0;
        for (int to = 0; to <= operators.size(); to++) {
            if (to == operators.size() || LEVELS.get(level).contains(operators.get(to))) {
                Expression part =
                        grouped(
                                operands.subList(from, to + 1),
                                operators.subList(from, to),
                                level + 1);
                result =
                        result == null
                                ? part
                                : new Expression.Call(
                                        operators.get(from - 1), List.of(result, part));
                from = to + 1;
            }
        }
        return Objects.requireNonNull(result);
    }
}
