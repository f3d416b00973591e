package io.nextval.jdbc.functions.value;

import io.nextval.rules.SqlQuotes;

import org.jspecify.annotations.Nullable;

import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Texts as they are written in SQL: {@code quote_literal} and its like, and {@code format}. */
public final class Quoting {
    private static final int WIDTH_MAX = Texts.CHARS_MAX;
    private static final Pattern PLAIN_NAME = Pattern.compile("[a-z_][a-z0-9_]*+");

    private Quoting() {}

    /** Returns a name, in double quotes unless it is a lower-case word. Keywords are not quoted. */
    static String identifier(String name) {
        return PLAIN_NAME.matcher(name).matches() ? name : SqlQuotes.identifier(name);
    }

    /**
     * {@code format}: %s a text, %I a name, %L a constant, each with a position and a width.
     *
     * @param names quotes the argument of %I
     */
    public static @Nullable String format(
            @Nullable Object[] arguments, UnaryOperator<String> names) {
        return arguments[0] == null ? null : new Format(arguments, names).result();
    }

    private static final class Format {
        private final @Nullable Object[] arguments;
        private final UnaryOperator<String> names;
        private final String template;
        private final StringBuilder result = new StringBuilder();
        private int at;
        private int next = 1;

        Format(@Nullable Object[] arguments, UnaryOperator<String> names) {
            this.arguments = arguments;
            this.names = names;
            this.template = String.valueOf(arguments[0]);
        }

        String result() {
            while (at < template.length()) {
                char c = template.charAt(at);
                at++;
                if (c != '%') {
                    result.append(c);
                } else if (peek() == '%') {
                    at++;
                    result.append('%');
                } else {
                    specifier();
                }
                Texts.checkLength(result.length());
            }
            return result.toString();
        }

        private void specifier() {
            int before = at;
            int position = number();
            if (position < 0 || peek() != '$') {
                at = before;
                position = -1;
            } else if (position == 0) {
                throw wrong("format specifies argument 0, but arguments are numbered from 1");
            } else {
                at++;
            }
            boolean left = false;
            while (peek() == '-') {
                left = true;
                at++;
            }
            long width = width();
            char type = peek();
            at++;
            if (type != 's' && type != 'I' && type != 'L') {
                throw new ValueException(
                        ValueException.INVALID_PARAMETER_VALUE,
                        "unrecognized format() type specifier \"" + type + '"',
                        "For a single \"%\" use \"%%\".");
            }
            Object value = argument(position);
            pad(text(type, value), width < 0 || left, Math.abs(width));
        }

        private long width() {
            if (peek() != '*') {
                return Math.max(number(), 0);
            }
            at++;
            int before = at;
            int position = number();
            if (position >= 0 && peek() == '$') {
                at++;
            } else {
                at = before;
                position = -1;
            }
            Object value = argument(position);
            return value == null ? 0 : ValueCasts.integer(value, "int4");
        }

        /** The digits that come next as a number, -1 for none. */
        private int number() {
            long number = -1;
            while (at < template.length() && peek() >= '0' && peek() <= '9') {
                number = Math.max(number, 0) * 10 + peek() - '0';
                at++;
                if (number > Integer.MAX_VALUE) {
                    throw new ValueException(
                            ValueException.NUMBER_OUT_OF_RANGE, "number is out of range");
                }
            }
            return (int) number;
        }

        private char peek() {
            if (at >= template.length()) {
                throw new ValueException(
                        ValueException.INVALID_PARAMETER_VALUE,
                        "unterminated format() type specifier",
                        "For a single \"%\" use \"%%\".");
            }
            return template.charAt(at);
        }

        /**
         * @param position -1 for the argument after the last one
         */
        private @Nullable Object argument(int position) {
            int index = position < 0 ? next : position;
            next = index + 1;
            if (index >= arguments.length) {
                throw wrong("too few arguments for format()");
            }
            return arguments[index];
        }

        private String text(char type, @Nullable Object value) {
            if (value == null) {
                if (type == 'I') {
                    throw new ValueException(
                            ValueException.NULL_VALUE_NOT_ALLOWED,
                            "null values cannot be formatted as an SQL identifier");
                }
                return type == 'L' ? "NULL" : "";
            }
            String text = ValueCasts.output(value);
            return type == 's'
                    ? text
                    : type == 'I' ? names.apply(text) : SqlQuotes.postgresLiteral(text);
        }

        private void pad(String text, boolean left, long width) {
            long missing = width - Texts.length(text);
            Texts.checkLength(Math.min(width, WIDTH_MAX + 1L));
            String spaces = missing > 0 ? " ".repeat((int) missing) : "";
            result.append(left ? text + spaces : spaces + text);
        }

        private static ValueException wrong(String message) {
            return new ValueException(ValueException.INVALID_PARAMETER_VALUE, message);
        }
    }
}
