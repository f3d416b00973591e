package io.nextval.jdbc.functions.time;

import io.nextval.rules.DurationUnit;
import io.nextval.wire.IntervalValue;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** The units of intervals and {@code date_trunc}, and the fields of {@code extract}. */
enum TimeField {
    MICROSECOND("us usec usecs usecond useconds microsecond microseconds"),
    MILLISECOND("ms msec msecs msecond mseconds millisecond milliseconds"),
    SECOND(DurationUnit.SECOND.spellings()),
    MINUTE(DurationUnit.MINUTE.spellings()),
    HOUR(DurationUnit.HOUR.spellings()),
    DAY(DurationUnit.DAY.spellings()),
    WEEK(DurationUnit.WEEK.spellings()),
    MONTH(DurationUnit.MONTH.spellings()),
    QUARTER("qtr quarter"),
    YEAR(DurationUnit.YEAR.spellings()),
    DECADE("dec decs decade decades"),
    CENTURY("c cent century centuries"),
    MILLENNIUM("mil mils millennium millennia"),
    DOW("dow"),
    ISODOW("isodow"),
    DOY("doy"),
    ISOYEAR("isoyear"),
    EPOCH("epoch"),
    JULIAN("julian"),
    TIMEZONE("timezone"),
    TIMEZONE_HOUR("timezone_hour"),
    TIMEZONE_MINUTE("timezone_minute");

    private static final Map<String, TimeField> BY_NAME = new HashMap<>();

    static {
        for (TimeField field : values()) {
            for (String name : field.names.split(" ", -1)) {
                BY_NAME.put(name, field);
            }
        }
    }

    private final String names;

    TimeField(String names) {
        this.names = names;
    }

    /** Returns the field of a name in any case, or null. */
    static @Nullable TimeField find(String name) {
        return BY_NAME.get(name.toLowerCase(Locale.ROOT));
    }

    /** Returns the field of a name; throws 22023, which names the type, if there is none. */
    static TimeField of(String name, String typeName) {
        TimeField field = find(name);
        if (field == null) {
            throw TimeErrors.unknownUnit(name, typeName);
        }
        return field;
    }

    /** Returns the length of a unit shorter than a day, and 0 for any other field. */
    long micros() {
        return switch (this) {
            case MICROSECOND -> 1;
            case MILLISECOND -> 1_000;
            case SECOND -> 1_000_000;
            case MINUTE -> IntervalValue.MICROS_PER_MINUTE;
            case HOUR -> IntervalValue.MICROS_PER_HOUR;
            default -> 0;
        };
    }

    /** Returns the length of a unit of whole months, and 0 for any other field. */
    int months() {
        return switch (this) {
            case MONTH -> 1;
            case QUARTER -> 3;
            case YEAR -> 12;
            case DECADE -> 120;
            case CENTURY -> 1_200;
            case MILLENNIUM -> 12_000;
            default -> 0;
        };
    }
}
