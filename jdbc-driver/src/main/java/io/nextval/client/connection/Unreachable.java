package io.nextval.client.connection;

import java.io.IOException;

/** No endpoint was reachable. The message gives a reason for each. */
public final class Unreachable extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean mismatch;

    public Unreachable(String message, boolean mismatch) {
        super(message);
        this.mismatch = mismatch;
    }

    /** Returns whether every endpoint answered, but none was the expected server. */
    public boolean isMismatch() {
        return mismatch;
    }
}
