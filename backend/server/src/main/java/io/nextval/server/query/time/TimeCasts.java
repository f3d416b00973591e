package io.nextval.server.query.time;

import io.nextval.server.query.value.QueryCasts;
import io.nextval.server.query.value.Types;
import io.nextval.server.query.value.Values;
import io.nextval.wire.IntervalValue;
import io.nextval.wire.ValueText;

import org.apache.calcite.rel.type.RelDataType;
import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;

/** Casts in a session's time zone. Those without a date or an interval go to {@link QueryCasts}. */
public final class TimeCasts {
    static final int YEAR_MAX = 9_999;

    private static final int PRECISION_MAX = 6;
    private static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");
    private static final Instant END = Instant.parse("+10000-01-01T00:00:00Z");

    private TimeCasts() {}

    /** Casts to a type with its precision, as an explicit CAST does. */
    public static @Nullable Object cast(
            @Nullable Object value, RelDataType type, SessionClock clock) {
        String typeName = Types.nameOf(type);
        if (!Types.isTime(typeName)) {
            return QueryCasts.cast(typeName.equals("text") ? shown(value, clock) : value, type);
        }
        Object cast = cast(value, typeName, clock);
        if (cast instanceof Temporal time
                && !(cast instanceof LocalDate)
                && type.getPrecision() < PRECISION_MAX) {
            long step = BigInteger.TEN.pow(PRECISION_MAX - type.getPrecision()).longValue();
            long rest = time.get(ChronoField.MICRO_OF_SECOND) % step;
            return checked(time.plus(2 * rest >= step ? step - rest : -rest, ChronoUnit.MICROS));
        }
        return cast;
    }

    /** Casts to one of our types. */
    public static @Nullable Object cast(
            @Nullable Object value, String typeName, SessionClock clock) {
        if (value == null) {
            return null;
        } else if (!Types.isTime(typeName)) {
            return QueryCasts.cast(typeName.equals("text") ? shown(value, clock) : value, typeName);
        } else if (value instanceof String text) {
            return typeName.equals(Types.INTERVAL)
                    ? IntervalReader.read(text, "")
                    : checked(TimestampReader.read(text, typeName, clock));
        }
        return Values.typeName(value).equals(typeName)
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
        if (!(value instanceof Temporal) || typeName.equals(Types.INTERVAL)) {
            throw QueryCasts.cannot(value, typeName);
        }
        LocalDateTime local =
                value instanceof Instant instant
                        ? clock.local(instant)
                        : value instanceof LocalDate date
                                ? date.atStartOfDay()
                                : (LocalDateTime) value;
        return switch (typeName) {
            case Types.DATE -> local.toLocalDate();
            case Types.TIMESTAMP -> local;
            default -> value instanceof Instant ? value : clock.instant(local);
        };
    }

    /** Returns the value unless it is a date or timestamp outside the years that are served. */
    static Object checked(Object value) {
        boolean outside =
                value instanceof Instant instant
                        ? instant.isBefore(FIRST) || !instant.isBefore(END)
                        : value instanceof Temporal time
                                && (time.get(ChronoField.YEAR) < 1
                                        || time.get(ChronoField.YEAR) > YEAR_MAX);
        if (outside) {
            throw TimeErrors.outOfRange(value instanceof LocalDate ? Types.DATE : Types.TIMESTAMP);
        }
        return value;
    }
}
