package io.nextval.server.query.value;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;

/** How many bytes of a frame a row takes, at most. Stateless. */
public final class SentBytes {
    /** A tag, and the longest number of 64 bits or length of a text. */
    private static final int NUMBER = 11;

    private SentBytes() {}

    public static long of(@Nullable Object[] row) {
        long bytes = NUMBER;
        for (Object value : row) {
            if (value == null || value instanceof Boolean) {
                bytes += 2;
            } else if (value instanceof Long number) {
                bytes += 2 + (70 - Long.numberOfLeadingZeros(number ^ (number >> 63))) / 7;
            } else if (value instanceof String text) {
                bytes += 5 + utf8(text);
            } else if (value instanceof BigDecimal number) {
                bytes += 2L * NUMBER + number.precision();
            } else {
                bytes += NUMBER + utf8(value.toString());
            }
        }
        return bytes;
    }

    private static long utf8(String text) {
        long bytes = text.length();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            bytes += c < 0x80 ? 0 : c < 0x800 ? 1 : 2;
        }
        return bytes;
    }
}
