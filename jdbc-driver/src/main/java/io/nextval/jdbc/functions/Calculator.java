package io.nextval.jdbc.functions;

import static java.util.Objects.requireNonNull;

import io.nextval.jdbc.functions.time.SessionClock;
import io.nextval.jdbc.functions.time.TimeCasts;
import io.nextval.jdbc.functions.time.TimeRoutine;
import io.nextval.jdbc.functions.time.TimeRoutines;
import io.nextval.jdbc.functions.value.Arithmetic;
import io.nextval.jdbc.functions.value.Texts;
import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.jdbc.functions.value.ValueCasts;
import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.jdbc.functions.value.ValueFunction;
import io.nextval.jdbc.functions.value.ValueFunctions;
import io.nextval.jdbc.functions.value.ValueOrder;
import io.nextval.wire.WireLimits;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ColumnSource.Call;
import io.nextval.wire.program.ColumnSource.Constant;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/**
 * Evaluates the expressions of a compiled plan, which the server has typed. For one thread; throws
 * {@link ValueException}.
 *
 * <p>An expression is evaluated in two passes, both by {@link #fold}. Before the draw, everything
 * that does not depend on a drawn number becomes a constant, so an error in it costs no number.
 * After the draw, the rest is folded for each row.
 */
public final class Calculator {
    /** An explicit cast to the call's type. */
    public static final String CAST = "cast";

    /** The cast of a parameter to the type that was inferred for it; it never rounds. */
    public static final String PARAMETER = "parameter";

    /** Rounds its first argument to the precision and the scale that follow. */
    public static final String NUMERIC = "numeric";

    /** Most characters that all calls of one row may return together; more is 54000. */
    public static final int ROW_CHARS_MAX = 65_536;

    private static final Constant NULL = new Constant(null);

    private final SessionClock clock;
    private int chars;

    /** Supplies the sources that are not calls. */
    public interface Leaves<E extends Exception> {
        /** Returns a constant, or a source whose value is not known yet. */
        ColumnSource of(ColumnSource leaf) throws E;
    }

    public Calculator(SessionClock clock) {
        this.clock = clock;
    }

    /** Starts the count toward {@link #ROW_CHARS_MAX} again. */
    public void beginRow() {
        chars = 0;
    }

    /** Evaluates an expression whose leaves are all known. */
    public <E extends Exception> @Nullable Object value(ColumnSource source, Leaves<E> leaves)
            throws E {
        if (fold(source, leaves) instanceof Constant constant) {
            return constant.value();
        }
        throw ValueException.notSupported("the expression " + source);
    }

    /** Returns a value as a result row holds it: a date, timestamp or interval as its text. */
    public @Nullable Object cell(@Nullable Object value) {
        return value instanceof Instant ? value : TimeCasts.shown(value, clock);
    }

