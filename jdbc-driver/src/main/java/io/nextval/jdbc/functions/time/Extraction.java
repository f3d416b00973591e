package io.nextval.jdbc.functions.time;

import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.wire.IntervalValue;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;

/** {@code extract} and {@code date_part}; the results have the digits that PostgreSQL gives. */
final class Extraction {
    private static final long SECONDS_PER_DAY = 86_400;
    private static final long SECONDS_PER_YEAR = 31_557_600;

    private Extraction() {}

    /** Returns a field of a date, timestamp, timestamptz or interval. */
    static BigDecimal of(String unit, Object value, SessionClock clock) {
        String typeName = TypeNames.of(value);
        TimeField field = TimeField.of(unit, typeName);
        BigDecimal result;
        if (value instanceof IntervalValue interval) {
            result = of(field, interval);
        } else if (value instanceof Instant instant) {
            result = of(field, instant.atZone(clock.zone()).toOffsetDateTime());
        } else if (field == TimeField.TIMEZONE
                || field == TimeField.TIMEZONE_HOUR
                || field == TimeField.TIMEZONE_MINUTE) {
            result = null;
        } else if (value instanceof LocalDate date) {
            result =
                    field == TimeField.EPOCH
                            ? BigDecimal.valueOf(date.toEpochDay() * SECONDS_PER_DAY)
                            : of(field, date);
        } else {
            result = of(field, ((LocalDateTime) value).atOffset(ZoneOffset.UTC));
        }
        if (result == null) {
            throw TimeErrors.unsupportedUnit(unit, typeName);
        }
        return result;
    }

    private static @Nullable BigDecimal of(TimeField field, OffsetDateTime time) {
        int offset = time.getOffset().getTotalSeconds();
        return switch (field) {
            case MICROSECOND, MILLISECOND, SECOND, MINUTE, HOUR ->
                    ofTime(field, time.getLong(ChronoField.MICRO_OF_DAY));
            case EPOCH ->
                    BigDecimal.valueOf(time.toEpochSecond())
                            .add(BigDecimal.valueOf(time.getNano() / 1_000, 6));
            case TIMEZONE -> BigDecimal.valueOf(offset);
            case TIMEZONE_HOUR -> BigDecimal.valueOf(offset / 3_600);
            case TIMEZONE_MINUTE -> BigDecimal.valueOf(offset / 60 % 60);
            default -> of(field, time.toLocalDate());
        };
    }

    private static BigDecimal ofTime(TimeField field, long micros) {
        long seconds = micros % IntervalValue.MICROS_PER_MINUTE;
        return switch (field) {
            case MICROSECOND -> BigDecimal.valueOf(seconds);
            case MILLISECOND -> BigDecimal.valueOf(seconds, 3);
            case SECOND -> BigDecimal.valueOf(seconds, 6);
            case MINUTE -> BigDecimal.valueOf(micros / IntervalValue.MICROS_PER_MINUTE % 60);
            default -> BigDecimal.valueOf(micros / IntervalValue.MICROS_PER_HOUR);
        };
    }

    private static @Nullable BigDecimal of(TimeField field, LocalDate date) {
        int year = date.getYear();
        return switch (field) {
            case DAY -> BigDecimal.valueOf(date.getDayOfMonth());
            case WEEK -> BigDecimal.valueOf(date.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR));
            case MONTH -> BigDecimal.valueOf(date.getMonthValue());
            case QUARTER -> BigDecimal.valueOf(date.get(IsoFields.QUARTER_OF_YEAR));
            case YEAR -> BigDecimal.valueOf(year);
            case DECADE -> BigDecimal.valueOf(year / 10);
            case CENTURY -> BigDecimal.valueOf((year + 99) / 100);
            case MILLENNIUM -> BigDecimal.valueOf((year + 999) / 1_000);
            case DOW -> BigDecimal.valueOf(date.getDayOfWeek().getValue() % 7);
            case ISODOW -> BigDecimal.valueOf(date.getDayOfWeek().getValue());
            case DOY -> BigDecimal.valueOf(date.getDayOfYear());
            case ISOYEAR -> BigDecimal.valueOf(date.get(IsoFields.WEEK_BASED_YEAR));
            default -> null;
        };
    }

    private static @Nullable BigDecimal of(TimeField field, IntervalValue interval) {
        int months = interval.months();
        return switch (field) {
            case MICROSECOND, MILLISECOND, SECOND, MINUTE, HOUR -> ofTime(field, interval.micros());
            case DAY -> BigDecimal.valueOf(interval.days());
            case MONTH -> BigDecimal.valueOf(months % 12);
            case QUARTER -> BigDecimal.valueOf(months % 12 / 3 + 1);
            case YEAR, DECADE, CENTURY, MILLENNIUM -> BigDecimal.valueOf(months / field.months());
            case EPOCH ->
                    BigDecimal.valueOf(
                                    months / 12 * SECONDS_PER_YEAR
                                            + ((long) (months % 12) * IntervalValue.DAYS_PER_MONTH
                                                            + interval.days())
                                                    * SECONDS_PER_DAY)
                            .add(BigDecimal.valueOf(interval.micros(), 6));
            default -> null;
        };
    }
}
