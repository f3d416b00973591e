package io.nextval.server.text;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * Decompresses a stream if it begins as gzip does, and passes any other through. It reads nothing
 * before its caller does. Not thread-safe.
 *
 * <p>The checksum of gzip is at its end, and a caller may act on the first line. So compressed
 * input is checked to its end before its first byte is returned. A pipe cannot be read twice, and
 * is copied to a private temporary file for that.
 */
final class GzipInput extends InputStream {
    private static final int BLOCK_BYTES = 1 << 16;

    /** Text compresses to between a third and a fiftieth, and one repeated byte to under 1/200. */
    private static final int RATIO_MAX = 200;

    /** Content up to this size may have any ratio. */
    private static final long GRACE_BYTES = 256L << 20;

    private record Version(Path file, long bytes, FileTime modified) {}

    /** The file that passed the check last. A restore opens its dump many times. */
    private static volatile @Nullable Version checked;

    private final InputStream source;
    private final @Nullable Path file;
    private final String name;
    private @Nullable InputStream content;

    /**
     * Wraps a stream.
     *
     * @param file the regular file that the stream reads; null if it is something else
     */
    GzipInput(InputStream source, @Nullable Path file, String name) {
        this.source = new BufferedInputStream(source);
        this.file = file;
        this.name = name;
    }

    /** Whether a stream, which must support {@code mark}, begins as gzip does. */
    static boolean begins(InputStream in) throws IOException {
        in.mark(2);
        boolean gzip = in.read() == 0x1F && in.read() == 0x8B;
        in.reset();
        return gzip;
    }

    private InputStream content() throws IOException {
        if (content == null) {
            content = !begins(source) ? source : file == null ? fromPipe() : fromFile(file);
        }
        return content;
    }

    private InputStream fromFile(Path path) throws IOException {
        Version version =
                new Version(path.toRealPath(), Files.size(path), Files.getLastModifiedTime(path));
        if (!version.equals(checked)) {
            check(path);
            checked = version;
        }
        return new GZIPInputStream(source, BLOCK_BYTES);
    }

    private InputStream fromPipe() throws IOException {
        Path copy = Files.createTempFile("nextval-input-", ".gz");
        copy.toFile().deleteOnExit();
        try (OutputStream out = Files.newOutputStream(copy)) {
            source.transferTo(out);
        }
        check(copy);
        return new GZIPInputStream(
                Files.newInputStream(copy, StandardOpenOption.DELETE_ON_CLOSE), BLOCK_BYTES);
    }

    private void check(Path compressed) throws IOException {
        try (SeekableByteChannel bytes = Files.newByteChannel(compressed);
                InputStream text =
                        new GZIPInputStream(Channels.newInputStream(bytes), BLOCK_BYTES)) {
            byte[] block = new byte[BLOCK_BYTES];
            long total = 0;
            for (int count = 0; count >= 0; count = text.read(block)) {
                total += count;
                if (total > GRACE_BYTES && total / RATIO_MAX > bytes.position()) {
                    throw new UnreadableTextException(
                            name
                                    + " expands to more than "
                                    + RATIO_MAX
                                    + " times its size, so none of it was used. If it is the right file, decompress it with gunzip first");
                }
            }
        } catch (EOFException e) {
            throw new UnreadableTextException(
                    name
                            + " is a truncated gzip file, so none of it was used. Copy it again, or"
                            + " use another copy");
        } catch (ZipException e) {
            throw new UnreadableTextException(
                    name
                            + " is a damaged gzip file ("
                            + e.getMessage()
                            + "), so none of it was used. Copy it again in binary mode, or use"
                            + " another copy");
        }
    }

    @Override
    public int read() throws IOException {
        return content().read();
    }

    @Override
    public int read(byte[] target, int from, int length) throws IOException {
        return content().read(target, from, length);
    }

    @Override
    public int available() throws IOException {
        return (content == null ? source : content).available();
    }

    @Override
    public void close() throws IOException {
        try (source) {
            if (content != null) {
                content.close();
            }
        }
    }
}
