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
 * Stands before a server, passes bytes on, and counts round trips: how often a client speaks again
 * after the server has spoken. What is sent in one go is one, however many statements are in it.
 *
 * <p>The count is exact where a client waits for each answer: a direction is noted before the bytes
 * are passed on, so before anything can be said to them.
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

    /** Must be said before the first client comes. */
    void passOnTo(int port) {
        serverPort = port;
    }

    /** Since the last time that it was asked. */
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
