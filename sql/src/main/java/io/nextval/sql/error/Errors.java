package io.nextval.sql.error;

/** Makes the exceptions that several readers throw. Positions are 1-based, 0 for none. */
public final class Errors {
    private static final int QUOTED_CHARS_MAX = 64;

    private Errors() {}

    public static SqlException error(String sqlState, String message, String hint, int position) {
        return new SqlException(sqlState, message, "", hint, position);
    }

    /** Creates the error for valid SQL that Nextval does not support. */
    public static SqlException notSupported(String what, int position) {
        return error(SqlState.FEATURE_NOT_SUPPORTED, what + " is not supported", "", position);
    }

    /** Makes the error for a procedural block. */
    public static SqlException doBlock(int position) {
        return error(
                SqlState.FEATURE_NOT_SUPPORTED,
                "DO with a procedural block is not supported",
                "send the statements themselves; CREATE SEQUENCE IF NOT EXISTS creates a sequence only if it is missing",
                position);
    }

    public static SqlException syntaxAt(String token, String hint, int position) {
        return near("syntax error", token, hint, position);
    }

    public static SqlException near(String message, String token, String hint, int position) {
        return error(
                SqlState.SYNTAX_ERROR,
                message + " at or near \"" + shorten(token) + "\"",
                hint,
                position);
    }

    public static SqlException syntaxAtEnd(String hint, int position) {
        return error(SqlState.SYNTAX_ERROR, "syntax error at end of input", hint, position);
    }

    public static SqlException outOfBigint(String number, int position) {
        return error(
                SqlState.NUMBER_OUT_OF_RANGE,
                "value \"" + shorten(number) + "\" is out of range for type bigint",
                "",
                position);
    }

    /** Keeps a message to one short line, whatever it quotes. */
    public static String shorten(String text) {
        int line = text.indexOf('\n');
        String first = line < 0 ? text : text.substring(0, line);
        int length = Math.min(first.length(), QUOTED_CHARS_MAX);
        if (length < first.length() && Character.isHighSurrogate(first.charAt(length - 1))) {
            length--;
        }
        return length == text.length() ? text : first.substring(0, length) + "…";
    }
}
