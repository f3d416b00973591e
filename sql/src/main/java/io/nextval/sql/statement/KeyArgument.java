package io.nextval.sql.statement;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.KeyText;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Evaluates the expression of an idempotency key to its {@link KeyText}. Stateless. */
public final class KeyArgument {
    private KeyArgument() {}

    /**
     * Returns the key that an argument of {@code number_for} stands for.
     *
     * @param key a literal or a parameter, with any number of casts
     * @param parameters the values of the statement's parameters
     * @param position where errors point to, from 1; 0 for nowhere
     * @throws SqlException 07001 missing parameter, 22004 null, 22P02 invalid text for a type,
     *     22003 out of range, 42846 impossible cast, 42883 a type that is no key
     */
    public static String text(Expression key, List<@Nullable Object> parameters, int position)
            throws SqlException {
        if (key instanceof Expression.Cast cast) {
            checkCast(cast, position);
            return KeyText.cast(
                    text(cast.operand(), parameters, position), cast.typeName(), position);
        } else if (key instanceof Expression.Parameter parameter) {
            if (parameter.index() > parameters.size()) {
                throw Errors.error(
                        SqlState.WRONG_PARAMETER_COUNT,
                        "no value for parameter " + parameter.index(),
                        "",
                        position);
            }
            return KeyText.plain(parameters.get(parameter.index() - 1), position);
        }
        return KeyText.plain(((Expression.Literal) key).value(), position);
    }

    /** Integers, UUIDs and bytes do not convert into each other, as in PostgreSQL. */
    private static void checkCast(Expression.Cast cast, int position) throws SqlException {
        String to = cast.typeName();
        String from =
                cast.operand() instanceof Expression.Cast inner
                        ? inner.typeName()
                        : cast.operand() instanceof Expression.Literal literal
                                ? literal.typeName()
                                : "text";
        boolean viaText = from.equals("text") || to.equals("text");
        if (!viaText && !from.equals(to) && (isBinary(from) || isBinary(to))) {
            throw Errors.error(
                    SqlState.CANNOT_CAST, "cannot cast type " + from + " to " + to, "", position);
        }
    }

    private static boolean isBinary(String type) {
        return type.equals("uuid") || type.equals("bytea");
    }
}
