package io.nextval.server.text;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Reads text files in UTF-8 or UTF-16, with or without a byte-order mark. All user-supplied files
 * are read through this class. Any other encoding causes an {@link UnreadableTextException} that
 * names it, unless the caller specifies the encoding. A file or a stream that is compressed with
 * gzip is decompressed, whatever its name; if it is damaged, none of it is returned.
 */
public final class TextFile {
    private TextFile() {}

    /** Opens a file and detects its encoding. */
    public static BufferedReader open(Path file) throws IOException {
        return strict(bytes(file), file.toString());
    }

    /**
     * Opens a file of a command that has an option {@code --encoding}.
     *
     * @param encoding the option's value, which a byte-order mark overrides; null to detect it
     */
    public static BufferedReader open(Path file, @Nullable Charset encoding) throws IOException {
        TextReader.Mode mode = TextReader.Mode.STRICT_WITH_OPTION;
        return new LineReader(
                new TextReader(bytes(file), file.toString(), encoding, mode), file.toString());
    }

    /**
     * Reads text that contains binary data, such as images in a dump. A byte that is invalid in the
     * encoding becomes U+DC00 + byte, an unpaired surrogate that no valid text contains.
     */
    public static Reader withBytes(InputStream in, String name, @Nullable Charset encoding) {
        return new TextReader(in, name, encoding, TextReader.Mode.KEEP_BYTES);
    }

    /** Opens a file or a pipe; the stream of {@link Files} seeks, which a pipe refuses. */
    public static InputStream bytes(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class).isOther()
                ? new GzipInput(new FileInputStream(file.toFile()), null, file.toString())
                : new GzipInput(Files.newInputStream(file), file, file.toString());
    }

    /**
     * Whether a regular file is compressed, so that {@link #bytes} returns other bytes than it has.
     */
    public static boolean isCompressed(Path file) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            return GzipInput.begins(in);
        }
    }

    /** Opens a text stream that returns the available input without waiting for more. */
    public static BufferedReader buffered(InputStream in, String name) {
        return strict(new GzipInput(in, null, name), name);
    }

    private static BufferedReader strict(InputStream in, String name) {
        return new LineReader(new TextReader(in, name, null, TextReader.Mode.STRICT), name);
    }

    /** Returns the first line of a file that holds a secret; empty if there is none. */
    public static String firstLine(Path file) throws IOException {
        try (BufferedReader reader = open(file)) {
            String line = reader.readLine();
            return line == null ? "" : line;
        }
    }
}
