package io.nextval.server.consensus.storage;

import io.nextval.wire.codec.ByteReader;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Reads a file of any size through one small buffer. Not thread-safe. */
final class FileWindows implements ByteReader.Windows, Closeable {
    /** Below half of G1's smallest region, so that the buffer is an ordinary object. */
    static final int WINDOW_BYTES = 256 << 10;

    private final FileChannel file;
    private ByteBuffer window;

    FileWindows(Path path, int windowBytes) throws IOException {
        window = ByteBuffer.allocate(windowBytes);
        file = FileChannel.open(path, StandardOpenOption.READ);
    }

    long size() throws IOException {
        return file.size();
    }

    /** As {@link #read}, but throws an {@link UncheckedIOException}. */
    @Override
    public ByteBuffer at(long offset, int bytesMin) {
        try {
            return read(offset, bytesMin);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** At least so many bytes from an offset on, valid until the next call. */
    ByteBuffer read(long offset, int bytesMin) throws IOException {
        window = window.capacity() < bytesMin ? ByteBuffer.allocate(bytesMin) : window.clear();
        while (window.position() < bytesMin) {
            if (file.read(window, offset + window.position()) < 0) {
                throw new EOFException("the file ends at byte " + (offset + window.position()));
            }
        }
        return window.flip();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
