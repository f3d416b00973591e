package io.nextval.server.cli;

import io.nextval.server.cli.terminal.Streams;

import org.jspecify.annotations.Nullable;

/**
 * Gives a lack of memory an exit code that no finding has. Thread-safe.
 *
 * <p>{@code bin/nextval} makes the JVM itself exit with this code when the heap is full, because a
 * library may swallow the error. This class covers what the JVM does not report, such as a thread
 * that cannot start, and a JVM that was started without the script.
 */
public final class OutOfMemory {
    public static final int EXIT_CODE = 3;

    static final String MESSAGE =
            "nextval: out of memory, so the command is incomplete; give it a larger heap, as in NEXTVAL_JAVA_OPTS=-Xmx4g";

    private static final int CAUSES_MAX = 32;

    private OutOfMemory() {}

    static boolean caused(Throwable failure) {
        @Nullable Throwable cause = failure;
        for (int i = 0; cause != null && i < CAUSES_MAX; i++, cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError) {
                return true;
            }
        }
        return false;
    }

    /** For a node, the exit code says that its data is unusable, and prevents a restart. */
    public static boolean appliesTo(String... args) {
        return args.length == 0 || !args[0].equals(ServerCommand.NAME);
    }

    /** Returns the handler of the process for exceptions that end a thread. */
    public static Thread.UncaughtExceptionHandler handler(Streams streams, Runnable halt) {
        return (thread, failure) -> {
            if (caused(failure)) {
                try {
                    streams.err().println(MESSAGE);
                } finally {
                    halt.run();
                }
            } else {
                streams.err().print("Exception in thread \"" + thread.getName() + "\" ");
                failure.printStackTrace(streams.err());
            }
        };
    }
}
