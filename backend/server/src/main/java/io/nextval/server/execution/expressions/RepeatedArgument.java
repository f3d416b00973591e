package io.nextval.server.execution.expressions;

import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.statement.Expression;

/**
 * The arguments that the server evaluates again for each attempt of a call, and that therefore must
 * not read the clock.
 *
 * <p>{@link #check} refuses {@code now()} and its synonyms when a statement is compiled. A text
 * such as {@code 'today'} also reads the clock when it is cast to a date, and can come from a
 * parameter or a function. So these arguments are evaluated {@linkplain ArgumentEvaluator#of with a
 * clock} that throws.
 */
public enum RepeatedArgument {
    KEY("an idempotency key", "draw another number"),
    KEY_OR_SERIES("the key or the series of a call with a key", "draw another number"),
    NAME("this sequence name", "reach another sequence");

    private final String what;
    private final String risk;

    RepeatedArgument(String what, String risk) {
        this.what = what;
        this.risk = risk;
    }

    /** Throws 0AX00 if the argument calls a function that returns the current time. */
    public void check(Expression argument) throws SqlException {
        if (ExpressionTyper.readsClock(argument)) {
            throw ArgumentEvaluator.failure(refusal());
        }
    }

    ValueException refusal() {
        return new ValueException(
                ValueException.FEATURE_NOT_SUPPORTED,
                "the current time in " + what + " is not supported, because a retry could " + risk,
                "pass the date as a parameter");
    }
}
