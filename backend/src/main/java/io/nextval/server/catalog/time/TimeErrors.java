package io.nextval.server.catalog.time;

import io.nextval.server.catalog.value.QueryException;
import io.nextval.server.catalog.value.SqlStates;
import io.nextval.server.catalog.value.Texts;
import io.nextval.server.catalog.value.Types;

/** The errors of dates and intervals, with PostgreSQL's SQLSTATEs. */
final class TimeErrors {
    private TimeErrors() {}

    static QueryException badText(String typeName, String text) {
        return new QueryException(
                "22007",
                "invalid input syntax for type "
                        + Types.displayName(typeName)
                        + ": "
                        + quoted(text),
                typeName.equals(Types.INTERVAL)
                        ? "write an interval as in '90 minutes', '1 day 2 hours' or '01:30:00'"
                        : "write the year first, as in '2026-01-31' or '2026-01-31 12:00:00+01'");
    }

    static QueryException badField(String text) {
        return new QueryException("22008", "date/time field value out of range: " + quoted(text));
    }

    static QueryException badIntervalField(String text) {
        return new QueryException("22015", "interval field value out of range: " + quoted(text));
    }

    static QueryException outOfRange(String typeName) {
        return new QueryException(
                "22008",
                typeName + " out of range",
                typeName.equals(Types.INTERVAL) ? "" : "years can be from 1 to 9999");
    }

    static QueryException unknownUnit(String unit, String typeName) {
        return new QueryException(
                SqlStates.INVALID_PARAMETER,
                "unit " + quoted(unit) + " not recognized for type " + Types.displayName(typeName));
    }

    static QueryException unsupportedUnit(String unit, String typeName) {
        return new QueryException(
                SqlStates.FEATURE_NOT_SUPPORTED,
                "unit " + quoted(unit) + " not supported for type " + Types.displayName(typeName));
    }

    static String quoted(String text) {
        return '"' + Texts.shorten(text) + '"';
    }
}
