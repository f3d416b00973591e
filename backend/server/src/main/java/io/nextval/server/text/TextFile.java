package io.nextval.server.text;

import org.jspecify.annotations.Nullable;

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
 * Text that people wrote or saved, in whatever way their system does: UTF-8 and UTF-16, with a
 * byte-order mark or without one. All files of users are read by this class. Text in another
 * encoding is an {@link UnreadableTextException} that names it, unless the caller was told which it
 * is.
 */
public final class TextFile {
    private TextFile() {}

    /** Opens a file whose encoding is found out. */
    public static BufferedReader open(Path file) throws IOException {
        return buffered(bytes(file), file.toString());
    }

    /**
     * Opens a file of a command that has an option {@code --encoding}.
     *
     * @param encoding what the option says; a byte-order mark says it better. Null to find out
     */
    public static BufferedReader open(Path file, @Nullable Charset encoding) throws IOException {
        TextReader.Mode mode = TextReader.Mode.STRICT_WITH_OPTION;
        return new BufferedReader(new TextReader(bytes(file), file.toString(), encoding, mode));
    }

    /**
     * Reads text with foreign bytes in it, such as pictures in a dump. A byte that is no text in
     * the file's encoding becomes the character U+DC00 + byte, which no text has.
     */
    public static Reader withBytes(InputStream in, String name, @Nullable Charset encoding) {
        return new TextReader(in, name, encoding, TextReader.Mode.KEEP_BYTES);
    }

    /** Opens a file or a pipe; the stream of {@link Files} seeks, which a pipe refuses. */
    public static InputStream bytes(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class).isOther()
                ? new FileInputStream(file.toFile())
                : Files.newInputStream(file);
    }

    /** A stream of text. It gives what has come, and does not wait for more. */
    public static BufferedReader buffered(InputStream in, String name) {
        return new BufferedReader(new TextReader(in, name, null, TextReader.Mode.STRICT));
    }

    /** The first line of a file with a secret; empty if there is none. */
    public static String firstLine(Path file) throws IOException {
        try (BufferedReader reader = open(file)) {
            String line = reader.readLine();
            return line == null ? "" : line;
        }
    }
}
