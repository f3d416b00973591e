package io.nextval.routing.text;

import java.util.Locale;

/**
 * The decoded value of a string literal or quoted identifier, in the syntax of any vendor.
 *
 * @param terminated whether it has its closing quote; a code fragment may end inside a string
 */
public record Literal(String value, boolean terminated) {
    private enum Escapes {
        NONE,
        /** Escapes such as {@code \n}; an unknown escape yields the character itself. */
        MARIADB,
        /** The same, with {@code \x6f}, {@code \157} and {@code \U0000006f}. */
        POSTGRESQL,
        /** {@code \006f} and {@code \+00006f}, of {@code U&'…'}. */
        UNICODE
    }

    /** Decodes a STRING or QUOTED token of the {@link VendorTokenizer}. */
    static Literal of(String quoted, Vendor vendor) {
        if (quoted.charAt(0) == '$') {
            return dollarQuoted(quoted);
        }
        int quote = 0;
        while (quote < quoted.length() && Character.isLetter(quoted.charAt(quote))) {
            quote++;
        }
        String prefix = quoted.substring(0, quote).toLowerCase(Locale.ROOT);
        boolean unicode = quoted.startsWith("&", quote);
        quote += unicode ? 1 : 0;
        if (prefix.endsWith("q")) {
            return ofOracle(quoted, quote + 2);
        }
        char open = quoted.charAt(quote);
        Escapes escapes =
                unicode
                        ? Escapes.UNICODE
                        : prefix.equals("e")
                                ? Escapes.POSTGRESQL
                                : vendor.hasBackslashes() && open != '`'
                                        ? Escapes.MARIADB
                                        : Escapes.NONE;
        return new Reader(quoted, escapes).read(quote + 1, open == '[' ? ']' : open);
    }

    private static Literal dollarQuoted(String quoted) {
        int start = quoted.indexOf('$', 1) + 1;
        String tag = quoted.substring(0, start);
        boolean terminated = quoted.length() >= 2 * start && quoted.endsWith(tag);
        int end = quoted.length() - (terminated ? start : 0);
        return new Literal(quoted.substring(start, end), terminated);
    }

    /** Decodes {@code q'[ … ]'}, whose content begins at {@code start}. */
    private static Literal ofOracle(String quoted, int start) {
        boolean terminated = quoted.length() >= start + 2 && quoted.endsWith("'");
        int end = quoted.length() - (terminated ? 2 : 0);
        return new Literal(quoted.substring(Math.min(start, end), end), terminated);
    }

    private static final class Reader {
        private final String quoted;
        private final Escapes escapes;
        private final StringBuilder value = new StringBuilder();
        private int at;

        Reader(String quoted, Escapes escapes) {
            this.quoted = quoted;
            this.escapes = escapes;
        }

        Literal read(int start, char quote) {
            at = start;
            while (at < quoted.length()) {
                char c = quoted.charAt(at++);
                if (c == '\\' && escapes != Escapes.NONE && at < quoted.length()) {
                    escaped();
                } else if (c != quote) {
                    value.append(c);
                } else if (at < quoted.length() && quoted.charAt(at) == quote) {
                    value.append(c);
                    at++;
                } else {
                    return new Literal(value.toString(), true);
                }
            }
            return new Literal(value.toString(), false);
        }

        private void escaped() {
            char c = quoted.charAt(at);
            if (escapes == Escapes.UNICODE) {
                boolean six = c == '+';
                at += six ? 1 : 0;
                code(16, six ? 6 : 4);
                return;
            }
            boolean codes = escapes == Escapes.POSTGRESQL;
            if (codes && c >= '0' && c <= '7') {
                code(8, 3);
                return;
            }
            at++;
            switch (c) {
                case 'n' -> value.append('\n');
                case 'r' -> value.append('\r');
                case 't' -> value.append('\t');
                case 'b' -> value.append('\b');
                case 'x', 'u', 'U' -> {
                    if (codes) {
                        code(16, c == 'x' ? 2 : c == 'u' ? 4 : 8);
                    } else {
                        value.append(c);
                    }
                }
                default -> value.append(c);
            }
        }

        /** Decodes a numeric escape. Without digits, it copies the next character. */
        private void code(int radix, int digitsMax) {
            int code = 0;
            int end = Math.min(quoted.length(), at + digitsMax);
            int start = at;
            while (at < end && Character.digit(quoted.charAt(at), radix) >= 0) {
                code = code * radix + Character.digit(quoted.charAt(at++), radix);
            }
            if (at == start && at < quoted.length()) {
                value.append(quoted.charAt(at++));
            } else if (Character.isValidCodePoint(code)) {
                value.appendCodePoint(code);
            }
        }
    }
}
