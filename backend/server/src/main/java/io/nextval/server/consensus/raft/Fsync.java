package io.nextval.server.consensus.raft;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Makes files and their names durable. An fsync of a file covers its contents only; its creation,
 * renaming or deletion is durable after an fsync of its directory. Stateless.
 */
public final class Fsync {
    private Fsync() {}

    /** Calls fsync on a file or a directory. */
    public static void of(Path fileOrDirectory) throws IOException {
        try (FileChannel channel = FileChannel.open(fileOrDirectory, StandardOpenOption.READ)) {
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
