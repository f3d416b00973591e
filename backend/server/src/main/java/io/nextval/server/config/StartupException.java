package io.nextval.server.config;

/**
 * Thrown if a command or a node cannot start, for a reason that the operator can fix. The message
 * is one line: what, where, what to do. The launcher prints it without a stack trace and ends the
 * process with {@link #exitCode()}.
 */
public final class StartupException extends RuntimeException {
    /** Any other failure. */
    public static final int EXIT_FAILURE = 1;

    /** A normal exit: the node has nothing more to do. */
    public static final int EXIT_OK = 0;

    /** An unknown option, an invalid value, or inconsistent peers. */
    public static final int EXIT_USAGE = 2;

    /**
     * The data directory is locked by another process, cannot be read or written, or lost its log.
     */
    public static final int EXIT_DATA = 3;

    /** An address cannot be bound. */
    public static final int EXIT_ADDRESS = 4;

    private static final long serialVersionUID = 1L;

    private final int exitCode;
    private boolean hasLines;

    public StartupException(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    public StartupException(int exitCode, String message, Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
    }

    /** Creates one with {@link #EXIT_USAGE}. */
    public static StartupException usage(String message) {
        return new StartupException(EXIT_USAGE, message);
    }

    /** Creates one whose message has several lines. The caller makes the names in it printable. */
    public static StartupException ofLines(int exitCode, String message) {
        StartupException exception = new StartupException(exitCode, message);
        exception.hasLines = true;
        return exception;
    }

    /** Whether it was made by {@link #ofLines}. */
    public boolean hasLines() {
        return hasLines;
    }

    /** The exit code of the process, one of the {@code EXIT_} constants. */
    public int exitCode() {
        return exitCode;
    }
}
