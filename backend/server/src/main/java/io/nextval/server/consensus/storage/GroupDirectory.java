package io.nextval.server.consensus.storage;

import io.nextval.server.consensus.disk.Fsync;
import io.nextval.server.consensus.disk.SpareVote;
import io.nextval.server.consensus.replication.ReceivedConfiguration;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.FileUtils;
import org.jspecify.annotations.Nullable;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * Inspects and repairs a group's directory after a possible crash, before Ratis opens it. A
 * starting node and {@code nextval recover} both take the group's snapshot and log from here.
 *
 * <pre>
 *   current/raft-meta           term and vote
 *   current/raft-meta.spare     its last complete version, see {@link SpareVote}
 *   current/raft-meta.conf      the configuration: voters, learners, and its log index
 *   current/differs             see {@link DivergenceMark}
 *   current/log_0-99            a closed segment, see {@link StoredLog}
 *   current/log_inprogress_100  the open segment
 *   sm/snapshot.TERM_INDEX      see {@link SnapshotFiles}
 *   tmp/snapshot-ID/            a snapshot from the leader, until Ratis renames it to sm
 *   sm.tmpDATE/                 the former sm, until Ratis deletes it
 * </pre>
 *
 * <p>Ratis treats a directory without {@code raft-meta} as a new group, and a missing snapshot as
 * an empty state. Either way the node would forget what it acknowledged, so {@link #whole} checks.
 *
 * <p>Ratis acknowledges a received snapshot and deletes what it replaces without waiting for its
 * renames to be durable. The snapshot itself is durable by then, so the newest complete one counts,
 * in whichever of the three directories it is.
 */
public final class GroupDirectory {
    private final Path directory;
    private final Path current;
    private final Path snapshots;
    private final @Nullable SingleFileSnapshotInfo snapshot;
    private final StoredLog log;

    /**
     * Inspects the directory, which need not exist, without changing it.
     *
     * @throws IOException if it cannot be read or its log is corrupt
     */
    public GroupDirectory(Path directory) throws IOException {
        this.directory = directory;
        this.current = directory.resolve("current");
        this.snapshots = directory.resolve("sm");
        this.snapshot = newestSnapshot();
        this.log =
                new StoredLog(
                        list(current, "*"), snapshot == null ? null : snapshot.getTermIndex());
    }

    private @Nullable SingleFileSnapshotInfo newestSnapshot() throws IOException {
        SingleFileSnapshotInfo newest =
                Files.exists(snapshots) ? SnapshotFiles.newest(snapshots) : null;
        List<Path> others = list(directory, "sm.tmp*");
        others.addAll(list(directory.resolve("tmp"), "snapshot-*"));
        for (Path candidate : others) {
            SingleFileSnapshotInfo other = SnapshotFiles.newestIfIntact(candidate);
            if (other != null && (newest == null || other.getIndex() > newest.getIndex())) {
                newest = other;
            }
        }
        return newest;
    }

    private static List<Path> list(Path directory, String glob) throws IOException {
        List<Path> found = new ArrayList<>();
        if (Files.exists(directory)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
                files.forEach(found::add);
            } catch (DirectoryIteratorException e) {
                throw e.getCause();
            }
        }
        return found;
    }

    /** The snapshot that the log continues; null if the log starts at index 0. */
    public @Nullable SingleFileSnapshotInfo snapshot() {
        return snapshot;
    }

    public StoredLog log() {
        return log;
    }

    /**
     * False if a group that once existed here has lost its term and vote, a part of its log, or the
     * snapshot that the log continues.
     */
    public boolean whole() throws IOException {
        return formatted() && log.complete() && !(empty() && hasAppliedConfiguration());
    }

    private boolean formatted() {
        return Files.exists(current.resolve("raft-meta"));
    }

    private boolean empty() {
        return snapshot == null && log.files().isEmpty();
    }

    /** Whether the configuration came from a log entry, which proves that a log existed. */
    private boolean hasAppliedConfiguration() throws IOException {
        Path members = current.resolve("raft-meta.conf");
        return Files.exists(members)
                && LogEntryProto.parseFrom(Files.readAllBytes(members)).getIndex() >= 0;
    }

    /**
     * Completes or undoes whatever a crash interrupted, so that Ratis can open the group.
     *
     * @throws IOException if the group is not whole
     */
    public void repair() throws IOException {
        if (!formatted() && empty()) {
            // Its creation was interrupted. Ratis would open it with an empty configuration.
            FileUtils.deleteFully(directory);
            return;
        }
        if (!whole()) {
            throw new IOException(directory + " has lost its log, or a part of it");
        }
        if (snapshot != null) {
            if (log.shrinks()) {
                SnapshotFiles.verify(snapshot); // before its entries are deleted
            }
            install(snapshot.getFile().getPath());
        }
        SpareVote.recover(current);
        ReceivedConfiguration.recover(current, snapshot == null ? -1 : snapshot.getIndex());
        log.repair();
    }

    /**
     * Makes the snapshot durable: after a kill it may be only in the page cache, and the log that
     * it replaces is about to be deleted.
     */
    private void install(Path file) throws IOException {
        Path parent = file.getParent();
        if (parent != null && !parent.equals(snapshots)) {
            Fsync.of(file);
            Fsync.of(parent);
            if (Files.exists(snapshots)) {
                Fsync.rename(snapshots, directory.resolve("sm.tmp" + UUID.randomUUID()));
            }
            Files.move(parent, snapshots);
        }
        Fsync.of(snapshots);
        Fsync.of(directory);
    }

    /** Size of the log's files in a group's directory {@code current}; 0 if it cannot be read. */
    public static long logBytes(File current) {
        File[] files = current.listFiles((directory, name) -> name.startsWith("log_"));
        return files == null ? 0 : Arrays.stream(files).mapToLong(File::length).sum();
    }
}
