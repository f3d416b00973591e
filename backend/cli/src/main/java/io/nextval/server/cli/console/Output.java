package io.nextval.server.cli.console;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** The destinations of the console's results and messages. Not thread-safe. */
public final class Output implements AutoCloseable {
    private static final String RED = "\033[31m";
    private static final String YELLOW = "\033[33m";
    private static final String PLAIN = "\033[0m";

    private final boolean colours;
    private PrintWriter out;
    private PrintWriter err;
    private @Nullable PrintWriter file;
    private IntSupplier terminalWidth = () -> 0;
    private Runnable beforePrinting = () -> {};

    /**
     * Creates an output.
     *
     * @param colours true if {@code err} is a terminal that shows colours
     */
    public Output(PrintWriter out, PrintWriter err, boolean colours) {
        this.out = out;
        this.err = err;
        this.colours = colours;
    }

    /** True if {@code err} shows colours. */
    public boolean colours() {
        return colours;
    }

    /** Returns the writer for results: the file of {@code \o}, or else standard output. */
    PrintWriter results() {
        beforePrinting.run();
        return file == null ? out : file;
    }

    /** Returns the writer for output other than results. */
    PrintWriter out() {
        beforePrinting.run();
        return out;
    }

    /** Prints an error or a warning; its first word decides the colour. */
    public void printError(String text) {
        beforePrinting.run();
        out.flush();
        int colon = text.indexOf(":  ");
        if (colours && colon >= 0) {
            String colour = text.startsWith("ERROR") || text.contains(" ERROR:") ? RED : YELLOW;
            err.println(colour + text.substring(0, colon + 1) + PLAIN + text.substring(colon + 1));
        } else {
            err.println(text);
        }
        err.flush();
    }

    /** Sets an action to run before any output, such as clearing a progress bar. */
    void beforePrinting(Runnable action) {
        beforePrinting = action;
    }

    /** Sends further output to a terminal; errors too, unless {@code terminalErr} is null. */
    public void attach(
            PrintWriter terminalOut, @Nullable PrintWriter terminalErr, IntSupplier width) {
        out = terminalOut;
        terminalWidth = width;
        if (terminalErr != null) {
            err = terminalErr;
        }
    }

    /** Sends results to a file, or to standard output if the path is null. */
    void redirect(@Nullable Path path) throws IOException {
        PrintWriter next = path == null ? null : open(path);
        close();
        file = next;
    }

    /** Sends the results of one action to a file, and returns what the action returns. */
    boolean redirectDuring(Path path, BooleanSupplier action) throws IOException {
        PrintWriter previous = file;
        try (PrintWriter opened = open(path)) {
            file = opened;
            boolean result = action.getAsBoolean();
            if (opened.checkError()) {
                throw new IOException("cannot write the result to " + path);
            }
            return result;
        } finally {
            file = previous;
        }
    }

    private static PrintWriter open(Path path) throws IOException {
        return new PrintWriter(Files.newBufferedWriter(path, StandardCharsets.UTF_8), false);
    }

    /** Returns the width of {@link #results}; {@link Integer#MAX_VALUE} unless it is a terminal. */
    int width() {
        int width = file == null ? terminalWidth.getAsInt() : 0;
        return width > 0 ? width : Integer.MAX_VALUE;
    }

    void flush() {
        if (file != null) {
            file.flush();
        }
        out.flush();
    }

    /** Closes the file of {@code \o}, if there is one. */
    @Override
    public void close() {
        if (file != null) {
            file.close();
            file = null;
        }
    }
}
