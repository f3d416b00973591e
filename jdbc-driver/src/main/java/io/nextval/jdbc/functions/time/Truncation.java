package io.nextval.jdbc.functions.time;

import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.wire.IntervalValue;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** {@code date_trunc}. */
final class Truncation {
    private Truncation() {}

    /**
     * A unit below a day keeps the offset, so the two hours at the end of daylight saving differ.
     */
    static Instant of(String unit, Instant time, ZoneId zone) {
        TimeField field = TimeField.of(unit, TypeNames.TIMESTAMPTZ);
        ZonedDateTime zoned = time.atZone(zone);
        LocalDateTime local = of(field, zoned.toLocalDateTime(), unit, TypeNames.TIMESTAMPTZ);
        return field.micros() > 0 ? local.toInstant(zoned.getOffset()) : Zones.instant(local, zone);
    }

    static LocalDateTime of(String unit, LocalDateTime time) {
        return of(TimeField.of(unit, TypeNames.TIMESTAMP), time, unit, TypeNames.TIMESTAMP);
    }

    private static LocalDateTime of(
            TimeField field, LocalDateTime time, String unit, String typeName) {
        if (field.micros() > 0) {
            return time.minus(
                    time.getLong(ChronoField.MICRO_OF_DAY) % field.micros(), ChronoUnit.MICROS);
        }
        LocalDate date = time.toLocalDate();
        int year = date.getYear();
        LocalDate first =
                switch (field) {
                    case DAY -> date;
                    case WEEK -> date.with(DayOfWeek.MONDAY);
                    case MONTH, QUARTER, YEAR ->
                            LocalDate.of(
                                    year,
                                    (date.getMonthValue() - 1) / field.months() * field.months()
                                            + 1,
                                    1);
                    case DECADE -> LocalDate.of(year / 10 * 10, 1, 1);
                    case CENTURY -> LocalDate.of((year - 1) / 100 * 100 + 1, 1, 1);
                    case MILLENNIUM -> LocalDate.of((year - 1) / 1_000 * 1_000 + 1, 1, 1);
                    case TIMEZONE, TIMEZONE_HOUR, TIMEZONE_MINUTE ->
                            throw TimeErrors.unsupportedUnit(unit, typeName);
                    default -> throw TimeErrors.unknownUnit(unit, typeName);
                };
        return first.atStartOfDay();
    }

    static IntervalValue of(TimeField field, IntervalValue interval) {
        if (field.micros() > 0) {
            return new IntervalValue(
                    interval.months(),
                    interval.days(),
                    interval.micros() / field.micros() * field.micros());
        } else if (field.months() > 0) {
            return new IntervalValue(interval.months() / field.months() * field.months(), 0, 0);
        } else if (field == TimeField.DAY) {
            return new IntervalValue(interval.months(), interval.days(), 0);
        }
        throw TimeErrors.unsupportedUnit(field.name().toLowerCase(Locale.ROOT), TypeNames.INTERVAL);
    }
}
