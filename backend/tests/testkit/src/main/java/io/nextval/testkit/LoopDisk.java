package io.nextval.testkit;

import io.nextval.authority.TestAuthority;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * An ext4 file system on a loop device, which can lose power. It needs root and a C compiler. Used
 * by one thread, the test's.
 */
public final class LoopDisk implements AutoCloseable {
    private static final long BYTES = 1L << 30;

    private final Path mountPoint;
    private final Path image;
    private final Path powerSwitch;
    private final Thread unmountAtExit = new Thread(this::unmount, "unmount-test-disk");

    /** Creates the file system in a sparse file beside the mount point, and mounts it. */
    public LoopDisk(Path mountPoint) {
        this.mountPoint = mountPoint;
        this.image = mountPoint.resolveSibling(mountPoint.getFileName() + ".img");
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(BYTES);
            Files.createDirectories(mountPoint);
            powerSwitch = FaultyMachine.compileProgram("power-loss", mountPoint.resolveSibling(""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        TestAuthority.run(List.of("mkfs.ext4", "-q", "-E", "lazy_journal_init", "" + image));
        mount();
        Runtime.getRuntime().addShutdownHook(unmountAtExit);
    }

    /** Whether this user can make one on this machine; tries it in a directory of the test. */
    public static boolean isPossible(Path directory) {
        try {
            new LoopDisk(directory.resolve("trial")).close();
            return true;
        } catch (IllegalStateException | UncheckedIOException e) {
            return false;
        }
    }

    /**
     * Discards all that was not synced. The caller has paused the node before; it kills the node
     * afterwards, and then calls {@link #restorePower}.
     */
    public void cutPower() {
        try {
            Files.writeString(canary(), "never synced");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        TestAuthority.run(List.of(powerSwitch.toString(), mountPoint.toString()));
    }

    /** Mounts the file system again, and returns whether unsynced data was really lost. */
    public boolean restorePower() {
        TestAuthority.run(List.of("umount", mountPoint.toString()));
        mount();
        try {
            boolean lost = !Files.exists(canary()) || Files.size(canary()) == 0;
            Files.deleteIfExists(canary());
            return lost;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path canary() {
        return mountPoint.resolve("canary");
    }

    private void mount() {
        TestAuthority.run(
                List.of("mount", "-o", "loop,noinit_itable", "" + image, "" + mountPoint));
    }

    private void unmount() {
        TestAuthority.run(List.of("umount", "--lazy", mountPoint.toString()));
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(unmountAtExit);
        unmount();
    }
}
