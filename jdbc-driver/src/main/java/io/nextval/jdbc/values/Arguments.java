package io.nextval.jdbc.values;

import java.sql.ResultSet;
import java.sql.SQLException;

/** Checks the arguments that both statements and result sets take. */
public final class Arguments {
    private Arguments() {}

    public static void checkDirection(int direction) throws SQLException {
        if (direction != ResultSet.FETCH_FORWARD
                && direction != ResultSet.FETCH_REVERSE
                && direction != ResultSet.FETCH_UNKNOWN) {
            throw Errors.badArgument("unknown fetch direction " + direction);
        }
        if (direction == ResultSet.FETCH_REVERSE) {
            throw Errors.unsupported("a fetch direction other than forward");
        }
    }

    public static long notNegative(long value, String what) throws SQLException {
        if (value < 0) {
            throw Errors.badArgument("a " + what + " of " + value + " is negative");
        }
        return value;
    }
}
