package io.nextval.server.consensus.disk;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Keeps a snapshot from filling the disk. A node survives a failed snapshot, but must exit when it
 * cannot write its log, so a snapshot leaves a reserve for the log. Stateless.
 */
public final class SnapshotSpace {
    /** Room for the longest entry and a new segment in two groups. */
    private static final long RESERVE_BYTES_MIN = 4 << 20;

    /** The log keeps growing while the snapshot is written, and a larger one takes longer. */
    private static final int RESERVE_SHARE = 16;

    /** A snapshot does not fit. */
    public static final class NoSpaceException extends IOException {
        private static final long serialVersionUID = 1;

        private NoSpaceException(String message) {
            super(message);
        }
    }

    private SnapshotSpace() {}

    /** The free space for this directory; unlimited if its file system does not report any size. */
    public static long freeBytes(Path directory) {
        File file = directory.toFile();
        long free = file.getUsableSpace();
        return free == 0 && file.getTotalSpace() == 0 ? Long.MAX_VALUE : free;
    }

    /**
     * Checks that the rest of a snapshot fits. A pure function.
     *
     * @param writtenBytes how much of the snapshot is on the disk already
     * @param totalBytes the size of the snapshot, or a lower estimate
     * @throws NoSpaceException if the rest would take the log's reserve
     */
    public static void require(long freeBytes, long writtenBytes, long totalBytes)
            throws NoSpaceException {
        long needed = totalBytes + RESERVE_BYTES_MIN + totalBytes / RESERVE_SHARE;
        if (freeBytes < needed - writtenBytes) {
            throw new NoSpaceException(
                    String.format(
                            Locale.ROOT,
                            "it needs at least %,.1f MB with a reserve for the log, but the disk has"
                                    + " %,.1f MB free",
                            needed / 1e6,
                            (freeBytes + writtenBytes) / 1e6));
        }
    }
}
