package io.nextval.server.cli.importing.source;

import io.nextval.server.cli.connect.ShownUrl;
import io.nextval.server.cli.importing.migrations.MigrationFolder;
import io.nextval.server.cli.importing.script.Dump;
import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.terminal.ProgressBar;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;
import io.nextval.server.text.TextFile;

import org.jspecify.annotations.Nullable;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * The dump file or folder of migrations that {@code import} reads. Shows a progress bar for a file
 * if standard error is a terminal.
 */
public record ImportFile(Path path, @Nullable Charset encoding, @Nullable Dialect dialect) {
    private static final long MEGABYTE = 1_000_000;

    /** The file or folder that {@code --from} names; null if it is the URL of a database. */
    public static @Nullable Path path(String from) {
        if (from.isBlank() || from.matches("(?is)(jdbc:|[a-z][a-z0-9+]+://).*")) {
            return null;
        }
        Path path;
        try {
            path = Path.of(from.equals("-") ? "/dev/stdin" : from);
        } catch (InvalidPathException e) {
            return null;
        }
        String problem =
                "does not exist; --from takes a file, or a URL such as jdbc:postgresql://…";
        if (Files.exists(path.resolve("toc.dat"))) {
            problem =
                    "is a pg_dump archive; pg_restore -f dump.sql "
                            + path
                            + " converts it to plain SQL";
        } else if (Files.exists(path)) {
            problem = Files.isReadable(path) ? "" : "cannot be read";
        }
        if (!problem.isEmpty()) {
            throw StartupException.usage(
                    "the file "
                            + (Files.exists(path) ? path : ShownUrl.orPath(from))
                            + " "
                            + problem);
        }
        return path;
    }

    public Dump read(InputStream file, boolean columns, Streams streams) throws IOException {
        long size =
                Files.isRegularFile(path) && !TextFile.isCompressed(path) ? Files.size(path) : -1;
        ProgressBar bar =
                streams.errTerminal()
                        ? new ProgressBar(streams.err(), "MB", size / MEGABYTE)
                        : null;
        try (InputStream in = new ProgressStream(file, bar)) {
            return Dump.read(in, path.toString(), encoding, dialect, columns);
        } finally {
            if (bar != null) {
                bar.clear();
            }
        }
    }

    /** Reads the folder of migrations, and tells the user which of its files count. */
    public Dump readFolder(boolean columns, Streams streams) throws IOException {
        MigrationFolder folder = MigrationFolder.of(path, encoding);
        Dump dump = folder.read(encoding, dialect, columns);
        streams.warn(folder.summary());
        if (!folder.notices().isEmpty()) {
            streams.warn("Check whether one of the following files defines a sequence.");
        }
        folder.notices().forEach(streams::warn);
        return dump;
    }

    /** Reports the bytes read to a progress bar. */
    private static final class ProgressStream extends FilterInputStream {
        private final @Nullable ProgressBar bar;
        private long bytes;

        ProgressStream(InputStream in, @Nullable ProgressBar bar) {
            super(in);
            this.bar = bar;
        }

        @Override
        public int read(byte[] target, int from, int length) throws IOException {
            int count = super.read(target, from, length);
            bytes += Math.max(0, count);
            if (bar != null) {
                bar.update(bytes / MEGABYTE);
            }
            return count;
        }
    }
}
