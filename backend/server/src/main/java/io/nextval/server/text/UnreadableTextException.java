package io.nextval.server.text;

import java.io.IOException;

/** A file that is not the text that it should be. The message says what it is, and the way out. */
public final class UnreadableTextException extends IOException {
    private static final long serialVersionUID = 1L;

    public UnreadableTextException(String message) {
        super(message);
    }
}
