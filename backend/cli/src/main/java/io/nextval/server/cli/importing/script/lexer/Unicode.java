package io.nextval.server.cli.importing.script.lexer;

/** Quotes that standard SQL and Oracle have besides the plain ones. */
final class Unicode {
    private static final int HEX = 16;

    private Unicode() {}

    /**
     * Decodes the escapes of {@code U&'…'}: {@code \00e9}, {@code \+01f600}, and {@code \\} for a
     * backslash.
     */
    static String unescape(String text) {
        StringBuilder plain = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            int digits = i + 1 < text.length() && text.charAt(i + 1) == '+' ? 6 : 4;
            int from = i + 1 + (digits == 6 ? 1 : 0);
            if (c == '\\' && text.startsWith("\\", i + 1)) {
                i++;
                plain.append('\\');
            } else if (c == '\\' && isHex(text, from, from + digits)) {
                int code = Integer.parseInt(text, from, from + digits, HEX);
                plain.appendCodePoint(Math.min(code, Character.MAX_CODE_POINT));
                i = from + digits - 1;
            } else {
                plain.append(c);
            }
        }
        return plain.toString();
    }

    private static boolean isHex(String text, int from, int to) {
        for (int i = from; i < to; i++) {
            if (i >= text.length() || Character.digit(text.charAt(i), HEX) < 0) {
                return false;
            }
        }
        return true;
    }

    /** What ends Oracle's {@code q'[…]'}. */
    static int closing(int open) {
        return switch (open) {
            case '[' -> ']';
            case '(' -> ')';
            case '{' -> '}';
            case '<' -> '>';
            default -> open;
        };
    }
}
