package io.nextval.client.connection;

import io.nextval.wire.Envelope;
import io.nextval.wire.WireException;
import io.nextval.wire.WireLimits;
import io.nextval.wire.codec.FrameCodec;

import org.jspecify.annotations.Nullable;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Splits a socket's bytes into frames; used by one thread at a time. A read that times out consumes
 * nothing, so it can be repeated.
 */
final class FrameInput {
    /** The buffer begins small, because a node has a link for each user of its other ports. */
    private static final int BYTES_MIN = 1024;

    /** A buffer that reads have filled stays, up to this size. */
    private static final int KEPT_BYTES_MAX = 16 * 1024;

    private final InputStream in;
    private ByteBuffer view = ByteBuffer.wrap(new byte[BYTES_MIN]);
    private int start;
    private int end;
    private int frameBytesMax = WireLimits.HANDSHAKE_FRAME_BYTES_MAX;

    FrameInput(InputStream in) {
        this.in = in;
    }

    void handshakeDone() {
        frameBytesMax = WireLimits.FRAME_BYTES_MAX;
    }

    /** Reads the available bytes. Waits for at least one, up to the socket's timeout. */
    void fill() throws IOException {
        byte[] bytes = view.array();
        if (end == bytes.length && bytes.length < KEPT_BYTES_MAX) {
            bytes = Arrays.copyOf(bytes, bytes.length * 2);
            view = ByteBuffer.wrap(bytes);
        }
        if (start == end) {
            start = 0;
            end = 0;
            if (bytes.length > KEPT_BYTES_MAX) {
                view = ByteBuffer.wrap(new byte[KEPT_BYTES_MAX]);
                bytes = view.array();
            }
        } else if (end == bytes.length) {
            int length = end - start;
            if (start > 0) {
                System.arraycopy(bytes, start, bytes, 0, length);
            } else {
                view = ByteBuffer.wrap(Arrays.copyOf(bytes, bytes.length * 2));
                bytes = view.array();
            }
            start = 0;
            end = length;
        }
        int count = in.read(bytes, end, bytes.length - end);
        if (count < 0) {
            throw new EOFException("the server closed the connection");
        }
        end += count;
    }

    /** Returns the bytes that were read, but not returned as a frame. */
    byte[] unread() {
        return Arrays.copyOfRange(view.array(), start, end);
    }

    /** The next whole frame that was read, or null. */
    @Nullable Envelope next() {
        if (end - start < WireLimits.LENGTH_BYTES) {
            return null;
        }
        view.limit(end);
        view.position(start);
        int length = FrameCodec.checkLength(view.getInt(), frameBytesMax);
        if (view.remaining() < length) {
            return null;
        }
        start = view.position() + length;
        view.limit(start);
        Envelope envelope = FrameCodec.decode(view);
        if (envelope.frame().type() < FIRST_SERVER_TYPE) {
            throw new WireException(
                    "the server sent a frame that only clients may send: "
                            + envelope.frame().getClass().getSimpleName());
        }
        return envelope;
    }

    private static final int FIRST_SERVER_TYPE = 0x80;
}
