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
}
