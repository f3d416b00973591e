package io.nextval.server.cli.workbook;

/**
 * A workbook exceeds a limit. It is unchecked to pass through the XML parser, and {@link
 * UnreadableWorkbook#damaged} turns it into the message.
 */
final class TooLarge extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    TooLarge(String what) {
        super(
                "the workbook has "
                        + what
                        + "; save only the columns of the documents in a new workbook, or as CSV");
    }
}
