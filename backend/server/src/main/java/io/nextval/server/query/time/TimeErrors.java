package io.nextval.server.query.time;

import io.nextval.server.query.value.QueryException;
import io.nextval.server.query.value.Texts;
import io.nextval.server.query.value.Types;
import io.nextval.sql.SqlState;

/** The errors of dates and intervals, with PostgreSQL's SQLSTATEs. */
final class TimeErrors {
    private TimeErrors() {}

    static QueryException badText(String typeName, String text) {
        return new QueryException(
                SqlState.INVALID_DATETIME_FORMAT,
                "invalid input syntax for type "
                        + Types.displayName(typeName)
                        + ": "
                        + quoted(text),
                typeName.equals(Types.INTERVAL)
                        ? "write an interval as in '90 minutes', '1 day 2 hours' or '01:30:00'"
                        : "write the year first, as in '2026-01-31' or '2026-01-31 12:00:00+01'");
    }

    static QueryException badField(String text) {
        return new QueryException(
                SqlState.DATETIME_FIELD_OVERFLOW,
                "date/time field value out of range: " + quoted(text));
    }

    static QueryException badIntervalField(String text) {
        return new QueryException(
                SqlState.INTERVAL_FIELD_OVERFLOW,
                "interval field value out of range: " + quoted(text));
    }

    static QueryException outOfRange(String typeName) {
        return new QueryException(
                SqlState.DATETIME_FIELD_OVERFLOW,
                typeName + " out of range",
                typeName.equals(Types.INTERVAL) ? "" : "years can be from 1 to 9999");
    }

    static QueryException unknownUnit(String unit, String typeName) {
        return new QueryException(
                SqlState.INVALID_PARAMETER_VALUE,
                "unit " + quoted(unit) + " not recognized for type " + Types.displayName(typeName));
    }

    static QueryException unsupportedUnit(String unit, String typeName) {
        return new QueryException(
                SqlState.FEATURE_NOT_SUPPORTED,
                "unit " + quoted(unit) + " not supported for type " + Types.displayName(typeName));
    }

    static String quoted(String text) {
        return '"' + Texts.shorten(text) + '"';
    }
}
