package io.nextval.server.text;

import java.io.IOException;

/**
 * Thrown if a file is binary, an archive, damaged or wrongly encoded. The message says what to do.
 */
public final class UnreadableTextException extends IOException {
    private static final long serialVersionUID = 1L;

    public UnreadableTextException(String message) {
        super(message);
    }

    /**
     * Returns the refusal of input that has a NUL character.
     *
     * @param advice further sentences for the caller's kind of file, or none
     */
    public static UnreadableTextException notText(String name, String advice) {
        return new UnreadableTextException(
                name
                        + " has a NUL character, so it is not plain text. If it is UTF-16 without a"
                        + " byte-order mark, or UTF-32, save it as UTF-8. If it is a zip file or"
                        + " compressed, extract it; only a file whose name ends in .gz is"
                        + " decompressed."
                        + advice);
    }
}
