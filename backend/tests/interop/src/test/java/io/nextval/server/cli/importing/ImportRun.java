package io.nextval.server.cli.importing;

import io.nextval.server.cli.Launcher;
import io.nextval.server.cli.terminal.Streams;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One run of {@code nextval import} in this JVM: its exit code and what it printed. */
public record ImportRun(int exitCode, String out, String err) {
    static ImportRun of(String from, String to, String... more) {
        return command(
                Stream.concat(Stream.of("import", "--from", from, "--to", to), Stream.of(more))
                        .toArray(String[]::new));
    }

    /** Any other command. */
    public static ImportRun command(String... args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Streams streams =
                new Streams(
                        new BufferedReader(new StringReader("")),
                        new PrintWriter(out),
                        new PrintWriter(err));

        int exitCode = new Launcher(streams).run(args);
        return new ImportRun(exitCode, out.toString(), err.toString());
    }

    /**
     * The line of the table about a sequence, with one space between words, and with the remark
     * that follows the table.
     */
    String line(String sequence) {
        String row = first(line -> line.contains("| " + sequence + " |"), sequence);
        if (!row.endsWith(": see below")) {
            return row;
        }
        String action = first(line -> line.startsWith(sequence + ": "), sequence);
        return row.substring(0, row.lastIndexOf("| ") + 2)
                + action.substring(sequence.length() + 2);
    }

    private String first(Predicate<String> wanted, String sequence) {
        return out.lines()
                .map(line -> line.strip().replaceAll(" +", " "))
                .filter(wanted)
                .findFirst()
                .orElse("no line about " + sequence + " in\n" + out + err);
    }
}
