package io.nextval.server.execution.expressions;

import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.KeyText;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.KeyArgument;
import io.nextval.wire.program.ColumnSource;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;

/**
 * Types and evaluates the argument that is an idempotency key. {@link KeyText} applies the casts of
 * a literal or a parameter, and those to {@code uuid} and {@code bytea}. Stateless.
 */
public final class IdempotencyKeys {
    private static final Set<String> BINARY_TYPES = Set.of("uuid", "bytea");
    private static final Set<String> PLAIN_TYPES =
            Set.of("int2", "int4", "int8", "numeric", "text", "bool");

    private IdempotencyKeys() {}

    /** Checks the key's types, and sets those of its parameters. */
    public static void type(Expression key, String[] parameterTypes) throws SqlException {
        if (isComputed(key)) {
            List<ColumnSource> unused =
                    Typed.nodes(ExpressionTyper.ofArguments(parameterTypes).type(key).source());
        } else if (key instanceof Expression.Cast cast) {
            if (cast.operand() instanceof Expression.Parameter parameter) {
                parameterTypes[parameter.index() - 1] = cast.typeName();
            }
            type(cast.operand(), parameterTypes);
        }
    }

    /** Returns the key's canonical text; throws as {@link KeyArgument#text} does. */
    public static String text(
            Expression key, List<@Nullable Object> parameters, ArgumentEvaluator arguments)
            throws SqlException {
        return KeyArgument.text(evaluated(key, arguments.of(RepeatedArgument.KEY)), parameters, 0);
    }

    /** Returns the key with a literal in the place of its computed part. */
    static Expression evaluated(Expression key, ArgumentEvaluator arguments) throws SqlException {
        if (isComputed(key)) {
            Object value = arguments.value(key);
            return new Expression.Literal(value, value == null ? "text" : TypeNames.of(value));
        }
        return key instanceof Expression.Cast cast
                ? new Expression.Cast(evaluated(cast.operand(), arguments), cast.typeName())
                : key;
    }

    /** Returns whether the calculator evaluates all of the expression. */
    private static boolean isComputed(Expression key) {
        Expression value = key;
        while (value instanceof Expression.Cast cast && PLAIN_TYPES.contains(cast.typeName())) {
            value = cast.operand();
        }
        return value instanceof Expression.Cast cast
                ? !BINARY_TYPES.contains(cast.typeName())
                : !(value instanceof Expression.Literal || value instanceof Expression.Parameter);
    }
}
