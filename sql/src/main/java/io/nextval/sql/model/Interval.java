package io.nextval.sql.model;

import io.nextval.rules.Durations;
import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;

import java.util.OptionalLong;

/** Reads a duration of a statement, see {@link Durations}, and words its errors. Stateless. */
public final class Interval {
    private static final int CHARS_MAX = 100;
    private static final int DIGITS_MAX = 12;

    private Interval() {}

    /**
     * Reads one in seconds.
     *
     * @param position of the text in its statement, for errors
     * @throws SqlException 22023 if it is none, or not within a second and a hundred years
     */
    public static long seconds(String text, int position) throws SqlException {
        OptionalLong seconds =
                text.length() > CHARS_MAX
                        ? OptionalLong.empty()
                        : Durations.parse(text, DIGITS_MAX);
        if (seconds.isEmpty()) {
            throw invalid(
                    "invalid duration: \"" + Errors.shorten(text) + '"',
                    "write a number and a unit, as in '400 days'",
                    position);
        } else if (!Durations.isInRange(seconds.getAsLong())) {
            throw invalid(
                    "duration out of range: \"" + Errors.shorten(text) + '"',
                    "the range is '1 second' to '100 years'",
                    position);
        }
        return seconds.getAsLong();
    }

    private static SqlException invalid(String message, String hint, int position) {
        return Errors.error(SqlState.INVALID_PARAMETER_VALUE, message, hint, position);
    }
}
