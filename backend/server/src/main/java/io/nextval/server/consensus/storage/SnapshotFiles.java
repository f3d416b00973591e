package io.nextval.server.consensus.storage;

import io.nextval.server.consensus.disk.Fsync;
import io.nextval.server.consensus.disk.SnapshotSpace;
import io.nextval.server.consensus.disk.SpareVote;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.SnapshotWriter;

import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The snapshot files of one group. A snapshot is valid once its file, its checksum file and their
 * directory are fsynced. Only then may the log before it be purged.
 *
 * <p>The checksum file is put in place before the snapshot, in case the process is killed between
 * the two. Ratis removes a checksum without a snapshot. A snapshot without a checksum could
 * indicate a damaged directory, and the node would refuse to start.
 */
public final class SnapshotFiles extends SimpleStateMachineStorage {
    /** How much of a snapshot is written between two looks at the free space. */
    private static final long CHECKED_BYTES = 1 << 20;

    private final ToLongFunction<Path> freeBytes;
    private final ReentrantLock changing = new ReentrantLock();
    private @Nullable Path installed;
    private @Nullable Path received;
    private @Nullable Path log;

    /** Whether a snapshot was loaded or written. */
    private volatile boolean known;

    public SnapshotFiles() {
        this(SnapshotSpace::freeBytes);
    }

    /**
     * @param freeBytes the free space for a directory
     */
    SnapshotFiles(ToLongFunction<Path> freeBytes) {
        this.freeBytes = freeBytes;
    }

    @Override
    public void init(RaftStorage storage) throws IOException {
        installed = storage.getStorageDir().getStateMachineDir().toPath();
        received = storage.getStorageDir().getTmpDir().toPath();
        log = storage.getStorageDir().getCurrentDir().toPath();
        Path group = storage.getStorageDir().getRoot().toPath();
        Files.createDirectories(installed);
        SpareVote.renew(log);
        // Ratis creates a group without any fsync of a directory, and a killed process may have
        // left names in the page cache only. The group acknowledges nothing before this point.
        Fsync.of(log);
        Fsync.of(group);
        Fsync.parentOf(group);
        Fsync.parentOf(Objects.requireNonNull(group.toAbsolutePath().getParent()));
        removeLeftovers(
                group, "sm.tmp*"); // GroupDirectory has moved the newest snapshot to its place
        removeLeftovers(installed, "*.tmp");
        if (Files.exists(received)) {
            removeLeftovers(received, "snapshot-*");
        }
        super.init(storage);
    }

    /** The directory of the group's log, term, vote and configuration. */
    public Path logDirectory() {
        return Objects.requireNonNull(log, "not opened");
    }

