package io.nextval.server.config;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Everything one node is told at its start: immutable and checked. {@link ConfigLoader} makes it
 * from what the operator gave; tests and the embedded mode make it directly.
 *
 * @param id name of the node in its cluster, {@code [a-z0-9_-]{1,32}}
 * @param data directory of the node, its alone
 * @param listen address that clients connect to; port 0 is any free port
 * @param advertised address that clients are told to use, null for that of {@code listen}
 * @param raft address that the other nodes connect to; port 0 only when there are no peers
 * @param http address for health; port 0 is any free port
 * @param peers Raft address of every node of the cluster, this one included, in the order of their
 *     ids; empty for a single node
 * @param security who may use the node, and how they show it
 * @param blockValidityMillis how long a block of values that a driver reserved is good
 * @param join Raft addresses of nodes of the cluster that this node is to come to; empty if it
 *     forms one with its peers
 * @param zone what the node shares a fate with; empty if nobody said
 * @param embedded true in the JVM of the application that uses the node, which wants its first
 *     value soon rather than a node that has practised for many clients
 * @param slowCallMillis after how long a call has a line in the log, 0 for never
 * @param postgres address for PostgreSQL's protocol, null for none; port 0 is any free port
 */
public record NodeConfig(
        String id,
        Path data,
        HostPort listen,
        @Nullable Advertised advertised,
        HostPort raft,
        HostPort http,
        Map<String, HostPort> peers,
        SecurityConfig security,
        long blockValidityMillis,
        List<HostPort> join,
        String zone,
        boolean embedded,
        long slowCallMillis,
        @Nullable HostPort postgres) {
    /** How long a block of values is good, if nobody says otherwise. */
    public static final long BLOCK_VALIDITY_MILLIS = 10_000;

    /** After how long a call has a line in the log, if nobody says otherwise. */
    public static final long SLOW_CALL_MILLIS = 1_000;

    public NodeConfig {
        NodeIds.check(id);
        peers = Peers.checked(id, raft, peers);
        join = List.copyOf(join);
    }

    /** A node that trusts everybody, with the defaults. */
    public NodeConfig(
            String id,
            Path data,
            HostPort listen,
            @Nullable Advertised advertised,
            HostPort raft,
            HostPort http,
            Map<String, HostPort> peers) {
        this(
                id,
                data,
                listen,
                advertised,
                raft,
                http,
                peers,
                SecurityConfig.TRUST,
                BLOCK_VALIDITY_MILLIS,
                List.of(),
                "",
                false,
                SLOW_CALL_MILLIS,
                null);
    }

    /** Returns a copy with other security settings. */
    public NodeConfig with(SecurityConfig other) {
        return copy(draft -> draft.security = other);
    }

    /** Returns a copy in the given zone. */
    public NodeConfig inZone(String name) {
        return copy(draft -> draft.zone = name);
    }

    /** Returns a copy that joins the cluster of the given nodes. */
    public NodeConfig joining(List<HostPort> nodes) {
        return copy(draft -> draft.join = nodes);
    }

    /** Returns a copy with another lease time for cached blocks. */
    public NodeConfig withBlockValidityMillis(long millis) {
        return copy(draft -> draft.blockValidityMillis = millis);
    }

    /** Returns a copy for a node that runs in the JVM of an application. */
    public NodeConfig asEmbedded() {
        return copy(draft -> draft.embedded = true);
    }

    /** Returns a copy with another threshold for logging slow calls. */
    public NodeConfig withSlowCallMillis(long millis) {
        return copy(draft -> draft.slowCallMillis = millis);
    }

    /** Returns a copy that also serves the PostgreSQL protocol. */
    public NodeConfig withPostgres(HostPort address) {
        return copy(draft -> draft.postgres = address);
    }

    /**
     * The address that clients are told to use.
     *
     * @param bound the port that the node really listens on
     */
    public HostPort clientAddress(int bound) {
        if (advertised == null) {
            return listen.withPort(bound);
        }
        return new HostPort(advertised.host(), advertised.port() == 0 ? bound : advertised.port());
    }

    /** True if this node is a cluster of its own. */
    public boolean single() {
        return peers.isEmpty();
    }

    private NodeConfig copy(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        return new NodeConfig(
                id,
                data,
                listen,
                advertised,
                raft,
                http,
                peers,
                draft.security,
                draft.blockValidityMillis,
                draft.join,
                draft.zone,
                draft.embedded,
                draft.slowCallMillis,
                draft.postgres);
    }

    /** The components that a copy can change, initially those of this configuration. */
    private final class Draft {
        SecurityConfig security = security();
        long blockValidityMillis = blockValidityMillis();
        List<HostPort> join = join();
        String zone = zone();
        boolean embedded = embedded();
        long slowCallMillis = slowCallMillis();
        @Nullable HostPort postgres = postgres();
    }
}
