package io.nextval.server.consensus.replication;

import io.nextval.server.consensus.disk.DiskWatch;
import io.nextval.server.consensus.disk.DurableVotes;
import io.nextval.server.consensus.disk.SnapshotSpace;
import io.nextval.server.consensus.election.Candidacies;
import io.nextval.server.consensus.internals.RatisInternals;
import io.nextval.server.security.tls.LogRateLimiter;

import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.TimeDuration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Installs the snapshots that leaders send, chunk by chunk. Thread-safe; blocks.
 *
 * <p>Two kinds of chunk never reach Ratis. It adopts the configuration of a snapshot even if it
 * refuses the snapshot, so a former leader could roll the configuration back. And it would install
 * a snapshot of entries that the log has, believe that the log ends there, and close the group at
 * the next entry; a leader sends such a snapshot when a reply was lost.
 *
 * <p><b>A snapshot replaces the whole log</b> (section 5.1 of Ongaro's thesis). Ratis deletes only
 * the segments that end at or before the snapshot, and would later send the entries of the others
 * as if they were committed. So the log is first truncated at the snapshot's index. The entry there
 * contradicts a committed one, so neither it nor a later one can ever be committed. Earlier entries
 * stay until the snapshot is durable: they may be committed, although this replica does not know.
 *
 * <p><b>The log's worker must be idle.</b> Ratis discards its queue, which may hold that truncation
 * or the creation of a segment, and resets its position under a write that is in progress.
 *
 * <p><b>A failed transfer leaves no file.</b> A snapshot that does not {@linkplain SnapshotSpace
 * fit} is refused before any of it is written, and the leader offers it again.
 */
public final class IncomingSnapshots {
    private static final Logger LOG = LoggerFactory.getLogger(IncomingSnapshots.class);

    /** After this time the chunk fails, and the leader sends the snapshot again. */
    private static final TimeDuration WRITES_LIMIT = TimeDuration.valueOf(10, TimeUnit.SECONDS);

    private final IncomingEntries entries;
    private final Candidacies candidacies;
    private final DiskWatch disk;
    private final PartialSnapshots partial;
    private final LogRateLimiter gate = new LogRateLimiter();

    public IncomingSnapshots(IncomingEntries entries, Candidacies candidacies, DiskWatch disk) {
        this.entries = entries;
        this.candidacies = candidacies;
        this.disk = disk;
        this.partial = new PartialSnapshots(entries);
    }

    InstallSnapshotReplyProto install(
            RaftServer.Division member, InstallSnapshotRequestProto request) throws IOException {
        // Ratis accepts a snapshot even while it opens the group.
        if (!entries.ready(member.getMemberId().getGroupId())) {
            throw new ServerNotReadyException(member.getMemberId() + " is starting or closing");
        }
        return candidacies.asFollower(
                member, request.getLeaderTerm(), () -> installLocked(member, request));
    }

    /** See {@link PartialSnapshots#deleteAbandoned}. */
    void deleteAbandoned(long nowNanos, Executor threads) {
        partial.deleteAbandoned(nowNanos, threads);
    }

    private InstallSnapshotReplyProto installLocked(
            RaftServer.Division member, InstallSnapshotRequestProto request) throws IOException {
        if (request.getLeaderTerm() < member.getInfo().getCurrentTerm()) {
            return reply(member, request, InstallSnapshotResult.NOT_LEADER);
        } else if (isKnown(member.getRaftLog(), request)) {
            awaitQueuedWrites(member); // the leader counts these entries as durable here
            return reply(member, request, InstallSnapshotResult.ALREADY_INSTALLED);
        }
        // When Ratis finishes loading a snapshot, it clears the flag that asks for a reload.
        // It would never load one that was installed meanwhile, and apply nothing more.
        if (RatisInternals.isLoadingSnapshot(member)) {
            throw new ServerNotReadyException(
                    member.getMemberId() + " is still loading the previous snapshot");
        }
        try {
            if (request.getSnapshotChunk().getRequestIndex() == 0) {
                partial.delete(member);
            }
            requireSpace(member, request);
            partial.continues(member, request.getServerRequest(), System.nanoTime());
            return write(member, request);
        } catch (IOException | RuntimeException e) {
            partial.delete(member);
            LOG.atLevel(gate.opens("snapshot") ? Level.ERROR : Level.DEBUG)
                    .log(
                            "{}: cannot save a snapshot from the leader ({}), so this replica stays"
                                    + " behind; if this repeats, free space or repair the disk",
                            member.getMemberId().getGroupId(),
                            e.getMessage());
            throw e;
        }
    }

    /**
     * If the snapshot does not fit, Ratis gets an empty chunk, so that it still knows the leader.
     */
    private static void requireSpace(
            RaftServer.Division member, InstallSnapshotRequestProto request) throws IOException {
        SnapshotChunkProto chunk = request.getSnapshotChunk();
        long free =
                SnapshotSpace.freeBytes(member.getRaftStorage().getStorageDir().getRoot().toPath());
        long written = chunk.getFileChunksCount() == 0 ? 0 : chunk.getFileChunks(0).getOffset();
        try {
            SnapshotSpace.require(free, written, chunk.getTotalSize());
        } catch (IOException full) {
            SnapshotChunkProto.Builder empty = chunk.toBuilder().clearFileChunks().setDone(false);
            var unused =
                    FollowerLog.install(
                            member, request.toBuilder().setSnapshotChunk(empty).build());
            throw full;
        }
    }

    private InstallSnapshotReplyProto write(
            RaftServer.Division member, InstallSnapshotRequestProto request) throws IOException {
        if (request.getSnapshotChunk().getDone()) {
            FollowerLog.truncate(member, request.getSnapshotChunk().getTermIndex().getIndex());
            awaitQueuedWrites(member);
        }
        InstallSnapshotReplyProto reply = FollowerLog.install(member, request);
        if (reply.getResult() == InstallSnapshotResult.SUCCESS
                && request.getSnapshotChunk().getDone()) {

            DurableVotes.forceTerm(member, request.getLeaderTerm(), disk);
        }
        return reply;
    }

    /** The worker never needs the replica's monitor, which the caller holds. */
    private static void awaitQueuedWrites(RaftServer.Division member) throws IOException {
        IOUtils.getFromFuture(
                RatisInternals.queuedWrites(member.getRaftLog()),
                () -> "the queued writes of " + member.getMemberId(),
                WRITES_LIMIT);
    }

    /** Whether the replica has the snapshot's last entry, and therefore all earlier ones. */
    private static boolean isKnown(RaftLog log, InstallSnapshotRequestProto request) {
        TermIndex last = TermIndex.valueOf(request.getSnapshotChunk().getTermIndex());
        return request.hasSnapshotChunk()
                && (log.getLastCommittedIndex() >= last.getIndex() || log.contains(last));
    }

    private static InstallSnapshotReplyProto reply(
            RaftServer.Division member,
            InstallSnapshotRequestProto request,
            InstallSnapshotResult result) {
        RaftRpcRequestProto asked = request.getServerRequest();
        return InstallSnapshotReplyProto.newBuilder()
                .setServerReply(
                        RaftRpcReplyProto.newBuilder()
                                .setRequestorId(asked.getRequestorId())
                                .setReplyId(member.getId().toByteString())
                                .setRaftGroupId(asked.getRaftGroupId())
                                .setCallId(asked.getCallId())
                                .setSuccess(result == InstallSnapshotResult.ALREADY_INSTALLED))
                .setTerm(member.getInfo().getCurrentTerm())
                .setRequestIndex(request.getSnapshotChunk().getRequestIndex())
                .setResult(result)
                .build();
    }
}