    /** Deletes the temporary files of an interrupted snapshot transfer or a killed process. */
    private static void removeLeftovers(Path directory, String names) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, names)) {
            for (Path file : files) {
                FileUtils.deleteFully(file);
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    /** Writes a snapshot whose size is unknown. */
    public long write(SnapshotWriter snapshot, TermIndex at) throws IOException {
        return write(snapshot, at, 0);
    }

    /**
     * Writes the snapshot of the state after {@code at}; durable when this returns.
     *
     * @param leastBytes a lower estimate of its size; nothing is written unless that much fits
     * @return the snapshot's size in bytes
     * @throws IOException if it does not {@linkplain SnapshotSpace fit}, or the disk fails; the
     *     incomplete file is deleted
     */
    long write(SnapshotWriter snapshot, TermIndex at, long leastBytes) throws IOException {
        Path temporary = Path.of(getSnapshotFile(at.getTerm(), at.getIndex()).getPath() + ".tmp");
        try {
            requireSpace(0, leastBytes);
            return writeThrough(temporary, snapshot, at);
        } catch (IOException | RuntimeException e) {
            snapshot.discard();
            try {
                Files.deleteIfExists(temporary);
                if (e instanceof SnapshotSpace.NoSpaceException) {
                    deleteSuperseded();
                }
            } catch (IOException undeleted) {
                e.addSuppressed(undeleted);
            }
            throw e;
        }
    }

    /**
     * Frees the space of the older snapshot, which no start loads, if the newest one is durable.
     */
    private void deleteSuperseded() throws IOException {
        SingleFileSnapshotInfo durable = getLatestSnapshot();
        SingleFileSnapshotInfo newest = newest(Objects.requireNonNull(installed, "not opened"));
        if (durable != null && newest != null && durable.getIndex() == newest.getIndex()) {
            keepNewest(1);
        }
    }

    /** Deletes all snapshots but so many. */
    void keepNewest(int count) throws IOException {
        cleanupOldSnapshots(
                new SnapshotRetentionPolicy() {
                    @Override
                    public int getNumSnapshotsRetained() {
                        return count;
                    }
                });
    }

    private void requireSpace(long writtenBytes, long totalBytes) throws IOException {
        long free = freeBytes.applyAsLong(Objects.requireNonNull(installed, "not opened"));
        SnapshotSpace.require(free, writtenBytes, totalBytes);
    }

    private long writeThrough(Path temporary, SnapshotWriter snapshot, TermIndex at)
            throws IOException {
        File file = getSnapshotFile(at.getTerm(), at.getIndex());
        MessageDigest md5 = MD5FileUtil.newMD5();
        long bytes;
        try (FileChannel out =
                FileChannel.open(
                        temporary,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE)) {
            OutputStream digested = new DigestOutputStream(Channels.newOutputStream(out), md5);
            bytes =
                    snapshot.writeTo(
                            (piece, length) -> {
                                long written = out.position();
                                if ((written + length) / CHECKED_BYTES > written / CHECKED_BYTES) {
                                    requireSpace(written, written + length);
                                }
                                digested.write(piece, 0, length);
                            });
            out.force(true);
        }
        MD5Hash digest = MD5Hash.newInstance(md5.digest());
        Fsync.of(logDirectory()); // raft-meta.conf replaces the configuration entries up to here
        changing.lock();
        try {
            MD5FileUtil.saveMD5File(file, digest);
            Fsync.parentOf(file.toPath());
            Files.move(temporary, file.toPath(), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            changing.unlock();
        }
        Fsync.parentOf(file.toPath());
        remember(new SingleFileSnapshotInfo(new FileInfo(file.toPath(), digest), at));
        return bytes;
    }

    private void remember(SingleFileSnapshotInfo snapshot) {
        updateLatestSnapshot(snapshot);
        known = true;
    }

    /**
     * The newest snapshot that was loaded or written; null before the first. Until then, Ratis' own
     * method would search the directory for each request from a leader, and would fail if the first
     * snapshot were written during the search.
     */
    @Override
    public @Nullable SingleFileSnapshotInfo getLatestSnapshot() {
        return known ? super.getLatestSnapshot() : null;
    }

    /**
     * Ratis also calls this on the apply thread, which must not wait. So while {@link #write} has
     * saved a checksum but not yet renamed its snapshot, the cleanup is left to the next call.
     */
    @Override
    public void cleanupOldSnapshots(SnapshotRetentionPolicy kept) throws IOException {
        if (changing.tryLock()) {
            try {
                super.cleanupOldSnapshots(kept);
            } finally {
                changing.unlock();
            }
        }
    }

    /** A state as of a log position, and the size of its snapshot. */
    public record Loaded(GroupState state, TermIndex at, long bytes) {}

    /**
     * The newest snapshot in a directory, preferring those with a checksum; null if there is none.
     * Ratis' own search treats an unreadable directory as empty.
     */
    static @Nullable SingleFileSnapshotInfo newest(Path directory) throws IOException {
        SingleFileSnapshotInfo newest = null;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path path : files) {
                File file = path.toFile();
                if (SNAPSHOT_REGEX.matcher(file.getName()).matches()) {
                    MD5Hash digest = MD5FileUtil.readStoredMd5ForFile(file);
                    SingleFileSnapshotInfo found =
                            new SingleFileSnapshotInfo(
                                    new FileInfo(path, digest), getTermIndexFromSnapshotFile(file));
                    newest = newest == null || isBetter(found, newest) ? found : newest;
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return newest;
    }

    /**
     * The newest snapshot in a directory that Ratis was filling or deleting; null unless it matches
     * its checksum.
     */
    static @Nullable SingleFileSnapshotInfo newestIfIntact(Path directory) throws IOException {
        SingleFileSnapshotInfo newest = newest(directory);
        return newest != null
                        && digest(newest.getFile().getPath())
                                .equals(newest.getFile().getFileDigest())
                ? newest
                : null;
    }

    private static boolean isBetter(SingleFileSnapshotInfo a, SingleFileSnapshotInfo b) {
        boolean checked = a.getFile().getFileDigest() != null;
        return checked == (b.getFile().getFileDigest() != null)
                ? a.getIndex() > b.getIndex()
                : checked;
    }

    /**
     * Reads the newest snapshot on the disk; null if there is none yet.
     *
     * @throws IOException if it cannot be read or does not match its checksum
     */
    public @Nullable Loaded load() throws IOException {
        SingleFileSnapshotInfo info = newest(Objects.requireNonNull(installed, "not opened"));
        if (info == null) {
            return null;
        }
        remember(info);
        return read(info);
    }

    /**
     * Reads a snapshot.
     *
     * @throws IOException if it cannot be read or does not match its checksum
     */
    public static Loaded read(SingleFileSnapshotInfo info) throws IOException {
        verify(info);
        try (FileWindows file =
                new FileWindows(info.getFile().getPath(), FileWindows.WINDOW_BYTES)) {
            return new Loaded(
                    GroupState.restore(file, file.size()), info.getTermIndex(), file.size());
        } catch (UncheckedIOException e) {
            throw new IOException(
                    "the snapshot "
                            + info.getFile().getPath()
                            + " cannot be read: "
                            + e.getMessage(),
                    e);
        }
    }

    /**
     * Compares a snapshot with its checksum file.
     *
     * @throws IOException if it cannot be read or does not match its checksum
     */
    static void verify(SingleFileSnapshotInfo info) throws IOException {
        File file = info.getFile().getPath().toFile();
        MD5Hash digest = info.getFile().getFileDigest();
        if (digest == null) {
            throw new IOException("the snapshot " + file + " has no checksum file");
        }
        MD5Hash found = digest(file.toPath());
        if (!found.equals(digest)) {
            throw new IOException(
                    "the snapshot "
                            + file
                            + " is damaged: its MD5 checksum is "
                            + found
                            + ", but its checksum file contains "
                            + digest);
        }
    }

    /**
     * Makes a snapshot that was received from the leader durable. Must be called before Ratis moves
     * it into place, because Ratis then deletes the log that the snapshot replaces.
     */
    public void forceReceived() throws IOException {
        Path directory = Objects.requireNonNull(received, "not opened");
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.toList()) {
                    Fsync.of(file);
                }
            }
            Fsync.parentOf(directory);
        }
    }

    /** Makes the rename durable by which Ratis moved the received snapshot into place. */
    public void forceInstalled() throws IOException {
        Fsync.parentOf(Objects.requireNonNull(installed, "not opened"));
    }

    private static MD5Hash digest(Path snapshot) throws IOException {
        MessageDigest md5 = MD5FileUtil.newMD5();
        try (FileWindows file = new FileWindows(snapshot, FileWindows.WINDOW_BYTES)) {
            for (long at = 0; at < file.size(); ) {
                ByteBuffer window = file.read(at, 1);
                at += window.limit();
                md5.update(window);
            }
        }
        return MD5Hash.newInstance(md5.digest());
    }
}
