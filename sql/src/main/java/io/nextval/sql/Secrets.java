package io.nextval.sql;

import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps passwords and the secrets of sequences out of messages and logs. */
public final class Secrets {
    private static final String NEAR = " at or near ";

    private Secrets() {}

    /** The word SECRET in CREATE or ALTER SEQUENCE, or a misspelling of it before a long key. */
    private static final Pattern SECRET = Pattern.compile("(?i)\\bsecret\\b|[0-9a-f]{32}");

    /** The option with its value, in a statement whose other words may be misspelt. */
    private static final Pattern OPTION = Pattern.compile("(?i)(?<!')\\bsecret\\s*'[0-9a-f]{8}");

    private static final Pattern DIGITS = Pattern.compile("(?i)[0-9a-f]{8,}");

    /** Where the secret of a sequence may begin in a statement; -1 if it has none. */
    public static int indexOfSequenceSecret(String sql) {
        int sequence = sql.toLowerCase(Locale.ROOT).indexOf("sequence");
        Matcher secret = SECRET.matcher(sql);
        if (sequence >= 0 && sequence < sql.length() && secret.find(sequence)) {
            return secret.start();
        }
        Matcher option = OPTION.matcher(sql);
        return option.find() ? option.start() : -1;
    }

    /**
     * The statement with an asterisk for each digit that may belong to the secret of a sequence.
     */
    public static String masked(String sql) {
        int secret = indexOfSequenceSecret(sql);
        return secret < 0
                ? sql
                : sql.substring(0, secret)
                        + DIGITS.matcher(sql.substring(secret))
                                .replaceAll(digits -> "*".repeat(digits.group().length()));
    }

    /** Returns the error without quotations from the statement, if those may show a password. */
    static SqlException withoutThem(SqlException e, String sql) {
        int quotation = e.getMessage().indexOf('"');
        if (quotation < 0 && e.detail().isEmpty()) {
            return e;
        }
        String text = sql.toLowerCase(Locale.ROOT);
        int password = text.indexOf("password");
        String before = text.substring(0, Math.max(0, password));
        boolean ofUser = before.contains("user") || before.contains("role");
        int hidden =
                ofUser
                        ? password
                        : e.sqlState().equals(SqlState.SYNTAX_ERROR)
                                ? indexOfSequenceSecret(sql)
                                : -1;
        if (hidden < 0 || (e.position() > 0 && e.position() <= hidden + (ofUser ? 1 : -1))) {
            return e;
        }
        String message = quotation < 0 ? e.getMessage() : e.getMessage().substring(0, quotation);
        return new SqlException(
                e.sqlState(),
                message.endsWith(NEAR)
                        ? message.substring(0, message.length() - NEAR.length())
                        : message.strip(),
                "The statement is not shown because it may contain a "
                        + (ofUser ? "password." : "secret."),
                e.hint(),
                e.position());
    }
}
