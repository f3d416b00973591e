package io.nextval.numbering.sql.columns;

import io.nextval.rules.SqlQuotes;

/** Writes values as SQL. Stateless. */
public final class Literals {
    private Literals() {}

    /**
     * A backslash is an escape or not, depending on a setting of the session. This form means the
     * same with either.
     *
     * @param product as the JDBC driver names it
     */
    public static String text(String value, String product) {
        return switch (product) {
            case "PostgreSQL" -> SqlQuotes.postgresLiteral(value);
            case "MySQL", "MariaDB" -> SqlQuotes.mySqlLiteral(value);
            default -> SqlQuotes.literal(value);
        };
    }

    public static String id(Object id, ColumnType type, String product) {
        if (type == ValueType.BINARY_UUID) {
            String digits = id.toString().replace("-", "");
            return product.equals("PostgreSQL")
                    ? "decode('" + digits + "', 'hex')"
                    : "X'" + digits + '\'';
        }
        return id instanceof Number ? id.toString() : text(id.toString(), product);
    }
}
