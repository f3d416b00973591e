package io.nextval.testkit;

import io.nextval.wire.Envelope;
import io.nextval.wire.FrameType;
import io.nextval.wire.NodeInfo;
import io.nextval.wire.Topology;
import io.nextval.wire.WireLimits;
import io.nextval.wire.codec.FrameCodec;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * The network between a JDBC client and the nodes of a cluster without TLS. Each node has a proxy,
 * and the client sees the proxies as the nodes' advertised addresses. The nodes still reach each
 * other directly. Thread-safe.
 */
public final class ClientPaths implements Closeable {
    /** The state of the path to one node. */
    public enum State {
        OPEN,
        /** Connections are closed, and so are new ones as soon as they are opened. */
        CUT,
        /** Connections stay open, but no reply arrives. */
        SILENT,
        /** Only the answers are lost: numbers, results and errors. */
        LOSING_ANSWERS
    }

    private static final Set<Integer> ANSWERS =
            Set.of(FrameType.GRANTED, FrameType.RESULT, FrameType.FAILURE, FrameType.REFUSED);

    private final Map<String, Path> paths = new ConcurrentHashMap<>();
    private volatile State ofNewPaths = State.OPEN;

    private final class Path {
        private final AtomicLong answers = new AtomicLong();
        private final PortForwarder proxy;
        private volatile State state = State.OPEN;

        Path(int port) {
            try {
                proxy = new PortForwarder(port, this::pass);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            set(ofNewPaths);
        }

        void set(State next) {
            state = next;
            proxy.cut(next == State.CUT);
        }

        private byte @Nullable [] pass(byte[] frame) {
            int type = frame[0] & 0xFF;
            State now = state;
            boolean answer = ANSWERS.contains(type);
            if (answer) {
                answers.incrementAndGet();
            }
            if (now == State.SILENT || (now == State.LOSING_ANSWERS && answer)) {
                return null;
            }
            return type == FrameType.TOPOLOGY ? withProxies(frame) : frame;
        }
    }

    /** Sets the state of the path to a node. */
    public void set(NodeProcess node, State state) {
        path(node).set(state);
    }

    /** Sets the state of all paths, including those to nodes that the client learns of later. */
    public void setAll(State state) {
        ofNewPaths = state;
        paths.values().forEach(path -> path.set(state));
    }

    /** Returns a JDBC URL with the proxies of these nodes. */
    public String url(List<NodeProcess> nodes, String schema) {
        return nodes.stream()
                .map(node -> "127.0.0.1:" + path(node).proxy.port())
                .collect(Collectors.joining(",", "jdbc:nextval://", "/" + schema));
    }

    /** Returns how many answers have entered the path from a node, lost or not. */
    public long answers(NodeProcess node) {
        return path(node).answers.get();
    }

    @Override
    public void close() throws IOException {
        for (Path path : paths.values()) {
            path.proxy.close();
        }
    }

    private Path path(NodeProcess node) {
        return path(node.id(), node.address().clientPort());
    }

    /** A node that is replaced may keep its id and change its port. */
    private Path path(String id, int port) {
        return paths.computeIfAbsent(id + ":" + port, key -> new Path(port));
    }

    private NodeInfo proxyOf(NodeInfo node) {
        return new NodeInfo(node.id(), "127.0.0.1", path(node.id(), node.port()).proxy.port());
    }

    private byte[] withProxies(byte[] frame) {
        Envelope envelope = FrameCodec.decode(ByteBuffer.wrap(frame));
        Topology real = (Topology) envelope.frame();
        List<NodeInfo> nodes = real.nodes().stream().map(this::proxyOf).toList();
        byte[] encoded =
                FrameCodec.encode(
                        envelope.requestId(),
                        new Topology(real.version(), nodes, real.groups(), real.slots()));
        return Arrays.copyOfRange(encoded, WireLimits.LENGTH_BYTES, encoded.length);
    }
}
