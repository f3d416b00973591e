package io.nextval.server.cli.documents;

/** A cell that cannot be used; the message says why. */
final class BadCell extends Exception {
    private static final long serialVersionUID = 1L;

    BadCell(String message) {
        super(message, null, false, false);
    }
}
