package io.nextval.server.cli.console;

import io.nextval.server.cli.backup.DumpMarks;
import io.nextval.server.cli.terminal.ProgressBar;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;
import io.nextval.server.text.TextFile;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Runs a file of {@code nextval sql -f}, and reports its progress and outcome. */
public final class ScriptFile {
    private static final Path STANDARD_INPUT = Path.of("-");
    private static final int BLOCK_CHARS = 1 << 13;

    private final Path file;
    private final @Nullable Charset encoding;
    private final Streams streams;

    public ScriptFile(Path file, @Nullable Charset encoding, Streams streams) {
        this.file = file;
        this.encoding = encoding;
        this.streams = streams;
    }

    /** Refuses files that cannot be read to their end, before anything is run. */
    public static void check(List<Path> files, @Nullable Charset encoding) throws IOException {
        for (Path file : files) {
            if (!file.equals(STANDARD_INPUT) && !Files.isReadable(file)) {
                throw StartupException.usage(
                        "the file "
                                + file
                                + (Files.exists(file) ? " cannot be read" : " does not exist"));
            }
            if (Files.isRegularFile(file)) {
                DumpMarks.isDump(file, encoding);
                try (BufferedReader reader = TextFile.open(file, encoding)) {
                    char[] block = new char[BLOCK_CHARS];
                    while (reader.read(block) >= 0) {
                        // Reading only validates the encoding.
                    }
                }
            }
        }
    }

    /** Runs the whole file; returns false if no further input should run. */
    public boolean run(SqlSession session, ScriptRun run) throws IOException {
        long started = System.nanoTime();
        ProgressBar bar = null;
        if (streams.errTerminal()) {
            ProgressBar shown = new ProgressBar(streams.err(), count());
            run.afterEach(() -> shown.update(run.done()));
            session.beforePrinting(shown::clear);
            bar = shown;
        }
        boolean more;
        if (file.equals(STANDARD_INPUT)) {
            more = run.runChecked(streams.in(), null);
        } else {
            try (BufferedReader reader = TextFile.open(file, encoding)) {
                more = run.runChecked(reader, file.toString());
            }
        }
        if (bar != null) {
            bar.clear();
            session.beforePrinting(() -> {});
        }
        if (bar != null || run.failed() > 0) {
            double seconds = (System.nanoTime() - started) / 1e9;
            streams.err()
                    .printf(
                            Locale.ROOT,
                            "%s: %d statements, %d failed, %.1f s (%.0f/s)%n",
                            file,
                            run.done(),
                            run.failed(),
                            seconds,
                            run.done() / seconds);
        }
        return more;
    }

    private long count() throws IOException {
        if (!Files.isRegularFile(file)) {
            return -1;
        }
        try (BufferedReader reader = TextFile.open(file, encoding)) {
            return ScriptRun.count(reader);
        }
    }
}
