package io.nextval.server.consensus.replication;

import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.FileUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Deletes the files of snapshot transfers that have failed or were abandoned. Ratis writes each
 * attempt to a new directory, and deletes none. Thread-safe.
 *
 * <p>Files are deleted under the replica's monitor, which Ratis holds while it writes a chunk or
 * installs the snapshot. The replica has not acknowledged such a snapshot, and the leader begins
 * again if a chunk fails.
 */
final class PartialSnapshots {
    private static final Logger LOG = LoggerFactory.getLogger(PartialSnapshots.class);

    /** Much longer than a leader waits for the reply to a chunk. */
    static final long ABANDONED_NANOS = TimeUnit.SECONDS.toNanos(30);

    private record Transfer(
            RaftServer.Division member, RaftRpcRequestProto from, long lastChunkNanos) {}

    private final Map<RaftGroupId, Transfer> transfers = new ConcurrentHashMap<>();
    private final IncomingEntries entries;

    PartialSnapshots(IncomingEntries entries) {
        this.entries = entries;
    }

    /** Records that a chunk is about to be written. The caller holds the monitor. */
    void continues(RaftServer.Division member, RaftRpcRequestProto from, long nowNanos) {
        transfers.put(member.getMemberId().getGroupId(), new Transfer(member, from, nowNanos));
    }

    /**
     * Deletes whatever the replica has received and not installed. The caller holds the monitor.
     */
    void delete(RaftServer.Division member) {
        transfers.remove(member.getMemberId().getGroupId());
        Path received = member.getRaftStorage().getStorageDir().getTmpDir().toPath();
        if (!Files.exists(received)) {
            return;
        }
        try (DirectoryStream<Path> attempts = Files.newDirectoryStream(received, "snapshot-*")) {
            for (Path attempt : attempts) {
                FileUtils.deleteFully(attempt);
            }
        } catch (IOException | DirectoryIteratorException e) {
            LOG.warn("cannot delete an incomplete snapshot in {}: {}", received, e.toString());
        }
    }

    /** Has these threads delete the transfers whose leaders have fallen silent. Never blocks. */
    void deleteAbandoned(long nowNanos, Executor threads) {
        transfers.forEach(
                (group, transfer) -> {
                    if (nowNanos - transfer.lastChunkNanos() >= ABANDONED_NANOS
                            && transfers.remove(group, transfer)) {
                        threads.execute(() -> deleteUnlessResumed(group, transfer));
                    }
                });
    }

    private void deleteUnlessResumed(RaftGroupId group, Transfer transfer) {
        Runnable unlock = entries.expectLock(transfer.from());
        try {
            synchronized (transfer.member()) {
                if (!transfers.containsKey(group)) {
                    delete(transfer.member());
                }
            }
        } finally {
            unlock.run();
        }
    }
}
