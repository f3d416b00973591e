package io.nextval.jdbc.functions.time;

import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.jdbc.functions.value.ValueCasts;
import io.nextval.wire.IntervalValue;
import io.nextval.wire.ValueText;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;

/** Casts in a session's time zone. Those without a date or an interval go to {@link ValueCasts}. */
public final class TimeCasts {
    static final int YEAR_MAX = 9_999;

    private static final int PRECISION_MAX = 6;
    private static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");
    private static final Instant END = Instant.parse("+10000-01-01T00:00:00Z");

    private TimeCasts() {}

    /**
     * Rounds a timestamp to the given number of fractional digits; returns any other value as it
     * is.
     */
    public static @Nullable Object rounded(@Nullable Object value, int precision) {
        if (value instanceof Temporal time
                && !(value instanceof LocalDate)
                && precision < PRECISION_MAX) {
            long step = BigInteger.TEN.pow(PRECISION_MAX - precision).longValue();
            long rest = time.get(ChronoField.MICRO_OF_SECOND) % step;
            return checked(time.plus(2 * rest >= step ? step - rest : -rest, ChronoUnit.MICROS));
        }
        return value;
    }

    /** Casts to one of our types. */
    public static @Nullable Object cast(
            @Nullable Object value, String typeName, SessionClock clock) {
        if (value == null) {
            return null;
        } else if (!TypeNames.isTime(typeName)) {
            return ValueCasts.cast(typeName.equals("text") ? shown(value, clock) : value, typeName);
        } else if (value instanceof String text) {
            return typeName.equals(TypeNames.INTERVAL)
                    ? IntervalReader.read(text, "")
                    : checked(TimestampReader.read(text, typeName, clock));
        }
        return TypeNames.of(value).equals(typeName)
                ? value
                : checked(converted(value, typeName, clock));
    }

    /**
     * Returns a date, timestamp or interval as the session sees it, and any other value as it is.
     */
    public static @Nullable Object shown(@Nullable Object value, SessionClock clock) {
        return value instanceof Temporal || value instanceof IntervalValue
                ? ValueText.of(value, clock.zone())
                : value;
    }

    /** From one of date, timestamp and timestamptz to another. */
    static Object converted(Object value, String typeName, SessionClock clock) {
        if (!(value instanceof Temporal) || typeName.equals(TypeNames.INTERVAL)) {
            throw ValueCasts.cannot(value, typeName);
        }
        LocalDateTime local =
                value instanceof Instant instant
                        ? clock.local(instant)
                        : value instanceof LocalDate date
                                ? date.atStartOfDay()
                                : (LocalDateTime) value;
        return switch (typeName) {
            case TypeNames.DATE -> local.toLocalDate();
            case TypeNames.TIMESTAMP -> local;
            default -> value instanceof Instant ? value : clock.instant(local);
        };
    }

    /** Returns the value unless it is a date or timestamp outside the supported years. */
    static Object checked(Object value) {
        boolean outside =
                value instanceof Instant instant
                        ? instant.isBefore(FIRST) || !instant.isBefore(END)
                        : value instanceof Temporal time
                                && (time.get(ChronoField.YEAR) < 1
                                        || time.get(ChronoField.YEAR) > YEAR_MAX);
        if (outside) {
            throw TimeErrors.outOfRange(
                    value instanceof LocalDate ? TypeNames.DATE : TypeNames.TIMESTAMP);
        }
        return value;
    }
}
