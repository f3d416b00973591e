package io.nextval.sql.reading.query;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.reading.term.Expected;
import io.nextval.sql.reading.term.NameReader;
import io.nextval.sql.reading.term.Positions;
import io.nextval.sql.statement.AccountCall;
import io.nextval.sql.statement.CounterCall;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.ExpressionText;
import io.nextval.sql.statement.NamedArgument;
import io.nextval.sql.text.SourceText;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/** Reads a SELECT of nextcode or peekcode, or of a sequence function with named arguments. */
public final class CounterCallReader {
    private final SourceText source;
    private final NameReader names;
    private final ExpressionReader expressions;

    public CounterCallReader(SourceText source, NameReader names, boolean computed) {
        this.source = source;
        this.names = names;
        this.expressions = new ExpressionReader(source, names, computed);
    }

    /**
     * Returns the call, or null if there is none in the tree.
     *
     * @throws SqlException 42883 for wrong arguments, 0AX00 if there is anything beside it
     */
    public @Nullable CounterCall read(SqlNode tree) throws SqlException {
        SoleCall found = SoleCall.find(tree, names, CounterCallReader::isCounterCall);
        CounterCall.Function function =
                found == null ? null : CounterCall.Function.of(found.function());
        if (found == null || function == null) {
            refuseOtherNamedArguments(tree);
            return null;
        }
        int position = Positions.of(found.call(), source);
        Expression around = found.isSole() ? null : around(found);
        if (!found.isSole() && around == null) {
            throw Errors.error(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    function.word()
                            + (function.returnsCode() || function.onlyReads()
                                    ? ""
                                    : " with named arguments")
                            + " must be the only sequence function of a SELECT with one column and no FROM",
                    "use a batch for many numbers",
                    position);
        }
        ArgumentReader arguments = new ArgumentReader(source, names, expressions);
        arguments.read(
                found.call(),
                function.word(),
                switch (function) {
                    case PEEKCODE, SETVAL -> ArgumentReader.OF_COUNTER;
                    case NUMBER_OF, SECRET_OF -> List.of(NamedArgument.Name.SERIES);
                    default -> ArgumentReader.OF_KEY;
                });
        List<SqlNode> positional = arguments.positional();
        List<Expression> values = List.of();
        int expected = 1;
        if (function == CounterCall.Function.NUMBER_FOR && positional.size() == 2) {
            arguments.addFirst(NamedArgument.Name.KEY, positional.get(1));
            expected = 2;
        } else if (function == CounterCall.Function.NUMBER_OF) {
            expected = 2;
            if (positional.size() == expected) {
                arguments.addFirst(NamedArgument.Name.CODE, positional.get(1));
            }
        } else if (function == CounterCall.Function.SETVAL) {
            values = setvalValues(positional, position);
            expected = positional.size();
        }
        boolean lacksKey =
                function == CounterCall.Function.NUMBER_FOR
                        && NamedArgument.find(arguments.named(), NamedArgument.Name.KEY) == null;
        if (positional.size() != expected
                || lacksKey
                || found.call().getFunctionQuantifier() != null) {
            throw wrong(function, position);
        }
        return new CounterCall(
                function,
                around == null || found.alias() != null
                        ? found.label()
                        : ExpressionText.label(around),
                expressions.sequence(positional.get(0), rule(function), function.hint()),
                values,
                arguments.named(),
                around,
                source.parameterCount());
    }

    /** Reads the expression that contains the call; null if the query is more than that. */
    private @Nullable Expression around(SoleCall found) throws SqlException {
        SqlNode item = found.item();
        if (item == null
                || !expressions.readsComputed()
                || found.hasAnother(CounterCallReader::isCounterCall)) {
            return null;
        }
        Expression result = new Expression.Column(0, found.function());
        expressions.replace(found.call(), result);
        Expression around = expressions.read(item);
        List<Expression> nodes = around.nodes();
        boolean more =
                nodes.stream()
                        .anyMatch(
                                node ->
                                        node.isSequenceCall()
                                                || (node instanceof Expression.Call call
                                                        && call.isAggregate()));
        return more || !nodes.contains(result) ? null : around;
    }

    /** No other function has named arguments, so this is most likely a misspelled one. */
    private void refuseOtherNamedArguments(SqlNode tree) throws SqlException {
        SoleCall other =
                SoleCall.find(
                        tree,
                        names,
                        (name, call) -> !name.isEmpty() && ArgumentReader.hasNamed(call));
        if (other != null) {
            List<String> words =
                    Stream.concat(
                                    Stream.of(CounterCall.Function.values())
                                            .map(CounterCall.Function::word),
                                    Stream.of(AccountCall.Function.values())
                                            .map(AccountCall.Function::word))
                            .toList();
            String meant = Expected.closest(other.function(), words);
            throw Errors.error(
                    SqlState.UNDEFINED_FUNCTION,
                    "there is no function "
                            + Errors.shorten(other.function())
                            + " with named arguments",
                    meant == null ? Expected.words(words) : "did you mean " + meant + "?",
                    Positions.of(other.call(), source));
        }
    }

    private static boolean isCounterCall(String name, SqlCall call) {
        CounterCall.Function function = CounterCall.Function.of(name);
        return function != null
                && (function.returnsCode()
                        || function.onlyReads()
                        || ArgumentReader.hasNamed(call));
    }

    private List<Expression> setvalValues(List<SqlNode> positional, int position)
            throws SqlException {
        int count = positional.size();
        Expression value =
                count == 2 || count == 3
                        ? expressions.integer(positional.get(1), "the value of setval")
                        : null;
        Expression called =
                count == 3 ? expressions.bool(positional.get(2)) : Expression.Literal.TRUE;
        if (value == null || called == null) {
            throw wrong(CounterCall.Function.SETVAL, position);
        }
        return List.of(value, called);
    }

    private static String rule(CounterCall.Function function) {
        String more =
                switch (function) {
                    case NUMBER_FOR -> " and a key";
                    case NUMBER_OF -> " and a text";
                    case SETVAL -> ", an integer and an optional boolean";
                    default -> "";
                };
        return "function "
                + function.word()
                + " takes the name of a sequence"
                + more
                + ", followed by named arguments";
    }

    private static SqlException wrong(CounterCall.Function function, int position) {
        return Errors.error(SqlState.UNDEFINED_FUNCTION, rule(function), function.hint(), position);
    }
}
