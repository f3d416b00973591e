package io.nextval.server.cli.documents.cells;

import io.nextval.server.instruments.LogText;

/** A cell that cannot be used; the message says why. */
public final class BadCell extends Exception {
    private static final long serialVersionUID = 1L;

    public BadCell(String message) {
        super(message, null, false, false);
    }

    public static BadCell noInteger(String cell) {
        return new BadCell(
                LogText.quoted(cell)
                        + " is not a 64-bit integer; check --number-column, or use --code-column for formatted numbers");
    }
}
