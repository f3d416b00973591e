package io.nextval.client.connection;

import io.nextval.client.tls.OpeningSocket;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.Socket;

/**
 * One attempt to connect. One thread runs it; any thread may cancel it, which closes its socket.
 */
public final class ConnectAttempt {
    private volatile @Nullable Socket socket;
    private volatile boolean givenUp;

    /** The attempt's socket, not connected yet. */
    OpeningSocket newSocket() throws IOException {
        OpeningSocket fresh = new OpeningSocket();
        socket = fresh;
        if (givenUp) {
            close(fresh);
            throw new IOException("the connection attempt was cancelled");
        }
        return fresh;
    }

    public void giveUp() {
        givenUp = true;
        Socket open = socket;
        if (open != null) {
            close(open);
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // The socket is being discarded, so the error does not matter.
        }
    }
}
