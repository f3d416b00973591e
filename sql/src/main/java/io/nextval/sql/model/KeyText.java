package io.nextval.sql.model;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The canonical text of an idempotency key that has a type. Every spelling of a value gives the
 * text that PostgreSQL prints for it, so that the value is one key. Stateless.
 */
public final class KeyText {
    private static final int UUID_DIGITS = 32;
    private static final int NUMERIC_DIGITS_MAX = 1_000;
    private static final HexFormat HEX = HexFormat.of();

    /** PostgreSQL allows a hyphen after any group of four digits, and braces around the whole. */
    private static final String UUID_GROUPS = "(?:\\p{XDigit}{4}-?){7}\\p{XDigit}{4}";

    private static final Pattern UUID_TEXT =
            Pattern.compile(UUID_GROUPS + "|\\{" + UUID_GROUPS + "}");
    private static final Pattern INTEGER = Pattern.compile("\\s*+([+-]?[0-9]++)\\s*+");
    private static final Pattern NUMERIC =
            Pattern.compile(
                    "\\s*+([+-]?(?:[0-9]++\\.?+[0-9]*+|\\.[0-9]++)(?:[eE][+-]?[0-9]{1,4})?)\\s*+");

    private KeyText() {}

    /**
     * Returns the text of a key that has no cast.
     *
     * @throws SqlException 22004 for null, 42883 for a type that is no key
     */
    public static String plain(@Nullable Object value, int position) throws SqlException {
        if (value instanceof String || value instanceof Long) {
            return value.toString();
        } else if (value instanceof BigDecimal number && number.stripTrailingZeros().scale() <= 0) {
            return number.toBigInteger().toString();
        } else if (value == null) {
            throw Errors.error(
                    SqlState.NULL_VALUE_NOT_ALLOWED,
                    "the key of number_for must not be null",
                    "",
                    position);
        }
        throw Errors.error(
                SqlState.UNDEFINED_FUNCTION,
                "the key of number_for must be a string, an integer, a UUID or bytes",
                "pass other values as text",
                position);
    }

    /**
     * Returns the text of a key after a cast to a type, such as {@code int8}.
     *
     * @throws SqlException 22P02 for an invalid text, 22003 for a value out of range
     */
    public static String cast(String text, String type, int position) throws SqlException {
        return switch (type) {
            case "uuid" -> uuid(text, position);
            case "bytea" -> bytea(text, position);
            case "int2" -> integer(text, DataType.SMALLINT, position);
            case "int4" -> integer(text, DataType.INTEGER, position);
            case "int8" -> integer(text, DataType.BIGINT, position);
            case "numeric" -> numeric(text, position);
            default -> text;
        };
    }

    /**
     * Returns a UUID in lower case with its four hyphens.
     *
     * @throws SqlException 22P02 for a spelling that PostgreSQL does not accept
     */
    public static String uuid(String text, int position) throws SqlException {
        if (!UUID_TEXT.matcher(text).matches()) {
            throw invalid("uuid", text, "a UUID has 32 hexadecimal digits", position);
        }
        String digits = text.replace("-", "").replace("{", "").replace("}", "");
        int half = UUID_DIGITS / 2;
        return new UUID(
                        HexFormat.fromHexDigitsToLong(digits, 0, half),
                        HexFormat.fromHexDigitsToLong(digits, half, UUID_DIGITS))
                .toString();
    }

    /** Returns bytes in PostgreSQL's hex format, such as {@code \x0a1b}. */
    public static String bytea(byte[] bytes) {
        return "\\x" + HEX.formatHex(bytes);
    }

    /**
     * Reads PostgreSQL's hex or escape format and returns the hex format.
     *
     * @throws SqlException 22P02 for any other text
     */
    public static String bytea(String text, int position) throws SqlException {
        byte[] bytes = text.startsWith("\\x") ? fromHex(text) : fromEscapes(text);
        if (bytes == null) {
            throw invalid(
                    "bytea", text, "write \\x and two hexadecimal digits for each byte", position);
        }
        return bytea(bytes);
    }

    private static byte @Nullable [] fromHex(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int at = 2;
        while (at < text.length()) {
            if (" \t\r\n".indexOf(text.charAt(at)) >= 0) {
                at++;
            } else if (at + 1 < text.length()
                    && HexFormat.isHexDigit(text.charAt(at))
                    && HexFormat.isHexDigit(text.charAt(at + 1))) {
                bytes.write(HexFormat.fromHexDigits(text, at, at + 2));
                at += 2;
            } else {
                return null;
            }
        }
        return bytes.toByteArray();
    }

    private static byte @Nullable [] fromEscapes(String text) {
        byte[] in = text.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int at = 0;
        while (at < in.length) {
            if (in[at] != '\\') {
                bytes.write(in[at++]);
            } else if (at + 1 < in.length && in[at + 1] == '\\') {
                bytes.write('\\');
                at += 2;
            } else if (isDigit(in, at + 1, '3')
                    && isDigit(in, at + 2, '7')
                    && isDigit(in, at + 3, '7')) {
                bytes.write((in[at + 1] - '0') * 64 + (in[at + 2] - '0') * 8 + (in[at + 3] - '0'));
                at += 4;
            } else {
                return null;
            }
        }
        return bytes.toByteArray();
    }

    private static boolean isDigit(byte[] in, int at, char highest) {
        return at < in.length && in[at] >= '0' && in[at] <= highest;
    }

    private static String integer(String text, DataType type, int position) throws SqlException {
        Matcher digits = INTEGER.matcher(text);
        if (!digits.matches()) {
            throw invalid(type.sqlName(), text, "", position);
        }
        long number;
        try {
            number = Long.parseLong(digits.group(1));
        } catch (NumberFormatException e) {
            throw outOfRange(type.sqlName(), text, position);
        }
        if (number < type.min() || number > type.max()) {
            throw outOfRange(type.sqlName(), text, position);
        }
        return Long.toString(number);
    }

    private static String numeric(String text, int position) throws SqlException {
        Matcher digits = NUMERIC.matcher(text);
        if (!digits.matches()) {
            throw invalid("numeric", text, "", position);
        } else if (digits.group(1).length() > NUMERIC_DIGITS_MAX) {
            throw outOfRange("numeric", text, position);
        }
        return plain(new BigDecimal(digits.group(1)), position);
    }

    private static SqlException invalid(String type, String text, String hint, int position) {
        return Errors.error(
                SqlState.INVALID_TEXT,
                "invalid input syntax for type " + type + ": \"" + Errors.shorten(text) + '"',
                hint,
                position);
    }

    private static SqlException outOfRange(String type, String text, int position) {
        return Errors.error(
                SqlState.NUMBER_OUT_OF_RANGE,
                "value \"" + Errors.shorten(text) + "\" is out of range for type " + type,
                "",
                position);
    }
}
