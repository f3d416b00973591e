package io.nextval.rules;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Quotes identifiers and string literals for the SQL of Nextval and of other databases. Whether a
 * name needs quotes depends on the database's keywords, so the caller decides that. Stateless.
 */
public final class SqlQuotes {
    private SqlQuotes() {}

    /** Returns a name in double quotes, as standard SQL and Nextval write it. */
    public static String identifier(String name) {
        return enclosed(name, "\"");
    }

    /** Returns a name in another database's quotes, such as the backticks of MySQL. */
    public static String identifier(String name, String quote) {
        return enclosed(name, quote);
    }

    /** Returns a literal of standard SQL and Nextval, in which a backslash is no escape. */
    public static String literal(String text) {
        return enclosed(text, "'");
    }

    /** Returns a literal that PostgreSQL reads alike with any standard_conforming_strings. */
    public static String postgresLiteral(String text) {
        return text.contains("\\") ? 'E' + backslashLiteral(text) : literal(text);
    }

    /** Returns a literal that MySQL and MariaDB read alike with or without NO_BACKSLASH_ESCAPES. */
    public static String mySqlLiteral(String text) {
        return text.contains("\\")
                ? "_utf8mb4 X'"
                        + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8))
                        + '\''
                : literal(text);
    }

    /** Returns a literal in which a backslash is an escape, as in the default mode of MySQL. */
    public static String backslashLiteral(String text) {
        return literal(text.replace("\\", "\\\\"));
    }

    /**
     * Reverses {@link #identifier} or {@link #literal}.
     *
     * @param quoted starts and ends with its quote character
     */
    public static String unquoted(String quoted) {
        String quote = quoted.substring(0, 1);
        return quoted.substring(1, quoted.length() - 1).replace(quote + quote, quote);
    }

    private static String enclosed(String text, String quote) {
        return quote + text.replace(quote, quote + quote) + quote;
    }

    /** Folds an unquoted name as PostgreSQL does: only the letters of ASCII become lower case. */
    public static String folded(String name) {
        StringBuilder folded = new StringBuilder(name.length());
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            folded.append(c >= 'A' && c <= 'Z' ? (char) (c + ('a' - 'A')) : c);
        }
        return folded.toString();
    }
}
