package io.nextval.server.consensus.replication;

import io.nextval.server.consensus.disk.Fsync;

import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AtomicFileOutputStream;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Keeps the Raft configuration that comes with a leader's snapshot consistent with that snapshot,
 * at whatever point the node crashes. Stateless; calls for one group must not overlap.
 *
 * <p>Ratis saves the configuration after each chunk. After the first of several chunks that is too
 * early: a new node would have a configuration but no log, like one that lost its log. After a
 * single chunk it is too late: a node could have the snapshot with a much older configuration. So
 * Ratis gets the configuration with the last chunk only, and a copy is made durable first, as
 * {@code current/received-INDEX.conf}. Recovery uses the copy only if the group starts from the
 * snapshot of that index.
 */
public final class ReceivedConfiguration {
    private static final String SAVED = "raft-meta.conf";

    private ReceivedConfiguration() {}

    /**
     * Whether the configuration of this log entry, or a later one, is in the group's file. If Ratis
     * cannot write that file, it only logs the error, and may leave the file empty.
     */
    public static boolean isSaved(Path current, long index) throws IOException {
        Path saved = current.resolve(SAVED);
        return Files.exists(saved) && Files.size(saved) > 0 && index(saved) >= index;
    }

    /**
     * The latest configuration that a replica has applied or received with a snapshot; null if
     * none. It is committed, and not older than the replica's snapshot.
     */
    static @Nullable LogEntryProto saved(RaftServer.Division member) throws IOException {
        Path saved = current(member).resolve(SAVED);
        return Files.exists(saved) && Files.size(saved) > 0
                ? LogEntryProto.parseFrom(Files.readAllBytes(saved))
                : null;
    }

    private static Path current(RaftServer.Division member) {
        return member.getRaftStorage().getStorageDir().getCurrentDir().toPath();
    }

    /** Hands a chunk of a snapshot to Ratis. Blocks. */
    static InstallSnapshotReplyProto install(
            RaftServer.Division member, InstallSnapshotRequestProto request) throws IOException {
        RaftServer server = member.getRaftServer();
        if (!request.getSnapshotChunk().getDone()
                || !request.hasLastRaftConfigurationLogEntryProto()) {
            return server.installSnapshot(
                    request.toBuilder().clearLastRaftConfigurationLogEntryProto().build());
        }
        Path current = current(member);
        Path copy = copy(current, request.getSnapshotChunk().getTermIndex().getIndex());
        try (OutputStream out = new AtomicFileOutputStream(copy.toFile())) {
            request.getLastRaftConfigurationLogEntryProto().writeTo(out);
        }
        Fsync.of(current);
        InstallSnapshotReplyProto reply = server.installSnapshot(request);
        if (reply.getResult() == InstallSnapshotResult.SUCCESS
                && !isSaved(current, request.getLastRaftConfigurationLogEntryProto().getIndex())) {
            Files.move(copy, current.resolve(SAVED), StandardCopyOption.ATOMIC_MOVE);
        }
        Fsync.of(current); // raft-meta.conf was renamed into place
        Files.deleteIfExists(copy);
        return reply;
    }

    /**
     * Completes or discards an interrupted installation, before Ratis opens the group.
     *
     * @param current the group's subdirectory {@code current}
     * @param snapshotIndex the index of the snapshot that the group starts from
     */
    public static void recover(Path current, long snapshotIndex) throws IOException {
        Path copy = copy(current, snapshotIndex);
        Path saved = current.resolve(SAVED);
        if (Files.exists(copy) && !isSaved(current, index(copy))) {
            Files.move(copy, saved, StandardCopyOption.ATOMIC_MOVE);
        }
        try (DirectoryStream<Path> others = Files.newDirectoryStream(current, "received-*")) {
            for (Path other : others) {
                Files.delete(other);
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    private static Path copy(Path current, long snapshotIndex) {
        return current.resolve("received-" + snapshotIndex + ".conf");
    }

    private static long index(Path configuration) throws IOException {
        return LogEntryProto.parseFrom(Files.readAllBytes(configuration)).getIndex();
    }
}
