package io.nextval.testkit;

import io.nextval.authority.TestAuthority;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A disk of 256 MB that a node has for itself, and that a test can fill. Only root can make one.
 */
public final class SmallDisk implements AutoCloseable {
    private static final List<String> MOUNT =
            List.of("mount", "-t", "tmpfs", "-o", "size=256m", "tmpfs");
    private static final int BLOCK = 256 << 10;

    private final Path directory;
    private final Path filler;

    /** Mounts it at a node's data directory, before the node's first start. */
    public SmallDisk(NodeAddress node) throws IOException {
        directory = Files.createDirectories(node.data());
        filler = directory.resolve("filler");
        TestAuthority.run(mount(directory));
    }

    private static List<String> mount(Path directory) {
        return Stream.concat(MOUNT.stream(), Stream.of(directory.toString())).toList();
    }

    /** Whether this user may make one; tries it at a directory of the test. */
    public static boolean isPossible(Path directory) {
        try {
            TestAuthority.run(mount(directory));
        } catch (IllegalStateException e) {
            return false;
        }
        unmount(directory);
        return true;
    }

    /** Fills the disk until this fraction of it is free. */
    public void fill(double left) throws IOException {
        FileStore disk = Files.getFileStore(directory);
        try (OutputStream out = Files.newOutputStream(filler)) {
            while (disk.getUsableSpace() > left * disk.getTotalSpace()) {
                out.write(new byte[BLOCK]);
            }
        }
    }

    /** Frees the space again. */
    public void empty() throws IOException {
        Files.delete(filler);
    }

    @Override
    public void close() {
        unmount(directory);
    }

    /** Unmounts lazily, since a node may still use the disk. */
    private static void unmount(Path directory) {
        TestAuthority.run(List.of("umount", "--lazy", directory.toString()));
    }
}
