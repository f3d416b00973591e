package io.nextval.server.cli.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.Launcher;
import io.nextval.server.cli.terminal.Streams;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One run of {@code nextval recover} in this JVM: its exit code and what it printed. */
record RecoverRun(int exitCode, String out, String err) {

    /** Without a terminal. */
    static RecoverRun of(Path data, String... more) {
        return run("", false, data, more);
    }

    /** Runs at a terminal, with this text as the user's input. */
    static RecoverRun typed(String text, Path data, String... more) {
        return run(text, true, data, more);
    }

    private static RecoverRun run(String typed, boolean terminal, Path data, String... more) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Streams streams =
                new Streams(
                        new BufferedReader(new StringReader(typed)),
                        new PrintWriter(out),
                        new PrintWriter(err),
                        terminal,
                        terminal,
                        terminal);
        List<String> args = new ArrayList<>(List.of("recover", "--data", data.toString()));
        args.addAll(List.of(more));
        int exitCode = new Launcher(streams).run(args.toArray(String[]::new));
        return new RecoverRun(exitCode, out.toString(), err.toString());
    }

    /** Asserts that the run succeeded, and returns it. */
    RecoverRun done() {
        assertThat(exitCode).as(out + err).isZero();
        return this;
    }
}
