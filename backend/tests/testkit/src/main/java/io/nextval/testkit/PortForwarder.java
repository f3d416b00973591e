package io.nextval.testkit;

import org.jspecify.annotations.Nullable;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A TCP proxy that simulates NAT. It forwards all bytes, or lets a test change or drop each reply.
 */
public final class PortForwarder implements AutoCloseable {
    private final Target to;
    private final Way back;
    private final ServerSocket listener;

    // The monitor guards these.
    private final List<Socket> sockets = new ArrayList<>();
    private boolean cut;

    /** Copies one direction of a connection until either side closes it. */
    @FunctionalInterface
    private interface Way {
        void pass(InputStream from, OutputStream to) throws IOException;
    }

    /** Transforms a reply. Neither argument nor result has the length prefix. */
    @FunctionalInterface
    public interface Answers {
        /** Returns what is passed on, or null if the answer is lost. */
        byte @Nullable [] pass(byte[] answer) throws IOException;
    }

    /** Opens the connection that the next client is passed on to. */
    @FunctionalInterface
    public interface Target {
        Socket connect() throws IOException;
    }

    public PortForwarder(int to) throws IOException {
        this(at(to));
    }

    /** Forwards to a target that is chosen per connection, as a load balancer does. */
    public PortForwarder(Target to) throws IOException {
        this(to, InputStream::transferTo);
    }

    /** Forwards to a port whose replies have a four-byte length prefix. */
    public PortForwarder(int to, Answers answers) throws IOException {
        this(at(to), answers);
    }

    /** The same with a target that is chosen per connection. */
    public PortForwarder(Target to, Answers answers) throws IOException {
        this(to, (from, client) -> passEach(from, client, answers));
    }

    private PortForwarder(Target to, Way back) throws IOException {
        this.to = to;
        this.back = back;
        this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        daemon(this::accept);
    }

    private static Target at(int port) {
        return () -> new Socket(InetAddress.getLoopbackAddress(), port);
    }

    public int port() {
        return listener.getLocalPort();
    }

    /**
     * If {@code next} is true, closes all connections, and new ones until it is called with false.
     */
    public synchronized void cut(boolean next) {
        cut = next;
        if (next) {
            closeAll();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        listener.close();
        closeAll();
    }

    private void closeAll() {
        for (Socket socket : sockets) {
            try {
                socket.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        sockets.clear();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                admit(client);
                Socket server = to.connect();
                admit(server);
                daemon(() -> pass(client, server, InputStream::transferTo));
                daemon(() -> pass(server, client, back));
            } catch (IOException e) {
                // the test has closed or cut it, or the server is gone
            }
        }
    }

    /** A listener that is being closed can still accept a connection, so this checks again. */
    private synchronized void admit(Socket socket) throws IOException {
        if (cut || listener.isClosed()) {
            socket.close();
            throw new SocketException("the proxy is cut or closed");
        }
        sockets.add(socket);
    }

    private static void pass(Socket from, Socket to, Way way) {
        try (from;
                to) {
            way.pass(from.getInputStream(), to.getOutputStream());
        } catch (IOException e) {
            // one side closed the connection
        }
    }

    private static void passEach(InputStream from, OutputStream to, Answers answers)
            throws IOException {
        DataInputStream in = new DataInputStream(from);
        while (true) {
            byte[] answer = new byte[in.readInt()];
            in.readFully(answer);
            byte[] passed = answers.pass(answer);
            if (passed != null) {
                ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + passed.length);
                to.write(frame.putInt(passed.length).put(passed).array());
            }
        }
    }

    private static void daemon(Runnable task) {
        Thread thread = new Thread(task, "port-forwarder");
        thread.setDaemon(true);
        thread.start();
    }
}
