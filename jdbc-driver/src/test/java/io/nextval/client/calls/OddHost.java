package io.nextval.client.calls;

import io.nextval.client.settings.Endpoint;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntSupplier;

/** A host that accepts connections and then misbehaves. */
final class OddHost implements Closeable {
    /** Handles one connection, which is closed at the end of the test. */
    interface Behaviour {
        void serve(Socket connection) throws IOException;
    }

    private static final int FILLING_MAX = 64;
    private static final int UNANSWERED_MILLIS = 1_000;

    private final ServerSocket listener;
    private final List<Socket> connections = new CopyOnWriteArrayList<>();

    private OddHost(int backlog) throws IOException {
        listener = new ServerSocket(0, backlog, InetAddress.getLoopbackAddress());
    }

    OddHost(Behaviour behaviour) throws IOException {
        this(50);
        Thread acceptor = new Thread(() -> accept(behaviour), "odd-host");
        acceptor.setDaemon(true);
        acceptor.start();
    }

    /**
     * Simulates a host that is switched off and does not even refuse connections. The listen
     * backlog is full, so the kernel ignores further attempts.
     */
    static OddHost dead() throws IOException {
        OddHost host = new OddHost(1);
        while (host.connections.size() < FILLING_MAX) {
            Socket filling = new Socket();
            host.connections.add(filling);
            try {
                filling.connect(host.listener.getLocalSocketAddress(), UNANSWERED_MILLIS);
            } catch (SocketTimeoutException e) {
                return host;
            }
        }
        host.close();
        throw new IOException("the system accepts more connections than were asked for");
    }

    /** Accepts and never answers. */
    static OddHost blackHole() throws IOException {
        return new OddHost(connection -> {});
    }

    /** Accepts and resets. */
    static OddHost resetting() throws IOException {
        return new OddHost(
                connection -> {
                    connection.setSoLinger(true, 0);
                    connection.close();
                });
    }

    /** Sends a frame that never ends, one byte at a time. */
    static OddHost dripping() throws IOException {
        return new OddHost(
                connection -> {
                    connection.getOutputStream().write(new byte[] {0, 0, 4, 0, (byte) 0x81, 1});
                    while (connection.getInputStream().available() >= 0) {
                        connection.getOutputStream().write(1);
                        java.util.concurrent.locks.LockSupport.parkNanos(20_000_000);
                    }
                });
    }

    /** Forwards each connection to a local port, as a load balancer does. */
    static OddHost passingOn(IntSupplier port) throws IOException {
        return new OddHost(
                client -> {
                    try (Socket node =
                            new Socket(InetAddress.getLoopbackAddress(), port.getAsInt())) {
                        begin(
                                from -> from.getInputStream().transferTo(client.getOutputStream()),
                                node);
                        client.getInputStream().transferTo(node.getOutputStream());
                    }
                });
    }

    Endpoint endpoint() {
        return new Endpoint("127.0.0.1", listener.getLocalPort());
    }

    int accepted() {
        return connections.size();
    }

    /** Whether the client has closed all connections. */
    boolean isLeft() {
        for (Socket connection : connections) {
            try {
                connection.setSoTimeout(20);
                while (connection.getInputStream().read() >= 0) {
                    // Discard what the client sent before it closed the connection.
                }
            } catch (SocketTimeoutException e) {
                return false;
            } catch (IOException e) {
                // The client reset the connection.
            }
        }
        return true;
    }

    @Override
    public void close() {
        try {
            listener.close();
            for (Socket connection : connections) {
                connection.close();
            }
        } catch (IOException e) {
            // The socket is being discarded, so the error does not matter.
        }
    }

    private void accept(Behaviour behaviour) {
        while (!listener.isClosed()) {
            try {
                Socket connection = listener.accept();
                connections.add(connection);
                begin(behaviour, connection);
            } catch (IOException e) {
                return;
            }
        }
    }

    private static void begin(Behaviour behaviour, Socket connection) {
        Thread server = new Thread(() -> serve(behaviour, connection), "odd-host");
        server.setDaemon(true);
        server.start();
    }

    private static void serve(Behaviour behaviour, Socket connection) {
        try {
            behaviour.serve(connection);
        } catch (IOException e) {
            // the client left
        }
    }
}
