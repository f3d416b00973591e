package io.nextval.server.cluster.directory;

import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.disk.Fsync;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A node's data directory, locked for this process. Thread-safe.
 *
 * <pre>
 *   lock                     held while a node uses the directory
 *   incarnation.properties   id of the directory before it belongs to a cluster
 *   node.properties          {@link NodeIdentity}
 *   raft/                    one directory per group, written by Ratis
 *   peers                    {@link PeerLogs}
 *   initial-password         the first user's password, if this node has generated it
 *   refused                  why no node may use the directory again, see {@link #refuse}
 * </pre>
 */
public final class DataDirectory implements AutoCloseable {
    private final Path directory;
    private final DirectoryLock lock;

    private DataDirectory(Path directory, DirectoryLock lock) {
        this.directory = directory;
        this.lock = lock;
    }

    /**
     * Creates the directory if necessary, restricts it to its owner, and locks it.
     *
     * @throws StartupException with exit code 3, if it is in use or cannot be written
     */
    public static DataDirectory open(Path directory) {
        try {
            DirectoryPermissions.create(directory);
            DirectoryLock lock = DirectoryLock.acquire(directory, directory.resolve("raft"));
            if (lock == null) {
                throw data(
                        "the data directory "
                                + directory
                                + " is in use by another node; stop that node, or give each node a directory of its own",
                        null);
            }
            return new DataDirectory(directory, lock);
        } catch (IOException e) {
            throw data(
                    "the data directory "
                            + directory
                            + " cannot be written ("
                            + e.getClass().getSimpleName()
                            + ": "
                            + e.getMessage()
                            + "); check that it is a directory, and check its owner and"
                            + " permissions",
                    e);
        }
    }

    public Path path() {
        return directory;
    }

    public Path raft() {
        return directory.resolve("raft");
    }

    /**
     * Restricts the logs and snapshots, which hold password verifiers, to their owner. A data
     * directory that has unrelated files stays open to other users.
     */
    public void restrictLogs() {
        DirectoryPermissions.restrict(raft());
    }

    /**
     * The node that owns the directory; null if none has used it yet. Synchronized with the
     * writers, because Windows cannot replace a file that is open.
     */
    public synchronized @Nullable NodeIdentity identity() {
        Path file = directory.resolve("node.properties");
        if (!Files.exists(file)) {
            return null;
        }
        Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            properties.load(in);
        } catch (IOException | IllegalArgumentException e) {
            throw data(file + " cannot be read: " + e.getMessage(), e);
        }
        return NodeIdentity.of(properties, file.toString());
    }

    /** True if the directory has a Raft log but no {@code node.properties}. */
    public boolean lostIdentity() {
        return !Files.exists(directory.resolve("node.properties")) && Files.exists(raft());
    }

    /**
     * Returns the id of a new directory. It is generated at the first call and persisted, because
     * peers may learn it before a restart.
     */
    public UUID incarnation() {
        Path file = directory.resolve("incarnation.properties");
        Properties properties = new Properties();
        if (Files.exists(file)) {
            try (InputStream in = Files.newInputStream(file)) {
                properties.load(in);
                return UUID.fromString(properties.getProperty("incarnation", ""));
            } catch (IOException | IllegalArgumentException e) {
                throw data(file + " cannot be read: " + e.getMessage() + "; remove it", e);
            }
        }
        syncAncestors();
        UUID incarnation = UUID.randomUUID();
        properties.setProperty("incarnation", incarnation.toString());
        save(properties, file);
        return incarnation;
    }

    /**
     * Makes the name of a new data directory durable, and those of the parents that may have been
     * created with it. A single node that lost its directory would start every sequence again.
     */
    private void syncAncestors() {
        if (!Fsync.isPosix(directory)) {
            return;
        }
        try {
            Path real = directory.toRealPath();
            Object device = Files.getAttribute(real, "unix:dev");
            for (Path parent = real.getParent(); parent != null; parent = parent.getParent()) {
                if (!Files.isReadable(parent)
                        || !Files.isWritable(parent)
                        || !device.equals(Files.getAttribute(parent, "unix:dev"))) {
                    return;
                }
                Fsync.of(parent);
            }
        } catch (IOException e) {
            throw data("the parents of " + directory + " cannot be synced: " + e.getMessage(), e);
        }
    }

    /** Applies a change to the stored identity atomically, preserving concurrent changes. */
    public synchronized void update(UnaryOperator<NodeIdentity> change) {
        NodeIdentity known = identity();
        if (known != null) {
            save(change.apply(known));
        }
    }

    /** Writes the identity so that it is either the old or the new one after a crash. */
    public synchronized void save(NodeIdentity identity) {
        save(identity.toProperties(), directory.resolve("node.properties"));
    }

    /**
     * Deletes the groups and the identity of a node that was refused admission and so has no data.
     */
    public void forget() {
        try {
            List<Path> files = List.of();
            if (Files.exists(raft())) {
                try (Stream<Path> all = Files.walk(raft())) {
                    files = all.sorted(Comparator.reverseOrder()).toList();
                }
            }
            for (Path file : files) {
                Files.delete(file);
            }
            Fsync.of(directory); // a log without node.properties would be refused
            Files.deleteIfExists(directory.resolve("node.properties"));
        } catch (IOException e) {
            throw data(directory + " cannot be emptied: " + e.getMessage(), e);
        }
    }

    private void save(Properties properties, Path file) {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        try {
            try (FileChannel channel =
                            FileChannel.open(
                                    temporary,
                                    StandardOpenOption.CREATE,
                                    StandardOpenOption.TRUNCATE_EXISTING,
                                    StandardOpenOption.WRITE);
                    OutputStream out = Channels.newOutputStream(channel)) {
                properties.store(out, "Identity of this Nextval node; do not edit");
                channel.force(true);
            }
            Files.move(
                    temporary,
                    file,
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
            Fsync.of(directory);
        } catch (IOException e) {
            throw data(file + " cannot be written: " + e.getMessage(), e);
        }
    }

    /** Why this node must not use the directory any more; empty if it may. */
    public String refusal(NodeIdentity identity) {
        Path file = directory.resolve("refused");
        String owner = identity.incarnation() + "\n";
        try {
            String text = Files.exists(file) ? Files.readString(file) : "";
            return text.startsWith(owner) ? text.substring(owner.length()).strip() : "";
        } catch (IOException e) {
            throw data(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Marks the directory as permanently unusable, so that later starts need no peer to detect it.
     */
    public void refuse(NodeIdentity identity, String why) {
        Path file = directory.resolve("refused");
        String text = identity.incarnation() + "\n" + why + "\n";
        try {
            Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.SYNC);
            Fsync.of(directory);
        } catch (IOException e) {
            throw data(why + " (and " + file + " cannot be written: " + e.getMessage() + ")", e);
        }
    }

    private static StartupException data(String message, @Nullable Throwable cause) {
        return cause == null
                ? new StartupException(StartupException.EXIT_DATA, message)
                : new StartupException(StartupException.EXIT_DATA, message, cause);
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            throw data("the lock of " + directory + " cannot be released: " + e.getMessage(), e);
        }
    }
}
