package io.nextval.server.text;

import java.util.regex.Pattern;

/** Makes text that users have chosen, such as a name, safe to print in a report or a message. */
public final class PlainText {
    private static final Pattern CONTROL =
            Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\u202A-\\u202E\\u2066-\\u2069]");

    private PlainText() {}

    /**
     * Replaces with U+FFFD each character that could start a line, control a terminal, or change
     * the direction of the text.
     */
    public static String oneLine(String text) {
        return CONTROL.matcher(text).replaceAll("\uFFFD");
    }

    /** Whether {@link #oneLine} leaves the text as it is. */
    public static boolean isPlain(String text) {
        return !CONTROL.matcher(text).find();
    }
}
