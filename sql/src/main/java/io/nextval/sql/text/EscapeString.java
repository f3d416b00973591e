package io.nextval.sql.text;

import io.nextval.rules.SqlQuotes;
import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * Reads a string in which a backslash begins an escape, as PostgreSQL does: {@code E'it\'s\n'}. An
 * instance reads one string, and is not thread-safe.
 *
 * <p>The backslash is followed by b, f, n, r or t for a control character; up to three octal
 * digits, or x and two hexadecimal ones, for a byte of UTF-8; u and four, or U and eight, for a
 * character. All else stands for itself.
 */
final class EscapeString {
    private static final int HEX = 16;
    private static final int OCTAL = 8;
    private static final int BYTE = 0xff;

    private final String sql;
    private final int start;
    private final int end;
    private final StringBuilder text = new StringBuilder();

    /** Bytes that were read and are not in the text yet: several make one character. */
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    private int at;

    private EscapeString(String sql, int start, int end) {
        this.sql = sql;
        this.start = start;
        this.end = end - 1;
        this.at = start + 2;
    }

    /**
     * Writes the string as one without escapes in place. That is never longer.
     *
     * @param start of the E
     * @param end after the last quote
     * @param clean a copy of the text, which is changed
     */
    static void rewrite(String sql, int start, int end, char[] clean) throws SqlException {
        String plain = SqlQuotes.literal(new EscapeString(sql, start, end).read());
        for (int i = start; i < end; i++) {
            clean[i] = i - start < plain.length() ? plain.charAt(i - start) : ' ';
        }
    }

    private String read() throws SqlException {
        while (at < end) {
            char c = sql.charAt(at++);
            if (c == '\\') {
                escape(sql.charAt(at++));
            } else {
                append(c);
                at += c == '\'' ? 1 : 0; // skip the doubled character
            }
        }
        decodeBytes();
        boolean valid =
                text.indexOf("\0") < 0 && StandardCharsets.UTF_8.newEncoder().canEncode(text);
        if (!valid) {
            throw invalid();
        }
        return text.toString();
    }

    private void escape(char c) throws SqlException {
        switch (c) {
            case 'b' -> append('\b');
            case 'f' -> append('\f');
            case 'n' -> append('\n');
            case 'r' -> append('\r');
            case 't' -> append('\t');
            case 'u' -> character(4);
            case 'U' -> character(8);
            case 'x' -> {
                if (at < end && Character.digit(sql.charAt(at), HEX) >= 0) {
                    bytes.write(number(HEX, 2));
                } else {
                    append(c);
                }
            }
            default -> {
                if (Character.digit(c, OCTAL) >= 0) {
                    at--;
                    bytes.write(number(OCTAL, 3) & BYTE);
                } else {
                    append(c);
                }
            }
        }
    }

    private void character(int digits) throws SqlException {
        int first = at;
        int code = number(HEX, digits);
        if (at - first < digits || !Character.isValidCodePoint(code)) {
            throw Errors.error(
                    SqlState.INVALID_ESCAPE,
                    "invalid Unicode escape",
                    "Unicode escapes must be \\uXXXX or \\UXXXXXXXX",
                    first - 1);
        }
        decodeBytes();
        text.appendCodePoint(code);
    }

    private int number(int radix, int digitsMax) {
        int number = 0;
        for (int i = 0; i < digitsMax && at < end; i++) {
            int digit = Character.digit(sql.charAt(at), radix);
            if (digit < 0) {
                break;
            }
            number = number * radix + digit;
            at++;
        }
        return number;
    }

    private void append(char c) throws SqlException {
        decodeBytes();
        text.append(c);
    }

    private void decodeBytes() throws SqlException {
        if (bytes.size() == 0) {
            return;
        }
        try {
            text.append(
                    StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(bytes.toByteArray())));
        } catch (CharacterCodingException e) {
            throw invalid();
        }
        bytes.reset();
    }

    private SqlException invalid() {
        return Errors.error(
                SqlState.INVALID_CHARACTER,
                "the escapes of a string are not valid UTF-8",
                "",
                start + 1);
    }
}
