package io.nextval.jdbc.functions.time;

import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.wire.IntervalValue;

import org.jspecify.annotations.Nullable;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;

/**
 * An operator or function of dates, for one list of argument types.
 *
 * @param parameters our names of the types that the arguments are cast to
 * @param result our name of the result's type
 */
public record TimeRoutine(String name, List<String> parameters, String result, Body body) {
    /** Computes a result of arguments that have their types and are not null. */
    public interface Body {
        @Nullable Object apply(Arguments arguments);
    }

    /** The arguments of one call, and the session that makes it. */
    public record Arguments(List<Object> values, SessionClock clock) {
        String text(int index) {
            return (String) values.get(index);
        }

        long integer(int index) {
            return (Long) values.get(index);
        }

        double real(int index) {
            return (Double) values.get(index);
        }

        LocalDate date(int index) {
            return (LocalDate) values.get(index);
        }

        LocalDateTime timestamp(int index) {
            return (LocalDateTime) values.get(index);
        }

        Instant instant(int index) {
            return (Instant) values.get(index);
        }

        IntervalValue interval(int index) {
            return (IntervalValue) values.get(index);
        }
    }

    /** Returns the name with the parameter types, such as {@code to_char(date,text)}. */
    public String signature() {
        return name + '(' + String.join(",", parameters) + ')';
    }

    /** Returns whether a NULL argument is left out; otherwise it makes the result NULL. */
    public boolean ignoresNull() {
        return TimeRoutines.EXTREMES.contains(name);
    }

    /** Calls the routine with arguments of its types; throws 22008 for a result out of range. */
    public @Nullable Object apply(List<Object> arguments, SessionClock clock) {
        try {
            Object value = body.apply(new Arguments(arguments, clock));
            return value == null ? null : TimeCasts.checked(value);
        } catch (ArithmeticException | DateTimeException e) {
            ValueException overflow =
                    TimeErrors.outOfRange(
                            result.equals(TypeNames.TIMESTAMPTZ) ? TypeNames.TIMESTAMP : result);
            overflow.addSuppressed(e);
            throw overflow;
        }
    }
}
