package io.nextval.server.command.value;

/**
 * Thrown for bytes that are not a log entry of a known format, and for a command that does not fit
 * into a log entry. The message gives the problem and its location.
 */
public final class CommandFormatException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CommandFormatException(String message) {
        super(message);
    }
}
