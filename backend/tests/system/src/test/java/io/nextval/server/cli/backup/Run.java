package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.Launcher;
import io.nextval.server.cli.terminal.Streams;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;

/** One run of a command in this JVM: its exit code and what it printed. */
public record Run(int exitCode, String out, String err) {
    public static Run of(String... args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Streams streams =
                new Streams(
                        new BufferedReader(new StringReader("")),
                        new PrintWriter(out),
                        new PrintWriter(err));
        int exitCode = new Launcher(streams).run(args);
        return new Run(exitCode, out.toString(), err.toString());
    }

    /** The same run, which must have ended well. */
    public Run done() {
        assertThat(exitCode).as(out + err).isZero();
        return this;
    }
}
