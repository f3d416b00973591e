package io.nextval.server.config;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The validated, immutable configuration of a node. {@link ConfigLoader} builds it from the
 * operator's settings; tests and the embedded mode construct it directly.
 *
 * @param id the node's name in its cluster, {@code [a-z0-9_-]{1,32}}
 * @param data the data directory, which no other node may use
 * @param listen the address for clients; port 0 selects a free port
 * @param advertised the address advertised to clients; null to use {@code listen}
 * @param raft the address for other nodes; port 0 is allowed only without peers
 * @param http the address of the HTTP endpoint; port 0 selects a free port
 * @param peers the Raft addresses of all initial nodes, including this one, sorted by id; empty for
 *     a single node
 * @param security the authentication and TLS settings
 * @param blockValidityMillis the lease time of a block of values that a driver has reserved
 * @param join Raft addresses of nodes of the cluster to join; empty to bootstrap a cluster
 * @param zone the node's failure domain; empty if not set
 * @param embedded true if the node runs in an application's JVM, where a fast start matters more
 *     than a warm-up
 * @param slowCallMillis calls that take longer are logged; 0 disables this
 * @param postgres the address for the PostgreSQL protocol; null to disable it; port 0 selects a
 *     free port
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
    /** The default lease time of a block of values. */
    public static final long BLOCK_VALIDITY_MILLIS = 10_000;

    /** The default threshold for logging slow calls. */
    public static final long SLOW_CALL_MILLIS = 1_000;

    public NodeConfig {
        NodeIds.check(id);
        peers = Peers.checked(id, raft, peers);
        join = List.copyOf(join);
    }

    /** A configuration without authentication, with the defaults for all other settings. */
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

    /** Returns a copy for a node that runs in the JVM of an application. */
    public NodeConfig asEmbedded() {
        return copy(draft -> draft.embedded = true);
    }

    /** Returns a copy that also serves the PostgreSQL protocol. */
    public NodeConfig withPostgres(HostPort address) {
        return copy(draft -> draft.postgres = address);
    }

    /**
     * Returns the address that is advertised to clients.
     *
     * @param bound the port that the node has bound
     */
    public HostPort clientAddress(int bound) {
        if (advertised == null) {
            return listen.withPort(bound);
        }
        return new HostPort(advertised.host(), advertised.port() == 0 ? bound : advertised.port());
    }

    /** True if no peers are configured. */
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
                blockValidityMillis,
                draft.join,
                draft.zone,
                draft.embedded,
                slowCallMillis,
                draft.postgres);
    }

    /** The components that a copy can change, initially those of this configuration. */
    private final class Draft {
        SecurityConfig security = security();
        List<HostPort> join = join();
        String zone = zone();
        boolean embedded = embedded();
        @Nullable HostPort postgres = postgres();
    }
}
