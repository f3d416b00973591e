package io.nextval.sql.reading.term;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.text.Scanner;

import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.type.SqlTypeName;

import java.math.BigDecimal;

/** Numbers of the tree as bigint. */
public final class Numbers {
    private static final BigDecimal MIN = BigDecimal.valueOf(Long.MIN_VALUE);
    private static final BigDecimal MAX = BigDecimal.valueOf(Long.MAX_VALUE);

    /** No database writes a bound with more. */
    private static final int DIGITS_MAX = 64;

    private Numbers() {}

    /** Returns the value of a number's text, which may have a sign. */
    public static long bigint(String number, int position) throws SqlException {
        for (int i = number.startsWith("-") ? 1 : 0; i < number.length(); i++) {
            if (!Scanner.isDigit(number.charAt(i))) {
                throw notBigint(number, position);
            }
        }
        try {
            return Long.parseLong(number);
        } catch (NumberFormatException e) {
            throw Errors.outOfBigint(number, position);
        }
    }

    public static long bigint(BigDecimal value, int position) throws SqlException {
        if (value.compareTo(MIN) < 0 || value.compareTo(MAX) > 0) {
            throw Errors.outOfBigint(value.toPlainString(), position);
        }
        return value.longValue();
    }

    /**
     * Returns whether a numeric literal is above the greatest bigint, or below the least.
     *
     * @param last one of these two
     */
    public static boolean isBeyond(String number, long last) {
        if (number.length() > DIGITS_MAX) {
            return false;
        }
        try {
            int side = new BigDecimal(number).compareTo(BigDecimal.valueOf(last));
            return last > 0 ? side > 0 : side < 0;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private static SqlException notBigint(String number, int position) {
        return Errors.error(
                SqlState.INVALID_TEXT,
                "invalid input syntax for type bigint: \"" + Errors.shorten(number) + '"',
                "",
                position);
    }

    /** Returns whether the literal is written as an integer of any size: no dot, no exponent. */
    public static boolean isInteger(SqlLiteral literal) {
        return literal.getTypeName() == SqlTypeName.DECIMAL
                && literal.getValue() instanceof BigDecimal value
                && value.scale() == 0;
    }
}
