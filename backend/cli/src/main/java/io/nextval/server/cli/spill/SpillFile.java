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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * A list that is written once, and then read in order. A short one stays in memory; a longer one
 * goes to a temporary file that only the user can read. One thread.
 */
public final class SpillFile<T> implements Iterable<T>, Closeable {
    private static final int MEMORY_BYTES_MAX = 1 << 18;

    private final Codec<T> codec;
    private final List<Closeable> readers = new ArrayList<>();
    private ByteArrayOutputStream memory = new ByteArrayOutputStream();
    private DataOutputStream out = new DataOutputStream(memory);
    private @Nullable Path file;
    private long size;

    public SpillFile(Codec<T> codec) {
        this.codec = codec;
    }

    public void add(T item) {
        try {
            codec.write(out, item);
            size++;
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
        DataInputStream in = open();
        return new Iterator<>() {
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
                    return codec.read(in);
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

    private static StartupException failed(IOException e) {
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
