package io.nextval.client.connection;

import io.nextval.client.ClientException;
import io.nextval.wire.Envelope;
import io.nextval.wire.Frame;
import io.nextval.wire.Goodbye;
import io.nextval.wire.Retry;
import io.nextval.wire.WireException;
import io.nextval.wire.codec.FrameCodec;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;

/** Sends and receives the frames of a handshake, with one deadline. Used by one thread. */
final class Conversation {
    /** The request id of all handshake frames. */
    private static final int ID = 1;

    private final Socket socket;
    private final FrameInput input;
    private final OutputStream out;
    private final long deadlineNanos;
    private boolean answered;

    Conversation(Socket socket, long deadlineNanos) throws IOException {
        this.socket = socket;
        this.input = new FrameInput(socket.getInputStream());
        this.out = socket.getOutputStream();
        this.deadlineNanos = deadlineNanos;
    }

    void send(Frame frame) throws IOException {
        out.write(FrameCodec.encode(ID, frame));
    }

    /**
     * Returns the server's next frame.
     *
     * @throws Handshake.Mismatch if the bytes are not a frame, or the server does not support the
     *     client's protocol version
     * @throws ClientException if the server rejects the credentials, as every other node would
     */
    Frame receive() throws IOException, ClientException {
        try {
            Envelope envelope = input.next();
            while (envelope == null) {
                socket.setSoTimeout(millisLeft(deadlineNanos));
                input.fill();
                envelope = input.next();
            }
            if (envelope.frame() instanceof Goodbye goodbye) {
                throw refused(goodbye);
            }
            answered = true;
            return envelope.frame();
        } catch (SocketTimeoutException e) {
            throw new IOException("accepted the connection, but did not answer in time", e);
        } catch (WireException e) {
            throw new Handshake.Mismatch(
                    Refusals.wrongPort(input.unread(), String.valueOf(e.getMessage())));
        } catch (EOFException e) {
            throw answered
                    ? e
                    : new IOException(
                            e.getMessage()
                                    + " without an answer; check that the node runs, and "
                                    + Refusals.CLIENT_PORT,
                            e);
        }
    }

    /** Ends the handshake and returns the input, which the link reads from now on. */
    FrameInput input() {
        input.handshakeDone();
        return input;
    }

    private static IOException refused(Goodbye goodbye) throws ClientException {
        if (goodbye.sqlState().matches("28[0-9A-Z]{3}")) {
            throw new ClientException(goodbye.sqlState(), Retry.NEVER, goodbye.reason());
        }
        return Refusals.of(goodbye);
    }

    static int millisLeft(long deadlineNanos) throws SocketTimeoutException {
        long millis = (deadlineNanos - System.nanoTime()) / 1_000_000;
        if (millis <= 0) {
            throw new SocketTimeoutException("no answer in time");
        }
        return (int) Math.min(millis, Integer.MAX_VALUE);
    }
}
