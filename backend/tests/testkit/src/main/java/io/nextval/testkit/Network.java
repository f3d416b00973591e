package io.nextval.testkit;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;

/**
 * Routes the Raft traffic between nodes through one {@link Link} for each ordered pair. It needs no
 * privileges: nodes know each other by host name, and each has a hosts file of its own, in which
 * node {@code i} finds itself at 127.0.0.1 and node {@code j} at the proxy 127.0.i.j. Used by one
 * thread, the test's.
 */
public final class Network implements AutoCloseable {
    private final List<NodeAddress> nodes;
    private final Path directory;
    private final @Nullable BiFunction<String, String, Tap> taps;
    private final Map<List<String>, Link> links = new HashMap<>();
    private final List<NodeAddress> attached = new ArrayList<>();

    /**
     * @param nodes all that may ever be attached, each from {@link #named}
     * @param directory for the hosts files
     */
    public Network(List<NodeAddress> nodes, Path directory) {
        this(nodes, directory, null);
    }

    /**
     * @param taps gives the tap for a connection, by the ids of the node that opens it and the
     *     other
     */
    public Network(
            List<NodeAddress> nodes,
            Path directory,
            @Nullable BiFunction<String, String, Tap> taps) {
        this.taps = taps;
        this.nodes = List.copyOf(nodes);
        this.directory = directory;
    }

    /** The node under the host name by which this network routes to it. */
    public static NodeAddress named(NodeAddress node) {
        return node.withRaftHost(node.id() + ".test");
    }

    /** Connects a node to those attached before; takes effect at its next start. */
    public void attach(NodeProcess process) {
        NodeAddress node = process.address();
        if (attached.stream().noneMatch(other -> other.id().equals(node.id()))) {
            for (NodeAddress other : attached) {
                open(node, other);
                open(other, node);
            }
            attached.add(node);
        }
        List<String> hosts = new ArrayList<>(List.of("127.0.0.1 localhost"));
        nodes.forEach(other -> hosts.add(route(node, other) + " " + other.raftHost()));
        try {
            Path file = Files.write(directory.resolve(node.id() + ".hosts"), hosts);
            process.startBy(List.of("env", "JDK_JAVA_OPTIONS=-Djdk.net.hosts.file=" + file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The proxy for the connections that {@code from} opens to {@code to}. */
    public Link link(NodeProcess from, NodeProcess to) {
        return Objects.requireNonNull(links.get(List.of(from.id(), to.id())));
    }

    private void open(NodeAddress from, NodeAddress to) {
        InetSocketAddress proxy = new InetSocketAddress(route(from, to), to.raftPort());
        links.put(
                List.of(from.id(), to.id()),
                new Link(proxy, taps == null ? null : () -> taps.apply(from.id(), to.id())));
    }

    private String route(NodeAddress from, NodeAddress to) {
        return from.id().equals(to.id()) ? "127.0.0.1" : "127.0." + place(from) + "." + place(to);
    }

    private int place(NodeAddress node) {
        return nodes.stream().map(NodeAddress::id).toList().indexOf(node.id()) + 1;
    }

    @Override
    public void close() {
        links.values().forEach(Link::close);
    }
}
