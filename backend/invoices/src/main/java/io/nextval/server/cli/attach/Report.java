package io.nextval.server.cli.attach;

import io.nextval.server.cli.terminal.Streams;

import java.util.List;

/**
 * Prints the sections of a run.
 *
 * @param showsSql whether it prints the details too
 * @param suffix follows each title, and names the table if there are several
 */
record Report(Streams streams, boolean showsSql, String suffix) {
    void line(String line) {
        streams.report(line);
    }

    /** Prints a line only with {@code --show-sql}. */
    void detail(String line) {
        if (showsSql) {
            line(line);
        }
    }

    /** Prints a section only with {@code --show-sql}. */
    void details(String title, List<String> lines) {
        if (showsSql) {
            section(title, lines);
        }
    }

    /** Prints nothing without lines. */
    void section(String title, List<String> lines) {
        if (!lines.isEmpty()) {
            streams.report("== " + title + suffix);
            lines.forEach(streams::report);
            streams.report("");
        }
    }
}
