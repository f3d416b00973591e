package io.nextval.server.soak.testbed;

import io.nextval.testkit.ClientRelay;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.PortForwarder;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Predicate;

/**
 * The only address at which some clients reach the cluster. It replaces the addresses that the
 * nodes advertise with one that leads nowhere. A health check closes the connections to a node that
 * a fault has hit, whatever they have in flight, and new connections avoid that node. Thread-safe.
 */
public final class Entrance implements AutoCloseable {
    private static final Duration HEALTH_CHECK = Duration.ofSeconds(4);

    /** Where a new connection leads. */
    public enum Kind {
        /** To the same node for as long as that is healthy. The advertised address refuses. */
        TUNNEL,
        /** To the next node in turn. The advertised address does not answer. */
        BALANCER
    }

    private final Kind kind;
    private final List<NodeAddress> nodes;
    private final Predicate<String> unhealthy;
    private final Map<Socket, String> nodesBySocket = new ConcurrentHashMap<>();
    private final Closeable nowhere;
    private final int nowherePort;
    private final PortForwarder forwarder;
    private final Future<Boolean> healthCheck;
    private volatile boolean closed;

    /** Used by the forwarder's accepting thread alone. */
    private int turn;

    /**
     * Starts listening.
     *
     * @param unhealthy by node id
     */
    Entrance(Kind kind, List<NodeAddress> nodes, Predicate<String> unhealthy) {
        this.kind = kind;
        this.nodes = List.copyOf(nodes);
        this.unhealthy = unhealthy;
        try {
            if (kind == Kind.TUNNEL) {
                Socket notListening = new Socket();
                notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                nowhere = notListening;
                nowherePort = notListening.getLocalPort();
            } else {
                ServerSocket notAccepting =
                        new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                nowhere = notAccepting;
                nowherePort = notAccepting.getLocalPort();
            }
            forwarder = new PortForwarder(this::connect, this::hideAddresses);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        healthCheck = Patience.inBackground(this::checkHealth);
    }

    /** A JDBC URL with this address alone. */
    public String url() {
        return "jdbc:nextval://127.0.0.1:" + forwarder.port() + "/public";
    }

    private Socket connect() throws IOException {
        List<NodeAddress> order = new ArrayList<>(nodes);
        Collections.rotate(order, -turn);
        order.sort(Comparator.comparing(node -> unhealthy.test(node.id())));
        IOException refusal = new IOException("no node accepts connections");
        for (NodeAddress node : order) {
            try {
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.clientPort());
                socket.setTcpNoDelay(true);
                nodesBySocket.put(socket, node.id());
                turn = nodes.indexOf(node) + (kind == Kind.BALANCER ? 1 : 0);
                return socket;
            } catch (IOException e) {
                refusal.addSuppressed(e);
            }
        }
        throw refusal;
    }

    private boolean checkHealth() throws IOException {
        while (!Patience.within(HEALTH_CHECK, () -> closed)) {
            for (Map.Entry<Socket, String> connection : nodesBySocket.entrySet()) {
                if (unhealthy.test(connection.getValue())) {
                    connection.getKey().close();
                }
            }
            nodesBySocket.keySet().removeIf(Socket::isClosed);
        }
        return true;
    }

    private byte[] hideAddresses(byte[] reply) throws IOException {
        return ClientRelay.advertising(nowherePort, reply);
    }

    @Override
    public void close() {
        closed = true;
        try {
            forwarder.close();
            nowhere.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        boolean unused = Patience.result(healthCheck);
    }
}
