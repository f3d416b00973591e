package io.nextval.client;

/** Prepares text for the log. */
public final class LogText {
    private LogText() {}

    /** A name or a server's message must not start a log line of its own, or reorder one. */
    public static String oneLine(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", " ");
    }
}
