package io.nextval.server.cli.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.LinkedHashSet;
import java.util.Random;
import java.util.Set;

/**
 * Finds free loopback ports below the ephemeral port range. With an ephemeral port, a restarting
 * node could find its port taken by an outgoing connection, even by another node's attempt to reach
 * it.
 */
final class FreePorts {
    private static final int FIRST = 10_240;
    private static final int LAST = 32_767;
    private static final int TRIES_MAX = 1_000;

    private FreePorts() {}

    /** Distinct ports that are free now; another process may take one before it is used. */
    static Set<Integer> find(int count) {
        Random random = new Random();
        Set<Integer> ports = new LinkedHashSet<>();
        for (int i = 0; i < TRIES_MAX && ports.size() < count; i++) {
            int port = FIRST + random.nextInt(LAST - FIRST + 1);
            if (isFree(port)) {
                ports.add(port);
            }
        }
        if (ports.size() < count) {
            throw new IllegalStateException(
                    "could not find "
                            + count
                            + " free ports between "
                            + FIRST
                            + " and "
                            + LAST
                            + " in "
                            + TRIES_MAX
                            + " attempts");
        }
        return ports;
    }

    private static boolean isFree(int port) {
        try {
            probe(port);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Binds the port and releases it at once; the exception tells why it is unavailable. */
    static void probe(int port) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(loopback(), port));
        }
    }

    private static InetAddress loopback() {
        try {
            return InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
