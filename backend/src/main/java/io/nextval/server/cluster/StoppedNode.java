package io.nextval.server.cluster;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.raft.Fsync;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The data folder of a node that does not run, locked, and the exchange of all that is in it for a
 * cluster of this one node. The caller's thread.
 *
 * <pre>
 *   recovered/                the data folder of the new cluster, while it is made
 *   lost-cluster-ID/          what was there before: node.properties and raft/
 * </pre>
 *
 * <p><b>Why it may end at any moment.</b> Until {@code raft} is moved away, the folder is what it
 * was, and the next try begins anew. From then on the new one is whole, and the next try goes on
 * with the same steps. Between the two the folder's identity and groups do not belong together, and
 * no node starts from it.
 */
public final class StoppedNode implements AutoCloseable {
    private static final String RECOVERED = "recovered";
    private static final String LOST = "lost-cluster-";
    private static final String IDENTITY = "node.properties";
    private static final String RAFT = "raft";
    private static final String RETIRED = "was retired by nextval recover";

    private final DataFolder folder;
    private final NodeIdentity identity;
    private final boolean resumed;
    private final UUID newIncarnation = UUID.randomUUID();

    private StoppedNode(DataFolder folder, NodeIdentity identity, boolean resumed) {
        this.folder = folder;
        this.identity = identity;
        this.resumed = resumed;
    }

    /**
     * Locks the folder, and ends an exchange that was interrupted.
     *
     * @throws StartupException if there is none, a node uses it, or it has no groups
     */
    public static StoppedNode open(Path data) {
        if (!Files.exists(data.resolve(IDENTITY)) && !Files.exists(data.resolve(RAFT))) {
            throw new StartupException(
                    StartupException.EXIT_DATA,
                    data + " is not the data folder of a node; correct --data");
        }
        DataFolder folder = DataFolder.open(data);
        try {
            boolean resumed = resume(data);
            NodeIdentity identity = folder.identity();
            if (folder.lostIdentity()) {
                throw new StartupException(
                        StartupException.EXIT_DATA,
                        data + " has lost " + IDENTITY + ", which says what its groups are");
            }
            if (identity == null || !identity.formed()) {
                throw new StartupException(
                        StartupException.EXIT_DATA,
                        "the node of " + data + " was never part of a cluster that has formed");
            }
            return new StoppedNode(folder, identity, resumed);
        } catch (IOException e) {
            folder.close();
            throw failed(data, e);
        } catch (RuntimeException e) {
            folder.close();
            throw e;
        }
    }

    /** Whether an exchange was interrupted and is done since this was opened. */
    public boolean resumed() {
        return resumed;
    }

    public String id() {
        return identity.id();
    }

    public UUID clusterId() {
        return identity.clusterId();
    }

    /** What the folder is known by in the new cluster. */
    public UUID newIncarnation() {
        return newIncarnation;
    }

    /** How many groups there are, the catalog included. */
    public int groups() {
        return identity.groups();
    }

    /** Where the other nodes found this one. */
    public HostPort address() {
        HostPort address = identity.peers().get(identity.peerId());
        return address == null ? new HostPort("127.0.0.1", 0) : address;
    }

    /** Where the groups are. */
    public Path raft() {
        return folder.raft();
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
        folder.refuse(
                identity,
                "the data directory of node "
                        + id()
                        + " "
                        + RETIRED
                        + ", and serving from it could issue numbers twice. Start the node with an"
                        + " empty directory and --join, see docs/recovery.md");
    }

    /** Whether {@link #retire} marked this directory, or the one that it is a copy of. */
    public boolean retired() {
        return folder.refusal(identity).contains(RETIRED);
    }

    /** Writes the groups of a new cluster. */
    public interface Groups {
        void create(Path raft, UUID clusterId) throws IOException;
    }

    /**
     * Makes of the folder that of a cluster of one node, with an identity that no other has.
     *
     * @return where the old groups are kept
     * @throws StartupException if it can not be written
     */
    public Path exchange(Groups groups) {
        Path data = folder.path();
        Path made = data.resolve(RECOVERED);
        UUID clusterId = UUID.randomUUID();
        try {
            delete(made);
            try (DataFolder recovered = DataFolder.open(made)) {
                groups.create(recovered.raft(), clusterId);
                recovered.save(
                        new NodeIdentity(
                                identity.id(),
                                newIncarnation,
                                clusterId,
                                identity.groups(),
                                Map.of(identity.id(), address()),
                                true,
                                false,
                                identity.met(),
                                0));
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

    /** Does what is left of an exchange once the old groups were moved away; false if nothing. */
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

    private static void forceAll(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                Fsync.of(file);
            }
        }
        Fsync.parentOf(folder);
    }

    private static void delete(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static StartupException failed(Path data, IOException e) {
        return new StartupException(
                StartupException.EXIT_DATA,
                "the data folder "
                        + data
                        + " can not be changed ("
                        + e
                        + "); free or repair the"
                        + " disk, then run the same command again",
                e);
    }

    @Override
    public void close() {
        folder.close();
    }
}
