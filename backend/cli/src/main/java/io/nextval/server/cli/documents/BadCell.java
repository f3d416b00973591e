package io.nextval.server.cli.documents;

import io.nextval.server.instruments.LogText;

/** A cell that cannot be used; the message says why. */
final class BadCell extends Exception {
    private static final long serialVersionUID = 1L;

    BadCell(String message) {
        super(message, null, false, false);
    }

    static BadCell noInteger(String cell) {
        return new BadCell(
                LogText.quoted(cell)
                        + " is not a 64-bit integer; check --number-column, or use --code-column for formatted numbers");
    }
}
