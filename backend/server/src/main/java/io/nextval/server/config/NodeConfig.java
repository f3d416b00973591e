package io.nextval.server.config;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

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

    /** The same node with other rules for who may use it. */
    public NodeConfig with(SecurityConfig other) {
        return new NodeConfig(
                id,
                data,
                listen,
                advertised,
                raft,
                http,
                peers,
                other,
                blockValidityMillis,
                join,
                zone,
                embedded,
                slowCallMillis,
                postgres);
    }

    /** The same node in a zone. */
    public NodeConfig inZone(String name) {
        return new NodeConfig(
                id,
                data,
                listen,
                advertised,
                raft,
                http,
                peers,
                security,
                blockValidityMillis,
                join,
                name,
                embedded,
                slowCallMillis,
                postgres);
    }

    /** The same node, which is to come to a cluster that is there. */
    public NodeConfig joining(List<HostPort> nodes) {
        return new NodeConfig(
                id,
                data,
                listen,
                advertised,
                raft,
                http,
                peers,
                security,
                blockValidityMillis,
                nodes,
                zone,
                embedded,
                slowCallMillis,
                postgres);
    }

    /** The same node with another validity of blocks. */
    public NodeConfig withBlockValidityMillis(long millis) {
        return new NodeConfig(
                id,
                data,
                listen,
                advertised,
                raft,
                http,
                peers,
                security,
                millis,
                join,
                zone,
                embedded,
                slowCallMillis,
                postgres);
    }

    /** The same node in the JVM of the application that uses it. */
    public NodeConfig asEmbedded() {
        return new NodeConfig(
                id,
                data,
                listen,
                advertised,
                raft,
                http,
                peers,
                security,
                blockValidityMillis,
                join,
                zone,
                true,
                slowCallMillis,
                postgres);
    }

    /** The same node, which tells of calls that take longer than this. */
    public NodeConfig withSlowCallMillis(long millis) {
        return new NodeConfig(
                id,
                data,
                listen,
                advertised,
                raft,
                http,
                peers,
                security,
                blockValidityMillis,
                join,
                zone,
                embedded,
                millis,
                postgres);
    }

    /** The same node, which speaks PostgreSQL's protocol too. */
    public NodeConfig withPostgres(HostPort address) {
        return new NodeConfig(
                id,
                data,
                listen,
                advertised,
                raft,
                http,
                peers,
                security,
                blockValidityMillis,
                join,
                zone,
                embedded,
                slowCallMillis,
                address);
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
}
