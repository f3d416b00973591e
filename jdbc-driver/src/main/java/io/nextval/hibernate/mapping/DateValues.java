package io.nextval.hibernate.mapping;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAccessor;
import java.util.Set;

/** Converts the values of a date attribute, without regard to the JVM's time zone. Stateless. */
public final class DateValues {
    private static final Set<Class<?>> TIMESTAMPS =
            Set.of(Instant.class, OffsetDateTime.class, ZonedDateTime.class, LocalDateTime.class);

    private DateValues() {}

    static boolean isTimestamp(Class<?> type) {
        return TIMESTAMPS.contains(type);
    }

    /**
     * Returns null for anything but a date or a timestamp, such as the mark of a lazy attribute.
     *
     * @param zone the sequence's, which only a timestamp needs
     */
    public static @Nullable LocalDate day(@Nullable Object value, String zone) {
        if (value != null && isTimestamp(value.getClass())) {
            return LocalDate.ofInstant(instant(value, zone), ZoneId.of(zone));
        }
        return value instanceof java.sql.Date sql
                ? sql.toLocalDate()
                : value instanceof LocalDate local ? local : null;
    }

    /** A LocalDateTime is a time in the sequence's zone. */
    public static Instant instant(Object timestamp, String zone) {
        if (timestamp instanceof LocalDateTime local) {
            return local.atZone(ZoneId.of(zone)).toInstant();
        }
        return Instant.from((TemporalAccessor) timestamp);
    }

    /** Returns a day as an attribute's value. As a timestamp, that is the day's start in UTC. */
    public static Object value(LocalDate day, Class<?> type, String zone) {
        ZonedDateTime start = day.atStartOfDay(ZoneOffset.UTC);
        if (type == LocalDate.class) {
            return day;
        } else if (type == Instant.class) {
            return start.toInstant();
        } else if (type == OffsetDateTime.class) {
            return start.toOffsetDateTime();
        } else if (type == LocalDateTime.class) {
            return start.withZoneSameInstant(ZoneId.of(zone)).toLocalDateTime();
        }
        return type == ZonedDateTime.class ? start : java.sql.Date.valueOf(day);
    }
}
