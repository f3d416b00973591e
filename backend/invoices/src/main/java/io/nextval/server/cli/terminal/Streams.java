package io.nextval.server.cli.terminal;

import io.nextval.server.text.PlainText;
import io.nextval.server.text.TextFile;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/**
 * The standard streams of a command. Output is UTF-8 regardless of the locale.
 *
 * @param terminal whether standard input is a terminal
 * @param outTerminal whether standard output is a terminal
 * @param errTerminal whether standard error is a terminal
 */
public record Streams(
        BufferedReader in,
        PrintWriter out,
        PrintWriter err,
        boolean terminal,
        boolean outTerminal,
        boolean errTerminal) {
    /** Set by bin/nextval, because Java 17 cannot test whether each stream is a terminal. */
    private static final String TERMINAL_PROPERTY = "nextval.terminal";

    /** Streams of which none is a terminal. */
    public Streams(BufferedReader in, PrintWriter out, PrintWriter err) {
        this(in, out, err, false, false, false);
    }

    /** The streams of this process. */
    public static Streams ofProcess() {
        boolean terminal = Boolean.getBoolean(TERMINAL_PROPERTY);
        String name = "the standard input";
        return new Streams(
                terminal ? TextFile.typed(System.in, name) : TextFile.buffered(System.in, name),
                writer(FileDescriptor.out),
                writer(FileDescriptor.err),
                terminal,
                Boolean.getBoolean(TERMINAL_PROPERTY + ".out"),
                Boolean.getBoolean(TERMINAL_PROPERTY + ".err"));
    }

    /** Whether both input and output are terminals, so that a prompt can be shown. */
    public boolean interactive() {
        return terminal && outTerminal;
    }

    /** Prints one line of a report, whatever names it contains; see {@link PlainText}. */
    public void report(String line) {
        out.println(PlainText.oneLine(line));
    }

    /** As {@link #report}, on standard error. */
    public void warn(String line) {
        err.println(PlainText.oneLine(line));
    }

    private static PrintWriter writer(FileDescriptor descriptor) {
        return new PrintWriter(
                new OutputStreamWriter(new FileOutputStream(descriptor), StandardCharsets.UTF_8),
                true);
    }
}
