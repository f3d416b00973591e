package io.nextval.sql.reading;

import io.nextval.sql.Errors;
import io.nextval.sql.SqlException;
import io.nextval.sql.SqlLimits;
import io.nextval.sql.SqlState;
import io.nextval.sql.statement.AccountCall;
import io.nextval.sql.statement.AccountCall.Function;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.text.SourceText;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Finds the SELECT of nothing but a function of accounts in a tree. */
final class AccountCallReader {
    private final SourceText source;
    private final Names names;
    private final ExpressionReader expressions;

    AccountCallReader(SourceText source, Names names, boolean computed) {
        this.source = source;
        this.names = names;
        this.expressions = new ExpressionReader(source, names, computed);
    }

    /**
     * Returns the call, or null if there is none in the tree.
     *
     * @throws SqlException 42883 for wrong arguments, 0AX00 if there is anything beside it
     */
    @Nullable AccountCall read(SqlNode tree) throws SqlException {
        SoleCall found = SoleCall.find(tree, names, (name, call) -> Function.of(name) != null);
        Function function = found == null ? null : Function.of(found.function());
        if (found == null || function == null) {
            return null;
        }
        int position = Positions.of(found.call(), source);
        if (!found.isSole()) {
            throw Errors.error(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    function.word() + " must be the only expression in the statement",
                    function.hint(),
                    position);
        }
        return call(function, found.label(), found.call(), position);
    }

    private AccountCall call(Function function, String label, SqlCall call, int position)
            throws SqlException {
        ArgumentReader arguments = new ArgumentReader(source, names, expressions);
        arguments.read(call, function.word(), false);
        List<SqlNode> operands = arguments.positional();
        boolean hasReason =
                function == Function.VOID || (function == Function.ADVANCE && operands.size() == 3);
        int given = operands.size() - 1 - (hasReason ? 1 : 0);
        boolean right =
                switch (function) {
                    case SETTLED -> given == 0;
                    case FORGET, ADVANCE -> given == 1;
                    case SETTLE, VOID -> given >= 1;
                };
        if (!right || call.getFunctionQuantifier() != null) {
            throw wrong(function, position);
        } else if (given > SqlLimits.ACCOUNT_NUMBERS_MAX) {
            throw Errors.error(
                    SqlState.PROGRAM_LIMIT,
                    given + " numbers exceed the limit of " + SqlLimits.ACCOUNT_NUMBERS_MAX,
                    "split them across several calls",
                    position);
        }
        List<Expression> numbers = new ArrayList<>();
        for (SqlNode operand : operands.subList(1, 1 + given)) {
            Expression number = number(function, operand);
            if (number == null
                    || (number instanceof Expression.Literal literal && literal.value() == null)) {
                throw wrong(function, Positions.of(operand, source));
            }
            numbers.add(number);
        }
        return new AccountCall(
                function,
                label,
                expressions.sequence(operands.get(0), function.rule(), function.hint()),
                numbers,
                hasReason ? reason(function, operands.get(operands.size() - 1)) : null,
                arguments.named(),
                source.parameterCount());
    }

    private @Nullable Expression number(Function function, SqlNode operand) throws SqlException {
        try {
            return expressions.integer(operand, "an argument of " + function.word());
        } catch (SqlException e) {
            throw e.sqlState().equals(SqlState.INVALID_TEXT)
                    ? Errors.error(
                            e.sqlState(),
                            e.getMessage(),
                            "pass the bare number, which nextval.numbers shows beside its code"
                                    + FunctionReader.BY_NAME,
                            e.position())
                    : e;
        }
    }

    private Expression reason(Function function, SqlNode operand) throws SqlException {
        Expression reason = expressions.read(operand);
        while (reason instanceof Expression.Cast cast && cast.typeName().equals("text")) {
            reason = cast.operand();
        }
        if (reason instanceof Expression.Parameter
                || (reason instanceof Expression.Literal literal
                        && literal.value() instanceof String)) {
            return reason;
        } else if (expressions.readsComputed() && !(reason instanceof Expression.Literal)) {
            return expressions.constant(reason, "a reason", operand);
        }
        throw wrong(function, Positions.of(operand, source));
    }

    private static SqlException wrong(Function function, int position) {
        return Errors.error(
                SqlState.UNDEFINED_FUNCTION, function.rule(), function.hint(), position);
    }
}
