package io.nextval.server.cli.backup;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;

/**
 * Atomically writes a file that only its owner can read. The content goes to a temporary file in
 * the same directory, which is renamed after an fsync.
 */
public final class PrivateFile {
    private PrivateFile() {}

    /** Writes the text. */
    public interface Content {
        void to(Writer out) throws SQLException, IOException;
    }

    /** Replaces any existing file, or leaves it unchanged on failure. */
    public static void write(Path file, Content content) throws SQLException, IOException {
        Path place = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        Path directory = place.resolveSibling("");
        // Like every temporary file, it is accessible only to its owner.
        Path beside = Files.createTempFile(directory, "." + place.getFileName() + ".", ".part");
        beside.toFile().deleteOnExit();
        try {
            try (FileChannel channel = FileChannel.open(beside, StandardOpenOption.WRITE);
                    Writer out =
                            new BufferedWriter(
                                    new OutputStreamWriter(
                                            Channels.newOutputStream(channel),
                                            StandardCharsets.UTF_8))) {
                content.to(out);
                out.flush();
                channel.force(true);
            }
            Files.move(beside, place, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(beside);
        }
    }

    /** Returns why the file cannot be written; empty if it can. */
    public static String problem(Path file) {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            return "it is not a regular file";
        }
        Path directory = file.toAbsolutePath().getParent();
        if (directory == null || !Files.isDirectory(directory)) {
            return "there is no directory " + directory;
        }
        return Files.isWritable(directory) ? "" : "its directory is not writable";
    }
}
