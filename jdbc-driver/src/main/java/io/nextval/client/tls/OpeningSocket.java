package io.nextval.client.tls;

import io.nextval.wire.WireLimits;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The socket of a connection that is being opened. Until {@link #opened}, it ignores failed writes.
 * A server that rejects a client while the client is still writing has sent its reason, which the
 * next read returns; if there is nothing to read, that read fails. So every write must be followed
 * by a read.
 *
 * <p>It also keeps an unencrypted answer to a TLS handshake, which says why the peer has refused.
 */
public final class OpeningSocket extends Socket {
    private static final int ANSWER_BYTES_MAX =
            WireLimits.LENGTH_BYTES + WireLimits.HANDSHAKE_FRAME_BYTES_MAX;

    // The first byte of a TLS record is its content type.
    private static final int CONTENT_TYPE_MIN = 20;
    private static final int CONTENT_TYPE_MAX = 23;

    private volatile boolean opened;

    // Only the thread that opens the connection writes these.
    private boolean awaitsTls;
    private byte[] plainAnswer = {};

    /** Declares that the peer's first bytes should be TLS. */
    void awaitTls() {
        awaitsTls = true;
    }

    /** Returns what the peer has sent in place of TLS; empty if nothing. */
    public byte[] plainAnswer() {
        return plainAnswer.clone();
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return awaitsTls ? new Input(super.getInputStream()) : super.getInputStream();
    }

    /** Makes failed writes throw from now on. */
    public void opened() {
        opened = true;
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        return new Output(super.getOutputStream());
    }

    private final class Input extends FilterInputStream {
        Input(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = in.read(bytes, offset, length);
            if (awaitsTls && count > 0) {
                awaitsTls = false;
                if (bytes[offset] < CONTENT_TYPE_MIN || bytes[offset] > CONTENT_TYPE_MAX) {
                    keep(bytes, offset, count);
                }
            }
            return count;
        }

        /** Reads the rest of a frame too, because TLS gives up after the first five bytes. */
        private void keep(byte[] bytes, int offset, int count) throws IOException {
            ByteBuffer answer = ByteBuffer.allocate(ANSWER_BYTES_MAX);
            answer.put(bytes, offset, Math.min(count, ANSWER_BYTES_MAX));
            answer.put(in.readNBytes(Math.max(0, WireLimits.LENGTH_BYTES - count)));
            int length = answer.getInt(0);
            if (length > 0 && length <= WireLimits.HANDSHAKE_FRAME_BYTES_MAX) {
                int missing = WireLimits.LENGTH_BYTES + length - answer.position();
                answer.put(in.readNBytes(Math.max(0, missing)));
            }
            plainAnswer = Arrays.copyOf(answer.array(), answer.position());
        }
    }

    private final class Output extends FilterOutputStream {
        Output(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                out.write(bytes, offset, length);
            } catch (SocketException e) {
                if (opened) {
                    throw e;
                }
            }
        }
    }
}
