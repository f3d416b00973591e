package io.nextval.server.instruments;

import java.util.HexFormat;

/** Escapes user-supplied text for the log, so that it cannot end a line or forge a field. */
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
        for (int i = 0; i < value.length(); i++) {
            if (line.length() >= end) {
                line.append('…');
                break;
            }
            char c = value.charAt(i);
            if (c == '"' || c == '\\') {
                line.append('\\').append(c);
            } else if (Character.isISOControl(c) || c == '\u2028' || c == '\u2029') {
                line.append("\\u").append(HEX.toHexDigits(c));
            } else {
                line.append(c);
            }
        }
        line.append('"');
    }
}
