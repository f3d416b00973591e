package io.nextval.jdbc.functions.time;

import io.nextval.jdbc.functions.value.Texts;
import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.jdbc.functions.value.ValueException;

/** The errors of dates and intervals, with PostgreSQL's SQLSTATEs. */
final class TimeErrors {
    private TimeErrors() {}

    static ValueException badText(String typeName, String text) {
        return new ValueException(
                ValueException.INVALID_DATETIME_FORMAT,
                "invalid input syntax for type "
                        + TypeNames.displayName(typeName)
                        + ": "
                        + quoted(text),
                typeName.equals(TypeNames.INTERVAL)
                        ? "write an interval as in '90 minutes', '1 day 2 hours' or '01:30:00'"
                        : "write the year first, as in '2026-01-31' or '2026-01-31 12:00:00+01'");
    }

    static ValueException badField(String text) {
        return new ValueException(
                ValueException.DATETIME_FIELD_OVERFLOW,
                "date/time field value out of range: " + quoted(text));
    }

    static ValueException badIntervalField(String text) {
        return new ValueException(
                ValueException.INTERVAL_FIELD_OVERFLOW,
                "interval field value out of range: " + quoted(text));
    }

    static ValueException outOfRange(String typeName) {
        return new ValueException(
                ValueException.DATETIME_FIELD_OVERFLOW,
                typeName + " out of range",
                typeName.equals(TypeNames.INTERVAL) ? "" : "years can be from 1 to 9999");
    }

    static ValueException unknownUnit(String unit, String typeName) {
        return new ValueException(
                ValueException.INVALID_PARAMETER_VALUE,
                "unit "
                        + quoted(unit)
                        + " not recognized for type "
                        + TypeNames.displayName(typeName));
    }

    static ValueException unsupportedUnit(String unit, String typeName) {
        return new ValueException(
                ValueException.FEATURE_NOT_SUPPORTED,
                "unit "
                        + quoted(unit)
                        + " not supported for type "
                        + TypeNames.displayName(typeName));
    }

    static String quoted(String text) {
        return '"' + Texts.shorten(text) + '"';
    }
}
