package io.nextval.server.cli.backup;

import io.nextval.server.config.StartupException;
import io.nextval.server.text.TextFile;

import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The first and the last line of a dump. The last has the SHA-256 of all lines before it. A dump
 * that was cut off or changed is not loaded, because a sequence that it lacks would later restart
 * from its first value.
 *
 * <p>The checksum is that of the text in UTF-8 without carriage returns, so it survives a copy that
 * changes the encoding or the line ends. Dumps of earlier releases have none.
 */
public final class DumpMarks {
    static final String FIRST = "-- Nextval dump, ";
    static final String LAST = "-- End of the Nextval dump: ";

    /** Ends the first line of a dump that has a checksum. */
    static final String CHECKED = "; with checksum";

    static final String CHECKSUM = "; SHA-256 ";

    /** Begins the comment that has the id of the dumped cluster. */
    public static final String CLUSTER = "-- Cluster: ";

    /** What every restore and recovery tells the operator. */
    public static final String LOST_KEYS =
            "If clients use idempotency keys, load them from the application's table with nextval reconcile before the clients resume. An idempotency key that was first used after %s is unknown here, and would get a new number: see docs/reference/disasters.md#reconcile.";

    /** The message for loading a dump whose margin is {@link DumpMargin.Kind#INCOMPLETE}. */
    public static final String ADDED_MARGIN =
            "The statements of this dump of an earlier release skip too few values, so the load gives sequences of ids the default margin, usually a distance of ten million: see docs/reference/disasters.md#the-margin.";

    /** No mark is longer, in any encoding. */
    private static final int BYTES_MAX = 512;

    private DumpMarks() {}

    /**
     * True if the file is a dump of Nextval.
     *
     * @throws StartupException if it is an incomplete or modified dump
     */
    public static boolean isDump(Path path, @Nullable Charset encoding) throws IOException {
        return Files.isRegularFile(path) && check(path, path.toString(), encoding);
    }

    private static boolean check(Path path, String name, @Nullable Charset encoding)
            throws IOException {
        byte[] first;
        try (InputStream in = TextFile.bytes(path)) {
            first = in.readNBytes(BYTES_MAX);
        }
        String head = text(first, new byte[0], encoding);
        String end = text(first, tail(path), encoding).stripTrailing();
        String last = end.substring(end.lastIndexOf('\n') + 1);
        boolean hasChecksum = last.startsWith(LAST) && last.contains(CHECKSUM);
        if (!begins(head) && !hasChecksum) {
            return false;
        } else if (!last.startsWith(LAST)) {
            throw StartupException.usage(
                    name
                            + " is a truncated dump: sequences are missing. Use a complete dump,"
                            + " which ends with the line \""
                            + LAST
                            + "…\"");
        } else if ((hasChecksum || head.contains(CHECKED))
                && !last.endsWith(CHECKSUM + checksum(path, encoding))) {
            throw StartupException.usage(
                    name
                            + " is a damaged dump: it does not match its checksum, so nothing was loaded. Use another copy. If you edited it on purpose, delete its first and last line and run it with nextval sql -f. The sequences then skip only the margin in its first line, so move them forward yourself");
        }
        return true;
    }

    private static boolean begins(String head) {
        return head.stripLeading().startsWith(FIRST);
    }

    /** Returns the checksum of everything before the last line. */
    private static String checksum(Path path, @Nullable Charset encoding) throws IOException {
        ChecksumWriter text = new ChecksumWriter(Writer.nullWriter());
        try (BufferedReader in = TextFile.open(path, encoding)) {
            StringBuilder held = new StringBuilder();
            char[] block = new char[1 << 16];
            for (int read = in.read(block); read >= 0; read = in.read(block)) {
                int passed = Math.max(0, held.append(block, 0, read).length() - BYTES_MAX);
                text.append(held, 0, passed);
                held.delete(0, passed);
            }
            text.append(held, 0, Math.max(0, held.lastIndexOf(LAST)));
        }
        return text.checksum();
    }

    /**
     * Whether a stream begins as a dump does. The stream must support {@code mark}; its position is
     * unchanged.
     */
    public static boolean begins(InputStream in, @Nullable Charset encoding) throws IOException {
        in.mark(BYTES_MAX);
        byte[] head = in.readNBytes(BYTES_MAX);
        in.reset();
        return begins(text(head, new byte[0], encoding));
    }

    /**
     * Spools the text to a file if it is a dump; otherwise returns null. A dump is read to its end
     * and checked, since a stream cannot be read twice. This method does not wait for the rest of
     * any other text.
     *
     * @return a temporary file with the dump in UTF-8, which the caller deletes
     */
    public static @Nullable Path spooled(BufferedReader in, String name) throws IOException {
        in.mark(FIRST.length() + 1);
        int same = 0;
        while (same < FIRST.length() && in.read() == FIRST.charAt(same)) {
            same++;
        }
        in.reset();
        return same < FIRST.length() ? null : spool(in, name);
    }

    /** Returns the id of the dumped cluster; empty if the dump does not record it. */
    public static String clusterId(Path dump, @Nullable Charset encoding) throws IOException {
        try (BufferedReader text = TextFile.open(dump, encoding)) {
            for (String line = text.readLine();
                    line != null && line.startsWith("--");
                    line = text.readLine()) {
                if (line.startsWith(CLUSTER)) {
                    return line.substring(CLUSTER.length()).strip();
                }
            }
        }
        return "";
    }

    /** Copies a dump to a private temporary file in UTF-8, and checks it. */
    public static Path spool(Reader in, String name) throws IOException {
        Path copy = Files.createTempFile("nextval-dump-", ".sql");
        copy.toFile().deleteOnExit();
        try (Writer out = Files.newBufferedWriter(copy)) {
            in.transferTo(out);
        }
        check(copy, name, null);
        return copy;
    }

    /** The last bytes of a file. A compressed file is read to its end for them. */
    private static byte[] tail(Path path) throws IOException {
        if (!TextFile.isCompressed(path)) {
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
                byte[] tail = new byte[(int) Math.min(BYTES_MAX, file.length())];
                file.seek(file.length() - tail.length);
                file.readFully(tail);
                return tail;
            }
        }
        byte[] block = new byte[1 << 16];
        int kept = 0;
        try (InputStream in = TextFile.bytes(path)) {
            for (int read = 0; read >= 0; read = in.read(block, kept, block.length - kept)) {
                int filled = kept + read;
                kept = Math.min(filled, BYTES_MAX);
                System.arraycopy(block, filled - kept, block, 0, kept);
            }
        }
        return Arrays.copyOf(block, kept);
    }

    /** Decodes the first bytes of a file, which have its byte-order mark, and later ones. */
    private static String text(byte[] first, byte[] later, @Nullable Charset encoding)
            throws IOException {
        InputStream bytes =
                new SequenceInputStream(
                        new ByteArrayInputStream(first), new ByteArrayInputStream(later));
        return IOUtils.toString(TextFile.withBytes(bytes, encoding));
    }
}