    /** Replaces each call whose arguments are known with its value. */
    public <E extends Exception> ColumnSource fold(ColumnSource source, Leaves<E> leaves) throws E {
        if (!(source instanceof Call call)) {
            return source instanceof Constant ? source : leaves.of(source);
        }
        boolean coalesce = call.function().equals("coalesce");
        ColumnSource[] arguments = new ColumnSource[call.arguments().size()];
        @Nullable Object[] values = new Object[arguments.length];
        boolean known = true;
        boolean hasNull = false;
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = fold(call.arguments().get(i), leaves);
            if (arguments[i] instanceof Constant constant) {
                values[i] = constant.value();
                hasNull |= values[i] == null;
                if (coalesce && known && values[i] != null) {
                    return constant;
                }
            } else {
                known = false;
            }
        }
        if (coalesce ? known : hasNull && !takesNull(call)) {
            return NULL;
        } else if (known) {
            return new Constant(checked(apply(call, values), call.typeName()));
        }
        tryWithSamples(call, arguments, values);
        return new Call(call.function(), call.typeName(), Arrays.asList(arguments));
    }

    /**
     * Raises the errors that one known argument causes whatever the others are: a divisor of zero,
     * a bad pattern, a length that is out of range.
     */
    private void tryWithSamples(Call call, ColumnSource[] arguments, @Nullable Object[] values) {
        String function = call.function();
        int decisive =
                switch (function) {
                    case "format" -> 0;
                    case "/", "%", "to_char", "lpad", "rpad", "repeat" -> 1;
                    case "substr", "substring", "split_part" -> 2;
                    default -> arguments.length;
                };
        if (decisive >= arguments.length || !(arguments[decisive] instanceof Constant)) {
            return;
        }
        for (int i = 0; i < arguments.length; i++) {
            if (!(arguments[i] instanceof Constant)) {
                boolean number =
                        switch (function) {
                            case "/", "%", "to_char", "format" -> true;
                            case "substr", "substring" -> i == 1;
                            default -> false;
                        };
                values[i] = number ? (Object) 0L : "1";
            }
        }
        Object unused = checked(apply(call, values), call.typeName());
    }

    private @Nullable Object apply(Call call, @Nullable Object[] a) {
        String type = call.typeName();
        return switch (call.function()) {
            case CAST -> TimeCasts.cast(a[0], type, clock);
            case PARAMETER -> parameter(at(a, 0), type);
            case NUMERIC ->
                    ValueCasts.fitted(
                            (BigDecimal) at(a, 0),
                            ((Long) at(a, 1)).intValue(),
                            ((Long) at(a, 2)).intValue());
            case "+" -> Arithmetic.binary(Arithmetic.Operator.PLUS, at(a, 0), at(a, 1), type);
            case "-" ->
                    a.length == 1
                            ? Arithmetic.negate(at(a, 0), type)
                            : Arithmetic.binary(
                                    Arithmetic.Operator.MINUS, at(a, 0), at(a, 1), type);
            case "*" -> Arithmetic.binary(Arithmetic.Operator.TIMES, at(a, 0), at(a, 1), type);
            case "/" -> Arithmetic.binary(Arithmetic.Operator.DIVIDE, at(a, 0), at(a, 1), type);
            case "%" -> Arithmetic.binary(Arithmetic.Operator.MOD, at(a, 0), at(a, 1), type);
            case "=", "<>", "<", "<=", ">", ">=" ->
                    ValueOrder.holds(call.function(), ValueOrder.compare(at(a, 0), at(a, 1)));
            default -> function(call, a);
        };
    }

    private @Nullable Object function(Call call, @Nullable Object[] arguments) {
        ValueFunction function = ValueFunctions.find(call.function());
        if (function != null) {
            for (int i = 0; i < arguments.length && call.typeName().equals("text"); i++) {
                arguments[i] = TimeCasts.shown(arguments[i], clock);
            }
            return function.body().apply(arguments);
        }
        TimeRoutine routine = TimeRoutines.withSignature(call.function());
        if (routine == null) {
            throw ValueException.notSupported("the function " + call.function());
        }
        return routine.apply(List.of(arguments), clock);
    }

    /**
     * The plan was typed without the parameter's value, so a fraction must not be lost silently.
     */
    private @Nullable Object parameter(Object value, String type) {
        Object cast = TimeCasts.cast(value, type, clock);
        if (cast instanceof Long
                && value instanceof Number
                && ValueOrder.compare(cast, value) != 0) {
            throw new ValueException(
                    ValueException.INVALID_PARAMETER_VALUE,
                    "a parameter of type "
                            + TypeNames.displayName(type)
                            + " has the value "
                            + Texts.shorten(ValueCasts.text(value)),
                    "cast the parameter, as in ?::numeric");
        }
        return cast;
    }

    private @Nullable Object checked(@Nullable Object result, String type) {
        if (result instanceof String text) {
            chars += text.length();
            if (chars > ROW_CHARS_MAX) {
                throw new ValueException(
                        ValueException.PROGRAM_LIMIT,
                        "the expressions of a row produce more than "
                                + ROW_CHARS_MAX
                                + " characters");
            }
        } else if (result instanceof BigDecimal number
                && number.precision() > WireLimits.DECIMAL_DIGITS_MAX) {
            throw new ValueException(
                    ValueException.NUMBER_OUT_OF_RANGE,
                    "value overflows numeric format",
                    "numbers may have " + WireLimits.DECIMAL_DIGITS_MAX + " digits");
        } else if (result instanceof Long number) {
            return ValueCasts.integer(number, type);
        }
        return result;
    }

    private static boolean takesNull(Call call) {
        ValueFunction function = ValueFunctions.find(call.function());
        return function != null && function.takesNull();
    }

    private static Object at(@Nullable Object[] arguments, int index) {
        return requireNonNull(arguments[index]);
    }
}
