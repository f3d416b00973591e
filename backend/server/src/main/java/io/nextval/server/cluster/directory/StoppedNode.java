package io.nextval.server.cluster.directory;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.disk.Fsync;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The locked data directory of a stopped node. {@link #exchange} replaces its contents with those
 * of a new single-node cluster. Not thread-safe.
 *
 * <pre>
 *   recovered/                the data directory of the new cluster, while it is written
 *   lost-cluster-ID/          the previous contents: node.properties and raft/
 * </pre>
 *
 * <p><b>Why it survives a crash at any point.</b> Until {@code raft} is moved away, the old
 * contents are unchanged, and the next attempt starts over. From then on the new directory is
 * complete, and the next attempt resumes the remaining steps. During those steps the directory's
 * identity and its groups do not match, so no node starts from it.
 */
public final class StoppedNode implements AutoCloseable {
    private static final String RECOVERED = "recovered";
    private static final String LOST = "lost-cluster-";
    private static final String IDENTITY = "node.properties";
    private static final String RAFT = "raft";
    private static final String RETIRED = "was retired by nextval recover";

    private final DataDirectory directory;
    private final NodeIdentity identity;
    private final boolean resumed;
    private final UUID newIncarnation = UUID.randomUUID();

    private StoppedNode(DataDirectory directory, NodeIdentity identity, boolean resumed) {
        this.directory = directory;
        this.identity = identity;
        this.resumed = resumed;
    }

    /**
     * Locks the directory, and completes an exchange that was interrupted.
     *
     * @throws StartupException if the path is not a data directory, a node uses it, or it has no
     *     groups
     */
    public static StoppedNode open(Path data) {
        if (!Files.exists(data.resolve(IDENTITY)) && !Files.exists(data.resolve(RAFT))) {
            throw new StartupException(
                    StartupException.EXIT_DATA,
                    data + " is not the data directory of a node; correct --data");
        }
        DataDirectory directory = DataDirectory.open(data);
        try {
            boolean resumed = resume(data);
            NodeIdentity identity = directory.identity();
            if (directory.lostIdentity()) {
                throw new StartupException(
                        StartupException.EXIT_DATA,
                        data + " has lost " + IDENTITY + ", which identifies its groups");
            }
            if (identity == null || !identity.formed()) {
                throw new StartupException(
                        StartupException.EXIT_DATA,
                        "the node of "
                                + data
                                + " never finished bootstrapping or joining a cluster");
            }
            return new StoppedNode(directory, identity, resumed);
        } catch (IOException e) {
            directory.close();
            throw failed(data, e);
        } catch (RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    /** Whether {@link #open} has completed an interrupted exchange. */
    public boolean resumed() {
        return resumed;
    }

    public String id() {
        return identity.id();
    }

    public UUID clusterId() {
        return identity.clusterId();
    }

    /** The directory's incarnation in the new cluster. */
    public UUID newIncarnation() {
        return newIncarnation;
    }

    /** How many groups the node has finished creating, the catalog included. */
    public int groups() {
        return identity.groups();
    }

    /** This node's last known Raft address. */
    public HostPort address() {
        HostPort address = identity.peers().get(identity.peerId());
        return address == null ? new HostPort("127.0.0.1", 0) : address;
    }

    /** The directory that holds the groups. */
    public Path raft() {
        return directory.raft();
    }

    /** Whether the node knows of no other node. */
    public boolean alone() {
        return identity.peers().size() < 2;
    }

    /**
     * Durably marks the directory so that no server starts from it again.
     *
     * @throws StartupException if it cannot be written
     */
    public void retire() {
        directory.refuse(
                identity,
                "the data directory of node "
                        + id()
                        + " "
                        + RETIRED
                        + ", and serving from it could issue numbers twice. Start the node with an"
                        + " empty directory and --join, see docs/incidents/lost-quorum.md");
    }

    /** Whether {@link #retire} marked this directory, or the one that it is a copy of. */
    public boolean retired() {
        return directory.refusal(identity).contains(RETIRED);
    }

    /** Writes the groups of a new cluster. */
    public interface Groups {
        /** Returns how many groups it has written, the catalog included. */
        int create(Path raft, UUID clusterId) throws IOException;
    }

    /**
     * Converts the directory into that of a single-node cluster, with a new cluster id and a new
     * incarnation.
     *
     * @return the directory that keeps the old groups
     * @throws StartupException if it cannot be written
     */
    public Path exchange(Groups groups) {
        Path data = directory.path();
        Path made = data.resolve(RECOVERED);
        UUID clusterId = UUID.randomUUID();
        try {
            delete(made);
            try (DataDirectory recovered = DataDirectory.open(made)) {
                int count = groups.create(recovered.raft(), clusterId);
                recovered.save(
                        new NodeIdentity(
                                identity.id(),
                                newIncarnation,
                                clusterId,
                                count,
                                Map.of(identity.id(), address()),
                                true,
                                false,
                                identity.met(),
                                0,
                                Map.of()));
            }
            forceAll(made);
            Path lost = data.resolve(LOST + identity.clusterId());
            Files.createDirectories(lost);
            Files.copy(
                    data.resolve(IDENTITY),
                    lost.resolve(IDENTITY),
                    StandardCopyOption.REPLACE_EXISTING);
            forceAll(lost);
            move(data.resolve(RAFT), lost.resolve(RAFT));
            resume(data);
            return lost;
        } catch (IOException e) {
            throw failed(data, e);
        }
    }

    /** Completes an exchange whose old groups were moved away; false if there is none. */
    private static boolean resume(Path data) throws IOException {
        Path made = data.resolve(RECOVERED);
        Path identity = made.resolve(IDENTITY);
        boolean moved = !Files.exists(data.resolve(RAFT));
        boolean unfinished = !moved && Files.exists(made.resolve(RAFT));
        if (unfinished || !Files.exists(identity)) {
            return false;
        }
        if (moved) {
            move(made.resolve(RAFT), data.resolve(RAFT));
        }
        move(identity, data.resolve(IDENTITY));
        delete(made);
        return true;
    }

    private static void move(Path from, Path to) throws IOException {
        Fsync.rename(from, to);
        Fsync.parentOf(from);
    }

    private static void forceAll(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                Fsync.of(file);
            }
        }
        Fsync.parentOf(directory);
    }

    private static void delete(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static StartupException failed(Path data, IOException e) {
        return new StartupException(
                StartupException.EXIT_DATA,
                "the data directory "
                        + data
                        + " cannot be changed ("
                        + e
                        + "); free space or repair the disk, then run the same command again",
                e);
    }

    @Override
    public void close() {
        directory.close();
    }
}
