package io.nextval.server.cli.workbook;

import java.io.IOException;

/** A file that cannot be read as a workbook. The message has the cause and the remedy. */
public final class UnreadableWorkbook extends IOException {
    private static final long serialVersionUID = 1L;

    UnreadableWorkbook(String message) {
        super(message);
    }

    static UnreadableWorkbook damaged(Exception cause) {
        if (cause instanceof TooLarge) {
            return new UnreadableWorkbook(String.valueOf(cause.getMessage()));
        }
        String reason = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        UnreadableWorkbook damaged = damaged(reason.strip().replaceAll("\\s+", " "));
        damaged.initCause(cause);
        return damaged;
    }

    static UnreadableWorkbook damaged(String reason) {
        return new UnreadableWorkbook(
                "the workbook is truncated or damaged (" + reason + "); copy or export it again");
    }
}
