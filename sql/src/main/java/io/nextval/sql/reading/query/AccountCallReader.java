package io.nextval.sql.reading.query;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlLimits;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.reading.term.NameReader;
import io.nextval.sql.reading.term.Positions;
import io.nextval.sql.statement.AccountCall;
import io.nextval.sql.statement.AccountCall.Function;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.NamedArgument;
import io.nextval.sql.text.SourceText;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Finds the SELECT of nothing but a function of accounts in a tree. */
public final class AccountCallReader {
    private final SourceText source;
    private final NameReader names;
    private final ExpressionReader expressions;

    public AccountCallReader(SourceText source, NameReader names, boolean computed) {
        this.source = source;
        this.names = names;
        this.expressions = new ExpressionReader(source, names, computed);
    }

    /**
     * Returns the call, or null if there is none in the tree.
     *
     * @throws SqlException 42883 for wrong arguments, 0AX00 if there is anything beside it
     */
    public @Nullable AccountCall read(SqlNode tree) throws SqlException {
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
        arguments.read(
                call,
                function.word(),
                switch (function) {
                    case SETTLE -> ArgumentReader.OF_SETTLE;
                    case VOID -> ArgumentReader.OF_VOID;
                    default -> ArgumentReader.OF_COUNTER;
                });
        List<SqlNode> operands = new ArrayList<>(arguments.positional());
        SqlNode reason = arguments.reason();
        if (reason == null
                && (function == Function.VOID
                        ? operands.size() > 1
                        : function == Function.ADVANCE && operands.size() == 3)) {
            reason = operands.remove(operands.size() - 1);
        }
        int positional = operands.size() - 1;
        int keys = NamedArgument.all(arguments.named(), NamedArgument.Name.KEY).size();
        int codes = NamedArgument.all(arguments.named(), NamedArgument.Name.CODE).size();
        int given = positional + keys + codes;
        boolean right =
                switch (function) {
                    case SETTLED -> given == 0;
                    case FORGET, ADVANCE -> given == 1;
                    case SETTLE, VOID ->
                            given >= 1 && given == Math.max(positional, Math.max(keys, codes));
                };
        if (!right
                || operands.isEmpty()
                || (function == Function.VOID && reason == null)
                || call.getFunctionQuantifier() != null) {
            throw wrong(function, position);
        } else if (given > SqlLimits.ACCOUNT_NUMBERS_MAX) {
            throw Errors.error(
                    SqlState.PROGRAM_LIMIT,
                    given + " numbers exceed the limit of " + SqlLimits.ACCOUNT_NUMBERS_MAX,
                    "split them across several calls",
                    position);
        }
        checkLengths(arguments.named(), given, position);
        List<Expression> numbers = new ArrayList<>();
        for (SqlNode operand : operands.subList(1, operands.size())) {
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
                reason == null ? null : reason(function, reason),
                arguments.named(),
                source.parameterCount());
    }

    private static void checkLengths(List<NamedArgument> named, int documents, int position)
            throws SqlException {
        for (NamedArgument.Name name : ArgumentReader.OF_COUNTER) {
            int length = NamedArgument.all(named, name).size();
            if (length > 1 && length != documents) {
                throw Errors.error(
                        SqlState.INVALID_PARAMETER_VALUE,
                        name.word()
                                + " has "
                                + length
                                + " elements, but the call names "
                                + documents
                                + (documents == 1 ? " number" : " numbers"),
                        "pass one value for all numbers, or an ARRAY with one for each",
                        position);
            }
        }
    }

    private @Nullable Expression number(Function function, SqlNode operand) throws SqlException {
        try {
            return expressions.integer(operand, "an argument of " + function.word());
        } catch (SqlException e) {
            throw e.sqlState().equals(SqlState.INVALID_TEXT)
                    ? Errors.error(
                            e.sqlState(),
                            e.getMessage(),
                            "pass the bare number, or write code => before a formatted one and key => before a key"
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
