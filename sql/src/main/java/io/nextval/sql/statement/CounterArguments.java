package io.nextval.sql.statement;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** The values of the named arguments that select a counter. Stateless. */
public final class CounterArguments {
    private static final long DAY_SECONDS = 86_400;

    private CounterArguments() {}

    /**
     * The series; empty if the call has none. Typed values have the text that they have as keys.
     *
     * @throws SqlException 22004 for NULL, 22023 for a text that is not a series
     */
    public static String series(List<NamedArgument> named, List<@Nullable Object> parameters)
            throws SqlException {
        String series = text(NamedArgument.Name.SERIES, named, parameters);
        String problem = series == null ? null : Numbering.problemOfSeries(series);
        if (problem != null) {
            throw Errors.error(SqlState.INVALID_PARAMETER_VALUE, problem, "", 0);
        }
        return series == null ? "" : series;
    }

    /** The idempotency key; null if the call has none. */
    public static @Nullable String key(List<NamedArgument> named, List<@Nullable Object> parameters)
            throws SqlException {
        return text(NamedArgument.Name.KEY, named, parameters);
    }

    /** The formatted number; null if the call has none. */
    public static @Nullable String code(
            List<NamedArgument> named, List<@Nullable Object> parameters) throws SqlException {
        return text(NamedArgument.Name.CODE, named, parameters);
    }

    private static @Nullable String text(
            NamedArgument.Name name, List<NamedArgument> named, List<@Nullable Object> parameters)
            throws SqlException {
        Expression argument = NamedArgument.find(named, name);
        if (argument == null) {
            return null;
        }
        Object value = value(name, argument, parameters);
        if (!(value instanceof String
                || value instanceof Long
                || (value instanceof BigDecimal number
                        && number.stripTrailingZeros().scale() <= 0))) {
            throw Errors.error(
                    SqlState.UNDEFINED_FUNCTION,
                    name.word() + " must be a string, an integer, a UUID or bytes",
                    "pass other values as text",
                    0);
        }
        return KeyArgument.text(argument, parameters, 0);
    }

    /**
     * The date, see {@link Days}.
     *
     * @throws SqlException 22004 for NULL, 22007 or 22008 for a value that is not a date
     */
    public static int day(List<NamedArgument> named, List<@Nullable Object> parameters)
            throws SqlException {
        Expression argument = NamedArgument.find(named, NamedArgument.Name.ON_DATE);
        if (argument == null) {
            return Days.NONE;
        }
        Object value = value(NamedArgument.Name.ON_DATE, argument, parameters);
        if (value instanceof Instant time) {
            // Released drivers send a date as its midnight, and do not say in which zone.
            if (time.getNano() != 0 || time.getEpochSecond() % DAY_SECONDS != 0) {
                throw Errors.error(
                        SqlState.INVALID_DATETIME_FORMAT,
                        "on_date is the timestamp "
                                + time
                                + ", whose date depends on the time zone",
                        "pass a date, or its text such as '2026-03-31'",
                        0);
            }
            value = LocalDate.ofInstant(time, ZoneOffset.UTC);
        }
        return Days.parse(value.toString(), "on_date", 0);
    }

    /** The literal or the parameter's value, without casts. */
    private static Object value(
            NamedArgument.Name name, Expression argument, List<@Nullable Object> parameters)
            throws SqlException {
        if (argument instanceof Expression.Cast cast) {
            return value(name, cast.operand(), parameters);
        }
        Object value;
        if (argument instanceof Expression.Parameter parameter) {
            if (parameter.index() > parameters.size()) {
                throw Errors.error(
                        SqlState.WRONG_PARAMETER_COUNT,
                        "no value for parameter " + parameter.index(),
                        "",
                        0);
            }
            value = parameters.get(parameter.index() - 1);
        } else {
            value = ((Expression.Literal) argument).value();
        }
        if (value == null) {
            throw isNull(name, 0);
        }
        return value;
    }

    /**
     * A NULL is refused, since taking it for "none" would date a document today, or lose its key.
     */
    public static SqlException isNull(NamedArgument.Name name, int position) {
        return Errors.error(
                SqlState.NULL_VALUE_NOT_ALLOWED,
                name.word() + " must not be null",
                "pass a value; omit the argument only if the sequence does not need it",
                position);
    }

    /** Sets the types of the parameters that are named arguments. */
    public static void type(List<NamedArgument> named, String[] parameterTypes) {
        for (NamedArgument argument : named) {
            String type = argument.name() == NamedArgument.Name.ON_DATE ? "date" : "text";
            Expression value = argument.value();
            while (value instanceof Expression.Cast cast) {
                type = cast.typeName();
                value = cast.operand();
            }
            if (value instanceof Expression.Parameter parameter) {
                parameterTypes[parameter.index() - 1] = type;
            }
        }
    }
}
