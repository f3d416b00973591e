package io.nextval.server.cluster.directory;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * Exclusive use of a data directory, against other processes and other nodes in this JVM.
 *
 * <p>A process loses its POSIX lock on a file when it closes <em>any</em> descriptor of that file.
 * So a second node in the same JVM must be refused before it opens the lock file. It is refused by
 * a lock on the directory itself: the JVM tracks locks by inode, for all class loaders and whatever
 * path leads there, and does not forget one when another descriptor closes.
 */
final class DirectoryLock implements Closeable {
    /** Ratis locks this file in the directory of each group. */
    private static final String GROUP_LOCK = "in_use.lock";

    private final Deque<FileChannel> channels = new ArrayDeque<>();

    private DirectoryLock() {}

    /**
     * Locks a directory; null if another node uses it.
     *
     * @param groups the subdirectory that holds the Raft groups, if it exists
     */
    static @Nullable DirectoryLock acquire(Path directory, Path groups) throws IOException {
        DirectoryLock lock = new DirectoryLock();
        boolean acquired = false;
        try {
            acquired =
                    lock.excludeThisJvm(directory)
                            && lock.excludeOtherProcesses(directory.resolve("lock"))
                            && !hasOpenGroup(groups);
        } catch (OverlappingFileLockException e) {
            return null;
        } finally {
            if (!acquired) {
                lock.close();
            }
        }
        return acquired ? lock : null;
    }

    private boolean excludeThisJvm(Path directory) {
        try {
            FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ);
            channels.push(channel);
            return channel.tryLock(0, Long.MAX_VALUE, true) != null;
        } catch (IOException e) {
            return true; // Windows, for one, cannot lock directories; the lock file still refuses
        }
    }

    private boolean excludeOtherProcesses(Path file) throws IOException {
        FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        channels.push(channel);
        return channel.tryLock() != null;
    }

    /** Finds a running node whose lock file was deleted, or read by its own application. */
    private static boolean hasOpenGroup(Path groups) throws IOException {
        if (!Files.isDirectory(groups)) {
            return false;
        }
        List<Path> files;
        try (Stream<Path> all = Files.list(groups)) {
            files = all.map(group -> group.resolve(GROUP_LOCK)).filter(Files::exists).toList();
        }
        for (Path file : files) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
                if (channel.tryLock(0, Long.MAX_VALUE, true) == null) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Releases the lock file first, then the directory. */
    @Override
    public void close() throws IOException {
        while (!channels.isEmpty()) {
            channels.pop().close();
        }
    }
}
