package io.nextval.client.tls;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;

/**
 * The socket of a connection that is being opened. Until {@link #opened}, it ignores failed writes.
 * A server that rejects a client while the client is still writing has sent its reason, which the
 * next read returns; if there is nothing to read, that read fails. So every write must be followed
 * by a read.
 */
public final class OpeningSocket extends Socket {
    private volatile boolean opened;

    /** Makes failed writes throw from now on. */
    public void opened() {
        opened = true;
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        return new Output(super.getOutputStream());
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
