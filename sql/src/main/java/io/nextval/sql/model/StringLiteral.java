package io.nextval.sql.model;

/** Writes a text as a string literal of Nextval's SQL. Stateless. */
public final class StringLiteral {
    private StringLiteral() {}

    public static String of(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
