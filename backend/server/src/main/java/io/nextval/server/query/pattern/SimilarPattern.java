package io.nextval.server.query.pattern;

import io.nextval.jdbc.functions.value.Texts;
import io.nextval.server.query.value.QueryException;
import io.nextval.sql.error.SqlState;

/** The patterns of SIMILAR TO, as regular expressions. */
final class SimilarPattern {
    private SimilarPattern() {}

    /**
     * @param escape the escape character, empty for none
     */
    static String toRegex(String pattern, String escape) {
        if (Texts.length(escape) > 1) {
            throw new QueryException(
                    SqlState.INVALID_ESCAPE_CHARACTER,
                    "invalid escape string",
                    "an escape string must be empty or one character");
        }
        StringBuilder regex = new StringBuilder("^(?:");
        boolean inBrackets = false;
        for (int i = 0; i < pattern.length(); i++) {
            char c = pattern.charAt(i);
            if (!escape.isEmpty() && c == escape.charAt(0) && i + 1 < pattern.length()) {
                i++;
                char plain = pattern.charAt(i);
                regex.append(Character.isLetterOrDigit(plain) ? "" : "\\").append(plain);
            } else if (inBrackets) {
                inBrackets = c != ']';
                regex.append(c == '\\' ? "\\\\" : c);
            } else {
                inBrackets = c == '[';
                switch (c) {
                    case '%' -> regex.append(".*");
                    case '_' -> regex.append('.');
                    case '(' -> regex.append("(?:");
                    case '\\', '.', '^', '$' -> regex.append('\\').append(c);
                    default -> regex.append(c);
                }
            }
        }
        return regex.append(")$").toString();
    }
}
