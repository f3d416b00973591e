package io.nextval.server.execution.expressions;

import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.server.cluster.clock.ClusterClock;
import io.nextval.server.endpoint.binary.ClientInfo;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.statement.AccountCall;
import io.nextval.sql.statement.CounterArguments;
import io.nextval.sql.statement.CounterCall;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.NamedArgument;
import io.nextval.sql.statement.Statement;
import io.nextval.wire.Execute;
import io.nextval.wire.program.ColumnSource;

import java.util.ArrayList;
import java.util.List;

/**
 * The computed arguments of an {@link AccountCall} or a {@link CounterCall}, such as {@code series
 * => 't' || ?}. They are typed when the call is compiled, and replaced with literals before it is
 * executed. Stateless.
 */
public final class ComputedArguments {
    private static final String NUMBER = "a number of a sequence";

    private ComputedArguments() {}

    /** Checks the arguments' types, and sets those of their parameters. */
    public static void type(AccountCall call, String[] parameterTypes) throws SqlException {
        for (Expression number : call.numbers()) {
            type(number, "int8", NUMBER, parameterTypes);
        }
        if (call.reason() != null) {
            ColumnSource unused =
                    ExpressionTyper.ofArguments(parameterTypes).cast(call.reason(), "text");
        }
        type(call.named(), parameterTypes);
    }

    /** Checks the arguments' types, and sets those of their parameters. */
    public static void type(CounterCall call, String[] parameterTypes) throws SqlException {
        if (!call.values().isEmpty()) {
            type(call.values().get(0), "int8", NUMBER, parameterTypes);
        }
        type(call.named(), parameterTypes);
    }

    private static void type(List<NamedArgument> named, String[] parameterTypes)
            throws SqlException {
        CounterArguments.type(named, parameterTypes);
        for (NamedArgument argument : named) {
            if (argument.name() == NamedArgument.Name.ON_DATE) {
                type(argument.value(), TypeNames.DATE, argument.name().word(), parameterTypes);
                continue;
            } else if (NamedArgument.find(named, NamedArgument.Name.KEY) != null) {
                // A key belongs to its series.
                RepeatedArgument.KEY_OR_SERIES.check(argument.value());
            }
            IdempotencyKeys.type(argument.value(), parameterTypes);
        }
    }

    private static void type(Expression argument, String type, String what, String[] parameterTypes)
            throws SqlException {
        if (isComputed(argument)) {
            List<ColumnSource> unused =
                    Typed.nodes(
                            ExpressionTyper.ofArguments(parameterTypes)
                                    .argument(argument, type, what));
        }
    }

    /** Returns the statement with the values of its computed arguments. */
    public static Statement bound(
            Statement statement, Execute request, ClientInfo client, ClusterClock clock)
            throws SqlException {
        if (statement instanceof AccountCall call) {
            ArgumentEvaluator values =
                    new ArgumentEvaluator(request, client, clock, call.parameterCount());
            Expression reason = call.reason();
            if (reason != null && isComputed(reason)) {
                reason = new Expression.Literal(values.value(reason, "text"), "text");
            }
            return new AccountCall(
                    call.function(),
                    call.label(),
                    call.sequence(),
                    numbers(call.numbers(), values),
                    reason,
                    named(call.named(), values),
                    call.parameterCount());
        } else if (statement instanceof CounterCall call) {
            ArgumentEvaluator values =
                    new ArgumentEvaluator(request, client, clock, call.parameterCount());
            return new CounterCall(
                    call.function(),
                    call.label(),
                    call.sequence(),
                    numbers(call.values(), values),
                    named(call.named(), values),
                    call.around(),
                    call.parameterCount());
        }
        return statement;
    }

    private static List<Expression> numbers(List<Expression> numbers, ArgumentEvaluator values)
            throws SqlException {
        List<Expression> bound = new ArrayList<>();
        for (Expression number : numbers) {
            bound.add(
                    isComputed(number)
                            ? new Expression.Literal(
                                    values.argument(number, "int8", NUMBER), "int8")
                            : number);
        }
        return bound;
    }

    private static List<NamedArgument> named(List<NamedArgument> named, ArgumentEvaluator values)
            throws SqlException {
        List<NamedArgument> bound = new ArrayList<>();
        boolean keyed = NamedArgument.find(named, NamedArgument.Name.KEY) != null;
        for (NamedArgument argument : named) {
            Expression value = argument.value();
            if (argument.name() != NamedArgument.Name.ON_DATE) {
                value =
                        IdempotencyKeys.evaluated(
                                value, keyed ? values.of(RepeatedArgument.KEY_OR_SERIES) : values);
            } else if (isComputed(value)) {
                Object date = values.argument(value, TypeNames.DATE, argument.name().word());
                value = new Expression.Literal(date == null ? null : date.toString(), "text");
            }
            bound.add(new NamedArgument(argument.name(), value));
        }
        return bound;
    }

    private static boolean isComputed(Expression argument) {
        return !(argument instanceof Expression.Literal
                || argument instanceof Expression.Parameter);
    }
}
