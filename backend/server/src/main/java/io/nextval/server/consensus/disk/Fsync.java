package io.nextval.server.consensus.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Makes files and their names durable. An fsync of a file covers its contents only; its creation,
 * renaming or deletion is durable after an fsync of its directory. Stateless.
 *
 * <p>On Windows, Java cannot open a directory, so only files are fsynced there. A change of a name
 * then survives the end of the process, but not necessarily a power loss.
 */
public final class Fsync {
    private Fsync() {}

    /**
     * Whether a path has POSIX semantics: a directory can be fsynced, and a file can be deleted
     * while it is memory-mapped. True on Linux and macOS, whatever is mounted; false on Windows.
     */
    public static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** Calls fsync on a file or a directory. */
    public static void of(Path fileOrDirectory) throws IOException {
        boolean posix = isPosix(fileOrDirectory);
        if (!posix && Files.isDirectory(fileOrDirectory)) {
            return;
        }
        // Windows flushes only a file that is open for writing.
        StandardOpenOption access = posix ? StandardOpenOption.READ : StandardOpenOption.WRITE;
        try (FileChannel channel = FileChannel.open(fileOrDirectory, access)) {
            channel.force(true);
        }
    }

    /** Calls fsync on the directory that contains {@code path}. */
    public static void parentOf(Path path) throws IOException {
        Path parent = path.toAbsolutePath().getParent();
        if (parent != null) {
            of(parent);
        }
    }

    /** Renames atomically, replacing any file at {@code to}. The new name is durable on return. */
    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        parentOf(to);
    }
}
