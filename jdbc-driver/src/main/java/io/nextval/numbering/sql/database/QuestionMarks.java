package io.nextval.numbering.sql.database;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps PostgreSQL's operators {@code ?}, {@code ?|} and {@code ?&} from being taken for the
 * parameters of a prepared statement. Its JDBC driver reads {@code ??} as one question mark.
 * Stateless.
 */
public final class QuestionMarks {
    /** A text, a quoted name, a comment, or the marks outside these. */
    private static final Pattern TOKEN =
            Pattern.compile(
                    "(?s)\\b[Ee]'(?:[^'\\\\]|\\\\.|'')*+'|'[^']*+'|\"[^\"]*+\"|(?<![\\w$])(\\$\\w*+\\$).*?\\1|--[^\\n]*+|/\\*.*?\\*/|\\?\\??");

    private QuestionMarks() {}

    /** Returns a user's SQL for JDBC. A mark that the user has doubled stays as it is. */
    public static String escaped(String sql) {
        return withMarks(sql, "??");
    }

    /** Returns the SQL for other clients, such as psql. It must have no parameters. */
    public static String unescaped(String sql) {
        return withMarks(sql, "?");
    }

    private static String withMarks(String sql, String mark) {
        return TOKEN.matcher(sql)
                .replaceAll(
                        token ->
                                token.group().startsWith("?")
                                        ? mark
                                        : Matcher.quoteReplacement(token.group()));
    }
}
