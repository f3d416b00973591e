package io.nextval.server.cli.spill;

import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * A list that is written once, and then read in order. A short one stays in memory; a longer one
 * goes to a temporary file that only the user can read. Not thread-safe.
 */
public final class SpillFile<T> implements Iterable<T>, Closeable {
    private static final int MEMORY_BYTES_MAX = 1 << 18;

    /** Items are stored in blocks, because the streams take a lock for each call. */
    private static final int BLOCK_BYTES = 1 << 13;

    private final Codec<T> codec;
    private final List<Closeable> readers = new ArrayList<>();
    private ByteArrayOutputStream memory = new ByteArrayOutputStream();
    private DataOutputStream out = new DataOutputStream(memory);
    private @Nullable Path file;
    private ByteBuffer block = ByteBuffer.allocate(256);
    private long size;

    public SpillFile(Codec<T> codec) {
        this.codec = codec;
    }

    public void add(T item) {
        int start = block.position();
        try {
            codec.write(block, item);
        } catch (BufferOverflowException e) {
            block = ByteBuffer.allocate(2 * block.capacity()).put(block.array(), 0, start);
            add(item);
            return;
        }
        size++;
        if (block.position() >= BLOCK_BYTES) {
            writeBlock();
        }
    }

    private void writeBlock() {
        try {
            out.writeInt(block.position());
            out.write(block.array(), 0, block.position());
            block.clear();
            if (file == null && memory.size() > MEMORY_BYTES_MAX) {
                Path created = Files.createTempFile("nextval-", ".tmp");
                created.toFile().deleteOnExit();
                file = created;
                out =
                        new DataOutputStream(
                                new BufferedOutputStream(Files.newOutputStream(created)));
                memory.writeTo(out);
                memory = new ByteArrayOutputStream(0);
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }

    public long size() {
        return size;
    }

    @Override
    public Iterator<T> iterator() {
        if (block.position() > 0) {
            writeBlock();
        }
        DataInputStream in = open();
        return new Iterator<>() {
            private ByteBuffer items = ByteBuffer.allocate(0);
            private long left = size;

            @Override
            public boolean hasNext() {
                return left > 0;
            }

            @Override
            public T next() {
                if (left-- <= 0) {
                    throw new NoSuchElementException();
                }
                try {
                    if (!items.hasRemaining()) {
                        byte[] bytes = new byte[in.readInt()];
                        in.readFully(bytes);
                        items = ByteBuffer.wrap(bytes);
                    }
                    return codec.read(items);
                } catch (IOException e) {
                    throw failed(e);
                }
            }
        };
    }

    private DataInputStream open() {
        try {
            out.flush();
            InputStream in =
                    file == null
                            ? new ByteArrayInputStream(memory.toByteArray())
                            : new BufferedInputStream(Files.newInputStream(file));
            readers.add(in);
            return new DataInputStream(in);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    static StartupException failed(IOException e) {
        return new StartupException(
                StartupException.EXIT_FAILURE,
                "cannot use a temporary file in "
                        + System.getProperty("java.io.tmpdir")
                        + ": "
                        + e.getMessage()
                        + "; free some space, or set NEXTVAL_JAVA_OPTS=-Djava.io.tmpdir=DIRECTORY",
                e);
    }

    @Override
    public void close() {
        try {
            for (Closeable reader : readers) {
                reader.close();
            }
            out.close();
            if (file != null) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }
}
