package io.nextval.server.soak.schedules;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.consensus.raft.ReplicaFreeze;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The Raft layer of one node with one sequencer group, in this JVM. One thread starts and stops it;
 * any thread may use it.
 */
final class LocalNode {
    private static final int GROUP = 1;

    /** A node that is running. */
    record Running(String id, RaftNode raft, GroupReplica replica) {}

    private final String id;
    private final UUID cluster;
    private final List<String> firstVoters;
    private final Path directory;
    private final Map<String, HostPort> addresses;
    private final Consumer<StartupException> fatal;
    private volatile @Nullable Running running;
    private @Nullable PeerPort port;

    /**
     * @param addresses this node's own, and those of its proxies to the others
     */
    LocalNode(
            String id,
            UUID cluster,
            List<String> firstVoters,
            Path directory,
            Map<String, HostPort> addresses,
            Consumer<StartupException> fatal) {
        this.id = id;
        this.cluster = cluster;
        this.firstVoters = firstVoters;
        this.directory = directory;
        this.addresses = addresses;
        this.fatal = fatal;
    }

    Optional<Running> running() {
        return Optional.ofNullable(running);
    }

    /** Does nothing if the node is running. */
    void start() {
        if (running != null) {
            return;
        }
        try {
            port = PeerPort.bind(addresses.get(id));
            RaftNode raft =
                    new RaftNode(
                            id,
                            cluster,
                            GROUP + 1,
                            Map.of(GROUP, firstVoters),
                            directory,
                            port,
                            addresses,
                            ServerTls.OFF,
                            fatal);
            raft.createAdded(cluster, GROUP, firstVoters);
            running = new Running(id, raft, raft.replicas().get(GROUP));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Does nothing if the node is down. */
    void stop() {
        Running stopping = running;
        running = null;
        if (stopping != null) {
            int failed = stopping.raft().failedGroup();
            if (failed >= 0) {
                fatal.accept(
                        new StartupException(
                                StartupException.EXIT_FAILURE,
                                "Ratis has closed group " + failed + " on " + id));
            }
            stopping.raft().close();
        }
        if (port != null) {
            port.close();
        }
    }

    /** Stops the node's event loop and timers, and returns what lets them continue. */
    Runnable pause() {
        return running().map(node -> ReplicaFreeze.begin(node.replica())).orElse(() -> {});
    }
}
