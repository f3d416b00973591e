package io.nextval.hibernate.tests;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A proxy that counts round trips: how often a client sends again after the server has replied.
 * Data sent at once counts as one, however many statements it contains.
 *
 * <p>The count is exact if the client waits for each reply, because the proxy records the direction
 * before it forwards the bytes.
 */
final class RoundTripCounter implements Closeable {
    private static final int BUFFER_BYTES = 1 << 16;

    private final ServerSocket listener;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicLong trips = new AtomicLong();
    private volatile int serverPort;

    RoundTripCounter() throws IOException {
        listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        daemon(this::accept);
    }

    /** Where clients connect. */
    int port() {
        return listener.getLocalPort();
    }

    /** Must be called before the first client connects. */
    void passOnTo(int port) {
        serverPort = port;
    }

    /** Returns the round trips since the previous call. */
    long take() {
        return trips.getAndSet(0);
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                sockets.add(client);
                Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
                sockets.add(server);
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                Conversation conversation = new Conversation();
                daemon(() -> pump(client, server, () -> conversation.clientSpeaks(trips)));
                daemon(() -> pump(server, client, conversation::serverSpeaks));
            } catch (IOException e) {
                // the test has ended, or a client has left
            }
        }
    }

    private static void pump(Socket from, Socket to, Runnable spoken) {
        try (from;
                to) {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                spoken.run();
                out.write(buffer, 0, read);
            }
        } catch (IOException e) {
            // one of them has left
        }
    }

    private static void daemon(Runnable task) {
        Thread thread = new Thread(task, "round-trip-counter");
        thread.setDaemon(true);
        thread.start();
    }

    /** Which side of a connection sent last. */
    private static final class Conversation {
        private boolean answered = true;

        synchronized void clientSpeaks(AtomicLong trips) {
            if (answered) {
                trips.incrementAndGet();
            }
            answered = false;
        }

        synchronized void serverSpeaks() {
            answered = true;
        }
    }
}
