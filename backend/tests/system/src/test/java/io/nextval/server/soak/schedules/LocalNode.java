package io.nextval.server.soak.schedules;

import io.nextval.server.cluster.directory.NodeIdentity;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Raft layer of one node with one sequencer group, in this JVM. One thread starts and stops it;
 * any thread may use it.
 */
final class LocalNode {
    static final int GROUP = 1;

    /** A node that is running. */
    record Running(String id, RaftNode raft, GroupReplica replica) {}

    private final String id;
    private final UUID cluster;
    private final List<String> firstVoters;
    private final Path directory;
    private final Map<String, HostPort> addresses;
    private final Consumer<StartupException> fatal;
    private final boolean guarded;
    private volatile @Nullable Running running;
    private @Nullable PeerPort port;
    private @Nullable RaftNode raft;
    private @Nullable DirectoryGuard guard;

    /** The nodes that this one's real directory knows to be admitted. */
    private Set<String> admitted;

    /** The directory that replaces the node's real one at its next start; null for the real one. */
    private volatile @Nullable Directory substitute;

    private volatile boolean refused;

    /** A directory, with what it knows of its cluster. */
    record Directory(Path path, UUID cluster, Set<String> admitted) {}

    /**
     * @param addresses this node's own, and those of its proxies to the others
     * @param guarded whether it checks its directory at each start
     */
    LocalNode(
            String id,
            UUID cluster,
            List<String> firstVoters,
            Path directory,
            Map<String, HostPort> addresses,
            boolean guarded,
            Consumer<StartupException> fatal) {
        this.id = id;
        this.guarded = guarded;
        this.admitted = Set.copyOf(firstVoters);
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
        Directory from =
                substitute != null ? substitute : new Directory(directory, cluster, admitted);
        try {
            port = PeerPort.bind(addresses.get(id));
            if (guarded) {
                NodeIdentity identity =
                        NodeIdentity.create(
                                id,
                                DirectoryGuard.idOf(id),
                                from.cluster,
                                GROUP + 1,
                                addressesOf(from.admitted),
                                false);
                guard = new DirectoryGuard(identity, from.path, port, this::stopped);
            }
            raft =
                    new RaftNode(
                            id,
                            from.cluster,
                            GROUP + 1,
                            Map.of(GROUP, firstVoters),
                            from.path.resolve("raft"),
                            port,
                            addresses,
                            ServerTls.OFF,
                            fatal);
            raft.createAdded(from.cluster, GROUP, firstVoters);
            if (guard != null) {
                guard.check(raft, raft.replicas().get(GROUP));
            }
            running = new Running(id, raft, raft.replicas().get(GROUP));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (StartupException e) {
            stopped(e);
            stop();
        }
    }

    private void stopped(StartupException reason) {
        if (substitute == null) {
            fatal.accept(reason);
        } else {
            refused = true;
        }
    }

    private Map<String, HostPort> addressesOf(Set<String> nodes) {
        return nodes.stream().collect(Collectors.toMap(node -> node, addresses::get));
    }

    /** Records that these nodes are admitted, in addition to the earlier ones. */
    void admit(List<String> nodes) {
        admitted = Stream.concat(admitted.stream(), nodes.stream()).collect(Collectors.toSet());
        if (guard != null && substitute == null) {
            guard.admitted(addressesOf(admitted));
        }
    }

    /** Copies the directory, between a stop and a start. */
    Directory copy() {
        stop();
        Path copy = directory.resolveSibling(id + "-copy");
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(directory.relativize(file).toString()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        start();
        return new Directory(copy, cluster, admitted);
    }

    /** An empty directory, in which the node founds a cluster as it did at first. */
    Directory empty() {
        return new Directory(
                directory.resolveSibling(id + "-empty"), UUID.randomUUID(), Set.of(id));
    }

    /** Restarts the node from another directory, or from its real one if that is null. */
    void restartFrom(@Nullable Directory other) {
        stop();
        substitute = other;
        refused = false;
        start();
    }

    /** Whether the node has refused the directory of {@link #restartFrom}. */
    boolean hasRefused() {
        return refused;
    }

    /** What the node has saved about its peers' logs. */
    String peerLogs() {
        try {
            return Files.readString(directory.resolve("peers"));
        } catch (IOException notYet) {
            return "";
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
        }
        if (guard != null) {
            guard.close();
            guard = null;
        }
        if (raft != null) {
            raft.close();
            raft = null;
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
