package io.nextval.server.shards;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The address of a shard in the id file: a proxy that follows a failover, as a host name does, and
 * leads each statement and each answer past a {@link Trap}. Thread-safe.
 */
final class Address implements AutoCloseable {
    /** The first half of the code of a request for TLS, for GSSAPI or to cancel. */
    private static final short SPECIAL_REQUEST = 1234;

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** A connection keeps the trap that was set when it was opened. */
    Address(IntSupplier target, Supplier<Trap> traps) throws IOException {
        background(
                () -> {
                    while (true) {
                        Socket client = listener.accept();
                        Trap trap = traps.get();
                        background(() -> serve(client, target.getAsInt(), trap));
                    }
                });
    }

    int port() {
        return listener.getLocalPort();
    }

    /** A failure closes the task's sockets, which the command notices. */
    private void background(Callable<Boolean> task) {
        var unused = threads.submit(task);
    }

    private boolean serve(Socket client, int port, Trap trap) throws Exception {
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port)) {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            DataInputStream requests = input(client);
            byte[] first = body(requests);
            while (ByteBuffer.wrap(first).getShort(4) == SPECIAL_REQUEST) {
                client.getOutputStream().write('N');
                first = body(requests);
            }
            server.getOutputStream().write(first);
            background(() -> forward(input(server), client, "Z", trap));
            return forward(requests, server, "EQ", trap);
        }
    }

    /** Copies messages. Those of the given types are the trap's points. */
    private static boolean forward(DataInputStream from, Socket to, String points, Trap trap)
            throws Exception {
        try (from;
                to) {
            while (true) {
                byte type = from.readByte();
                byte[] body = body(from);
                if (type == 'P' || type == 'Q') {
                    trap.sees(new String(body, StandardCharsets.UTF_8));
                }
                if (points.indexOf(type) >= 0) {
                    trap.pass();
                }
                if (trap.hasCut()) {
                    return false;
                }
                to.getOutputStream()
                        .write(ByteBuffer.allocate(1 + body.length).put(type).put(body).array());
            }
        }
    }

    private static DataInputStream input(Socket socket) throws IOException {
        return new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    /** Reads a message after its type, and returns it with its length. */
    private static byte[] body(DataInputStream in) throws IOException {
        int length = in.readInt();
        byte[] body = ByteBuffer.allocate(length).putInt(length).array();
        in.readFully(body, 4, length - 4);
        return body;
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdown();
    }
}
