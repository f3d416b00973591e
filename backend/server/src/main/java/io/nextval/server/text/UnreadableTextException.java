package io.nextval.server.text;

import java.io.IOException;

/**
 * Thrown if a file is binary, compressed or wrongly encoded. The message says how to convert it.
 */
public final class UnreadableTextException extends IOException {
    private static final long serialVersionUID = 1L;

    public UnreadableTextException(String message) {
        super(message);
    }
}
