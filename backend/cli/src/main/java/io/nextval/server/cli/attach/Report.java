package io.nextval.server.cli.attach;

import io.nextval.server.cli.terminal.Streams;

import java.util.List;

/**
 * Prints the sections of a run.
 *
 * @param suffix follows each title, and names the table if there are several
 */
record Report(Streams streams, String suffix) {
    void title(String title) {
        streams.report("== " + title + suffix);
    }

    void line(String line) {
        streams.report(line);
    }

    /** Prints nothing without lines. */
    void section(String title, List<String> lines) {
        if (!lines.isEmpty()) {
            title(title);
            lines.forEach(streams::report);
            streams.report("");
        }
    }
}
