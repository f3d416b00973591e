package io.nextval.rules;

/**
 * A literal or a field of a FORMAT.
 *
 * @param text of a literal
 * @param width of the number
 */
public record FormatPart(FormatField field, String text, int width) {
    /** The digits of the largest bigint. */
    static final int WIDTH_MAX = 19;

    public int radix() {
        return field == FormatField.X32 ? 32 : 10;
    }

    /** The largest number that fits into the width. */
    public long largest() {
        if (width == WIDTH_MAX) {
            return Long.MAX_VALUE;
        }
        long count = 1;
        for (int i = 0; i < width; i++) {
            count *= radix();
        }
        return count - 1;
    }
}
