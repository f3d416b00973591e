package io.nextval.server.cli.files;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.zip.GZIPOutputStream;

/**
 * Atomically writes a file that only its owner can read. The content goes to a temporary file in
 * the same directory, which is renamed after an fsync.
 */
public final class PrivateFile {
    private static final int BLOCK_BYTES = 1 << 16;

    private PrivateFile() {}

    /** Writes the text. */
    public interface Content {
        void to(Writer out) throws SQLException, IOException;
    }

    /** Replaces any existing file, or leaves it unchanged on failure. */
    public static void write(Path file, Content content) throws SQLException, IOException {
        write(file, false, content);
    }

    /** As {@link #write(Path, Content)}, and compresses the text with gzip on request. */
    public static void write(Path file, boolean compressed, Content content)
            throws SQLException, IOException {
        Path place = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        Path directory = place.resolveSibling("");
        Path beside;
        try {
            // Like every temporary file, it is accessible only to its owner.
            beside = Files.createTempFile(directory, "." + place.getFileName() + ".", ".part");
        } catch (IOException e) {
            throw refused(e);
        }
        beside.toFile().deleteOnExit();
        try {
            try (FileChannel channel = FileChannel.open(beside, StandardOpenOption.WRITE)) {
                OutputStream bytes = new Durable(channel);
                try (Writer out =
                        new BufferedWriter(
                                new OutputStreamWriter(
                                        compressed
                                                ? new GZIPOutputStream(bytes, BLOCK_BYTES)
                                                : bytes,
                                        StandardCharsets.UTF_8))) {
                    content.to(out);
                }
            }
            Files.move(beside, place, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(beside);
        }
        try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
            names.force(true);
        } catch (IOException e) {
            // Windows cannot open a directory, and some file systems cannot fsync one.
        }
    }

    /**
     * Tells a failure of this volume from that of a temporary file elsewhere. The script
     * nextval-backup deletes older dumps only after these words.
     */
    private static IOException refused(IOException e) {
        String reason =
                e instanceof FileSystemException failed && failed.getReason() != null
                        ? failed.getReason()
                        : e.getMessage();
        return new IOException(
                "its volume refused the data ("
                        + reason
                        + "); free space there, or choose another directory",
                e);
    }

    /** Writes to a file, and forces it to the disk on {@link #close}. */
    private static final class Durable extends OutputStream {
        private final FileChannel channel;

        Durable(FileChannel channel) {
            this.channel = channel;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            try {
                for (ByteBuffer rest = ByteBuffer.wrap(bytes, from, length);
                        rest.hasRemaining(); ) {
                    channel.write(rest);
                }
            } catch (IOException e) {
                throw refused(e);
            }
        }

        @Override
        public void close() throws IOException {
            try {
                channel.force(true);
            } catch (IOException e) {
                throw refused(e);
            }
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
