package io.nextval.server.cli.ids;

import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The values that fit into a column of PostgreSQL, MariaDB or MySQL.
 *
 * @param column its qualified name, for the report
 */
public record ColumnRange(String column, BigInteger least, BigInteger greatest) {
    private static final Pattern NUMERIC = Pattern.compile("numeric\\((\\d+),0\\)");

    /** Returns the range of a type in lower case. An unknown type counts as {@code bigint}. */
    public static ColumnRange of(String column, String type) {
        Matcher numeric = NUMERIC.matcher(type);
        if (numeric.matches()) {
            int digits = Integer.parseInt(numeric.group(1));
            BigInteger greatest = BigInteger.TEN.pow(digits).subtract(BigInteger.ONE);
            return new ColumnRange(column, greatest.negate(), greatest);
        }
        int bits =
                switch (type.replaceFirst("[( ].*", "")) {
                    case "tinyint" -> 8;
                    case "smallint", "int2", "smallserial", "serial2" -> 16;
                    case "mediumint" -> 24;
                    case "int", "integer", "int4", "serial", "serial4" -> 32;
                    default -> 64;
                };
        BigInteger count = BigInteger.ONE.shiftLeft(bits);
        BigInteger least =
                type.contains("unsigned") ? BigInteger.ZERO : count.shiftRight(1).negate();
        return new ColumnRange(column, least, least.add(count).subtract(BigInteger.ONE));
    }

    public boolean contains(BigInteger value) {
        return least.compareTo(value) <= 0 && value.compareTo(greatest) <= 0;
    }

    /** The column and its range, as a message names them. */
    public String words() {
        return "the column %s (%s to %s)".formatted(column, least, greatest);
    }
}
