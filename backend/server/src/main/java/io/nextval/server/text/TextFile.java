package io.nextval.server.text;

import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * Opens the text files that users supply. The encoding is that of the byte-order mark, else the one
 * that the caller specifies, else UTF-8. A file whose name ends in {@code .gz} is decompressed.
 * Anything else causes an {@link UnreadableTextException}.
 */
public final class TextFile {
    /** Stands for bytes that cannot be decoded. Valid text has it only after a high surrogate. */
    public static final char UNDECODABLE = '\uDC00';

    /** A NUL among this many first characters shows that a file is not text. */
    public static final int NUL_FREE_CHARS = 512;

    private static final int BLOCK_BYTES = 1 << 16;

    /** Text compresses to between a third and a fiftieth, and one repeated byte to under 1/200. */
    private static final int RATIO_MAX = 200;

    /** Content up to this size may have any ratio. */
    private static final long GRACE_BYTES = 256L << 20;

    private record Version(Path file, long bytes, FileTime modified) {}

    /** The compressed file that passed the check last. A restore opens its dump many times. */
    private static volatile @Nullable Version checked;

    private TextFile() {}

    public static BufferedReader open(Path file) throws IOException {
        return buffered(bytes(file), file.toString());
    }

    /**
     * Opens a file of a command that has an option {@code --encoding}.
     *
     * @param encoding the option's value; null if it is absent
     */
    public static BufferedReader open(Path file, @Nullable Charset encoding) throws IOException {
        return buffered(bytes(file), file.toString(), encoding);
    }

    /** Reads a stream as {@link #open(Path)} reads a file, but not before the caller does. */
    public static BufferedReader buffered(InputStream in, String name) {
        return new CheckedReader(in, () -> withBytes(in, null), name, "").buffered();
    }

    /** Reads a stream as {@link #open(Path, Charset)} reads a file. */
    public static BufferedReader buffered(InputStream in, String name, @Nullable Charset encoding) {
        String option = ", or specify its encoding, such as --encoding windows-1252";
        return new CheckedReader(in, () -> withBytes(in, encoding), name, option).buffered();
    }

    /** Reads a terminal, where the wait for a byte-order mark would hold back a short answer. */
    public static BufferedReader typed(InputStream in, String name) {
        return new CheckedReader(in, () -> decode(in, StandardCharsets.UTF_8), name, "").buffered();
    }

    /**
     * Reads text that may contain binary data, such as images in a dump. Bytes that are invalid in
     * the encoding become {@link #UNDECODABLE}.
     */
    public static Reader withBytes(InputStream in, @Nullable Charset encoding) throws IOException {
        BOMInputStream text =
                BOMInputStream.builder()
                        .setInputStream(in)
                        .setByteOrderMarks(
                                ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                        .get();
        Charset unmarked = encoding == null ? StandardCharsets.UTF_8 : encoding;
        return decode(text, text.hasBOM() ? Charset.forName(text.getBOMCharsetName()) : unmarked);
    }

    /** Whether a part of what {@link #withBytes} has read had invalid bytes. */
    public static boolean hasUndecodable(CharSequence text) {
        for (int i = 0; i < text.length(); i++) {
            if (isUndecodable(i == 0 ? ' ' : text.charAt(i - 1), text.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    static boolean isUndecodable(char before, char c) {
        return c == UNDECODABLE && !Character.isHighSurrogate(before);
    }

    private static Reader decode(InputStream in, Charset encoding) {
        return new InputStreamReader(
                in,
                encoding.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .onUnmappableCharacter(CodingErrorAction.REPLACE)
                        .replaceWith(String.valueOf(UNDECODABLE)));
    }

    /** Opens a file or a pipe; the stream of {@link Files} seeks, which a pipe refuses. */
    public static InputStream bytes(Path file) throws IOException {
        if (isCompressed(file)) {
            checkGzip(file);
            return new GZIPInputStream(Files.newInputStream(file), BLOCK_BYTES);
        }
        return Files.readAttributes(file, BasicFileAttributes.class).isOther()
                ? new FileInputStream(file.toFile())
                : Files.newInputStream(file);
    }

    /** Whether {@link #bytes} decompresses the file. */
    public static boolean isCompressed(Path file) {
        return file.toString().endsWith(".gz") && Files.isRegularFile(file);
    }

    /** The checksum of gzip is at its end, and a caller may act on the first line. */
    private static void checkGzip(Path file) throws IOException {
        Version version =
                new Version(file.toRealPath(), Files.size(file), Files.getLastModifiedTime(file));
        if (version.equals(checked)) {
            return;
        }
        long bytesMax = Math.max(GRACE_BYTES, RATIO_MAX * version.bytes());
        try (InputStream bytes = Files.newInputStream(file);
                InputStream text = new GZIPInputStream(bytes, BLOCK_BYTES)) {
            if (IOUtils.skip(text, bytesMax + 1) > bytesMax) {
                throw new UnreadableTextException(
                        file
                                + " expands to more than "
                                + RATIO_MAX
                                + " times its size, so none of it was used. If it is the right"
                                + " file, decompress it with gunzip first");
            }
        } catch (EOFException e) {
            throw new UnreadableTextException(
                    file
                            + " is a truncated gzip file, so none of it was used. Copy it again, or"
                            + " use another copy");
        } catch (ZipException e) {
            throw new UnreadableTextException(
                    file
                            + " is a damaged gzip file ("
                            + e.getMessage()
                            + "), so none of it was used. Copy it again in binary mode, or use"
                            + " another copy. If it is not compressed, remove .gz from its name");
        }
        checked = version;
    }

    /** Returns the first line of a file that holds a secret; empty if there is none. */
    public static String firstLine(Path file) throws IOException {
        try (BufferedReader reader = open(file)) {
            String line = reader.readLine();
            return line == null ? "" : line;
        }
    }
}
