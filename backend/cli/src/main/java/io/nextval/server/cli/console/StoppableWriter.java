package io.nextval.server.cli.console;

import java.io.PrintWriter;
import java.io.Writer;
import java.util.function.BooleanSupplier;

/**
 * A writer that fails once it is stopped or its reader has closed the pipe, as {@code | head} does.
 * Closing it only flushes.
 */
final class StoppableWriter extends Writer {
    /** The check for a closed pipe flushes the target, so it runs only once in this many writes. */
    private static final int WRITES_A_LOOK = 1_000;

    private final PrintWriter target;
    private final BooleanSupplier stopped;
    private int writes;

    /** Thrown by a write after the stop. */
    static final class StoppedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    StoppableWriter(PrintWriter target, BooleanSupplier stopped) {
        this.target = target;
        this.stopped = stopped;
    }

    @Override
    public void write(char[] text, int offset, int length) {
        boolean looks = ++writes % WRITES_A_LOOK == 0;
        if (stopped.getAsBoolean() || (looks && target.checkError())) {
            throw new StoppedException();
        }
        target.write(text, offset, length);
    }

    @Override
    public void flush() {
        target.flush();
    }

    @Override
    public void close() {
        target.flush();
    }
}
