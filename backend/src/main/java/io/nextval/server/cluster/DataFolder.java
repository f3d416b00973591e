package io.nextval.server.cluster;

import io.nextval.server.config.StartupException;
import io.nextval.server.raft.Fsync;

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
 * A node's data folder, locked for this process:
 *
 * <pre>
 *   lock              held while a node uses the folder
 *   incarnation.properties   identity of the folder before it belongs to a cluster
 *   node.properties   {@link NodeIdentity}
 *   raft/             one folder a group, written by Ratis
 *   peers             {@link PeerLogs}
 *   refused           why no node may use the folder any more, see {@link FolderAge}
 * </pre>
 */
final class DataFolder implements AutoCloseable {
    private final Path folder;
    private final DirectoryLock lock;

    private DataFolder(Path folder, DirectoryLock lock) {
        this.folder = folder;
        this.lock = lock;
    }

    /**
     * Creates the folder if need be, closes it to other users and locks it.
     *
     * @throws StartupException exit code 3, if another process has it or it can not be written
     */
    static DataFolder open(Path folder) {
        try {
            OwnersFolder.create(folder);
            DirectoryLock lock = DirectoryLock.acquire(folder, folder.resolve("raft"));
            if (lock == null) {
                throw data(
                        "the data folder "
                                + folder
                                + " is in use by another node; give each node a folder of its own",
                        null);
            }
            return new DataFolder(folder, lock);
        } catch (IOException e) {
            throw data(
                    "the data folder "
                            + folder
                            + " can not be written ("
                            + e.getClass().getSimpleName()
                            + ": "
                            + e.getMessage()
                            + "); check that it is a folder and its owner and permissions",
                    e);
        }
    }

    Path path() {
        return folder;
    }

    Path raft() {
        return folder.resolve("raft");
    }

    /** The node that owns the folder; null if none has used it yet. */
    @Nullable NodeIdentity identity() {
        Path file = folder.resolve("node.properties");
        if (!Files.exists(file)) {
            return null;
        }
        Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            properties.load(in);
        } catch (IOException | IllegalArgumentException e) {
            throw data(file + " can not be read: " + e.getMessage(), e);
        }
        return NodeIdentity.of(properties, file.toString());
    }

    /** True if there is a log without a node that owns it. */
    boolean lostIdentity() {
        return !Files.exists(folder.resolve("node.properties")) && Files.exists(raft());
    }

    /**
     * The identity of an empty folder: made up at the first call, and the same after a restart, as
     * other nodes may have been told of it.
     */
    UUID incarnation() {
        Path file = folder.resolve("incarnation.properties");
        Properties properties = new Properties();
        if (Files.exists(file)) {
            try (InputStream in = Files.newInputStream(file)) {
                properties.load(in);
                return UUID.fromString(properties.getProperty("incarnation", ""));
            } catch (IOException | IllegalArgumentException e) {
                throw data(file + " can not be read: " + e.getMessage() + "; remove it", e);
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
        try {
            Path real = folder.toRealPath();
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
            throw data("the parents of " + folder + " cannot be synced: " + e.getMessage(), e);
        }
    }

    /** Changes a part of the identity, whatever others changed of it since it was read. */
    synchronized void update(UnaryOperator<NodeIdentity> change) {
        NodeIdentity known = identity();
        if (known != null) {
            save(change.apply(known));
        }
    }

    /** Writes the identity so that it is either the old or the new one after a crash. */
    synchronized void save(NodeIdentity identity) {
        save(identity.toProperties(), folder.resolve("node.properties"));
    }

    /** Empties the folder of a node that the cluster did not let in. It has nothing of its own. */
    void forget() {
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
            Fsync.of(folder); // a log without node.properties would be refused
            Files.deleteIfExists(folder.resolve("node.properties"));
        } catch (IOException e) {
            throw data(folder + " can not be emptied: " + e.getMessage(), e);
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
            try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
                channel.force(true);
            }
        } catch (IOException e) {
            throw data(file + " can not be written: " + e.getMessage(), e);
        }
    }

    /** Why this node must not use the folder any more; empty if it may. */
    String refusal(NodeIdentity identity) {
        Path file = folder.resolve("refused");
        String owner = identity.incarnation() + "\n";
        try {
            String text = Files.exists(file) ? Files.readString(file) : "";
            return text.startsWith(owner) ? text.substring(owner.length()).strip() : "";
        } catch (IOException e) {
            throw data(file + " can not be read: " + e.getMessage(), e);
        }
    }

    /** Refuses the folder for good, also when nobody is there who knows why. */
    void refuse(NodeIdentity identity, String why) {
        Path file = folder.resolve("refused");
        String text = identity.incarnation() + "\n" + why + "\n";
        try {
            Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.SYNC);
            Fsync.of(folder);
        } catch (IOException e) {
            throw data(why + " (and " + file + " can not be written: " + e.getMessage() + ")", e);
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
            throw data("the lock of " + folder + " can not be released: " + e.getMessage(), e);
        }
    }
}
