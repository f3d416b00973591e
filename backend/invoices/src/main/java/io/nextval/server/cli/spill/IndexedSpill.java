package io.nextval.server.cli.spill;

import org.jspecify.annotations.Nullable;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Objects;

/**
 * A list of texts that is written once, and then read by index. It is in two temporary files that
 * only the user can read: one has the texts, and the other where each ends. Not thread-safe.
 */
public final class IndexedSpill implements Closeable {
    private static final int CACHED_MAX = 4_096;
    private static final int CACHED_CHARS_MAX = 256;

    private final Part texts = new Part();
    private final Part ends = new Part();
    private final @Nullable Cached[] cache = new Cached[CACHED_MAX];
    private long bytes;
    private int size;

    private record Cached(int index, String text) {}

    private static final class Part {
        final FileChannel channel;
        final DataOutputStream out;

        Part() {
            try {
                channel =
                        FileChannel.open(
                                Files.createTempFile("nextval-", ".tmp"),
                                StandardOpenOption.READ,
                                StandardOpenOption.WRITE,
                                StandardOpenOption.DELETE_ON_CLOSE);
            } catch (IOException e) {
                throw SpillFile.failed(e);
            }
            out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)));
        }

        ByteBuffer read(long position, int length) throws IOException {
            out.flush();
            ByteBuffer buffer = ByteBuffer.allocate(length);
            while (buffer.hasRemaining()) {
                if (channel.read(buffer, position + buffer.position()) < 0) {
                    throw new EOFException("the file was truncated");
                }
            }
            return buffer.flip();
        }
    }

    public void add(String text) {
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        try {
            if (size == 0) {
                ends.out.writeLong(0); // where the first text begins
            }
            texts.out.write(encoded);
            bytes += encoded.length;
            ends.out.writeLong(bytes);
        } catch (IOException e) {
            throw SpillFile.failed(e);
        }
        size++;
    }

    public int size() {
        return size;
    }

    public String get(int index) {
        Cached cached = cache[Objects.checkIndex(index, size) % CACHED_MAX];
        if (cached != null && cached.index() == index) {
            return cached.text();
        }
        try {
            ByteBuffer bounds = ends.read((long) index * Long.BYTES, 2 * Long.BYTES);
            long start = bounds.getLong();
            ByteBuffer encoded = texts.read(start, Math.toIntExact(bounds.getLong() - start));
            String text = StandardCharsets.UTF_8.decode(encoded).toString();
            if (text.length() <= CACHED_CHARS_MAX) {
                cache[index % CACHED_MAX] = new Cached(index, text);
            }
            return text;
        } catch (IOException e) {
            throw SpillFile.failed(e);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            texts.channel.close();
        } finally {
            ends.channel.close();
        }
    }
}
