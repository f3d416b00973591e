package io.nextval.server.consensus.raft;

import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;
import io.nextval.server.config.HostPort;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.consensus.storage.DivergenceMark;
import io.nextval.server.consensus.storage.GroupDirectory;
import io.nextval.server.consensus.storage.InitialPeers;
import io.nextval.server.consensus.storage.SnapshotFiles;
import io.nextval.server.state.GroupState;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.SizeInBytes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * A group in the data directory of a stopped node. This class reads an existing group without
 * changing it, or creates a new group from a given state. Its methods block the calling thread.
 */
public final class StoredGroup {
    /** The position of a new group's initial snapshot. The group's log begins after it. */
    private static final TermIndex BEGIN = TermIndex.valueOf(1, 1);

    private final int group;
    private final Path storage;
    private final Path directory;

    /**
     * @param storage where Ratis keeps the groups of a node
     * @param clusterId the cluster that the group is part of
     */
    public StoredGroup(Path storage, UUID clusterId, int group) {
        this.group = group;
        this.storage = storage;
        this.directory = storage.resolve(RaftNode.groupId(clusterId, group).getUuid().toString());
    }

    /**
     * Reads the state in the newest snapshot, and then each log entry after it, committed or not.
     *
     * @return the last entry, committed or not
     * @throws IOException if a file cannot be read, is damaged, or is missing
     */
    public LogEnd read(Consumer<GroupState> snapshot, Consumer<Batch> entries) throws IOException {
        GroupDirectory stored = new GroupDirectory(directory);
        if (!stored.whole()) {
            throw new IOException("group " + group + " has lost its log, or a part of it");
        }
        SingleFileSnapshotInfo newest = stored.snapshot();
        snapshot.accept(
                newest == null ? GroupState.empty(group) : SnapshotFiles.read(newest).state());
        AtomicReference<TermIndex> last =
                new AtomicReference<>(
                        newest == null ? TermIndex.valueOf(0, -1) : newest.getTermIndex());
        stored.log()
                .read(
                        entry -> {
                            last.set(TermIndex.valueOf(entry));
                            if (entry.hasStateMachineLogEntry()) {
                                entries.accept(batch(entry));
                            }
                        });
        TermIndex end = Objects.requireNonNull(last.get());
        return new LogEnd(end.getTerm(), end.getIndex());
    }

    private static Batch batch(LogEntryProto entry) {
        return BatchCodec.decode(
                entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
    }

    /**
     * Whether the group exists, with its term, its log, and the snapshot that the log continues.
     */
    public boolean whole() throws IOException {
        return new GroupDirectory(directory).whole();
    }

    /** The file that marks this replica as differing from the others; empty if it is not marked. */
    public Optional<Path> divergenceMark() {
        return Optional.of(directory.resolve("current").resolve(DivergenceMark.FILE))
                .filter(Files::exists);
    }

    /** Whether the group has log segments. A node that has received a snapshot may have none. */
    public boolean hasLog() throws IOException {
        return !new GroupDirectory(directory).log().files().isEmpty();
    }

    /**
     * The time of a group's last entry.
     *
     * @param logged whether a leader recorded it in the log. Otherwise it is a file's modification
     *     time and only an upper bound, because a start, a stop and a copy all change that.
     */
    public record Written(Instant time, boolean logged) {}

    /** When the last entry was written. Entries of released versions have no timestamp. */
    public Written lastWritten() throws IOException {
        GroupDirectory stored = new GroupDirectory(directory);
        LogEntryProto stamped =
                stored.log()
                        .findLast(e -> e.hasStateMachineLogEntry() && batch(e).wallMillis() != 0);
        if (stamped != null) {
            return new Written(Instant.ofEpochMilli(batch(stamped).wallMillis()), true);
        }
        List<Path> files = new ArrayList<>(stored.log().files());
        SingleFileSnapshotInfo snapshot = files.isEmpty() ? stored.snapshot() : null;
        if (snapshot != null) {
            files.add(snapshot.getFile().getPath());
        }
        FileTime last = FileTime.fromMillis(0);
        for (Path file : files) {
            FileTime written = Files.getLastModifiedTime(file);
            last = written.compareTo(last) > 0 ? written : last;
        }
        return new Written(last.toInstant(), false);
    }

    /**
     * Creates the group with one voter, and with this state as its initial snapshot. The caller
     * makes the directory durable.
     */
    public void create(String node, HostPort address, GroupState state) throws IOException {
        try (RaftStorage created =
                RaftStorage.newBuilder()
                        .setDirectory(directory.toFile())
                        .setLogCorruptionPolicy(CorruptionPolicy.EXCEPTION)
                        .setOption(RaftStorage.StartupOption.FORMAT)
                        .setStorageFreeSpaceMin(SizeInBytes.ZERO)
                        .build()) {
            created.initialize();
            SnapshotFiles snapshots = new SnapshotFiles();
            snapshots.init(created);
            snapshots.write(state.beginSnapshot(), BEGIN);
            created.getMetadataFile()
                    .persist(RaftStorageMetadata.valueOf(BEGIN.getTerm(), RaftPeerId.valueOf("")));
        }
        InitialPeers.write(storage, List.of(PeerIds.peer(node, address)), false);
    }
}
