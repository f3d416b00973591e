package io.nextval.server.instruments;

import java.util.HexFormat;

/** Escapes user-supplied text for the log, so that it cannot end, forge or reorder a line. */
public final class LogText {
    private static final HexFormat HEX = HexFormat.of();

    private LogText() {}

    /** The text as {@link #append} writes it, for a message of one line. */
    public static String quoted(String value) {
        StringBuilder line = new StringBuilder();
        append(line, value, 300);
        return line.toString();
    }

    /** Appends the value in quotes, with line breaks and quotes escaped; truncates a long one. */
    public static void append(StringBuilder line, String value, int charsMax) {
        line.append('"');
        int end = line.length() + charsMax;
        for (int i = 0; i < value.length(); i = value.offsetByCodePoints(i, 1)) {
            if (line.length() >= end) {
                line.append('…');
                break;
            }
            int c = value.codePointAt(i);
            if (c == '"' || c == '\\') {
                line.append('\\');
            }
            appendEscaped(line, c);
        }
        line.append('"');
    }

    /** The text without quotes, and with each character escaped that a log must not contain. */
    public static String escaped(String text) {
        StringBuilder line = new StringBuilder(text.length());
        text.codePoints().forEach(c -> appendEscaped(line, c));
        return line.toString();
    }

    /** Format characters are invisible, and some reverse the text after them, such as U+202E. */
    private static void appendEscaped(StringBuilder line, int c) {
        switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE -> {
                for (char unit : Character.toChars(c)) {
                    line.append("\\u").append(HEX.toHexDigits(unit));
                }
            }
            default -> line.appendCodePoint(c);
        }
    }
}
