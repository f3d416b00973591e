package io.nextval.server.consensus.replication;

import io.nextval.server.consensus.election.Candidacies;
import io.nextval.server.consensus.internals.RatisInternals;

import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

import java.io.IOException;
import java.util.concurrent.Executor;

/**
 * Installs the snapshots that leaders send, chunk by chunk. Thread-safe; blocks.
 *
 * <p>Two kinds of chunk never reach Ratis. It adopts the configuration of a snapshot even if it
 * refuses the snapshot, so a former leader could roll the configuration back. And it would install
 * a snapshot of entries that the log has, believe that the log ends there, and close the group at
 * the next entry; a leader sends such a snapshot when it adds a node at the second attempt.
 */
public final class IncomingSnapshots {
    private final IncomingEntries entries;
    private final Candidacies candidacies;
    private final DiskWatch disk;

    public IncomingSnapshots(IncomingEntries entries, Candidacies candidacies, DiskWatch disk) {
        this.entries = entries;
        this.candidacies = candidacies;
        this.disk = disk;
    }

    /**
     * @param loop the event loop of the Raft port, which learns of the installation before it can
     *     see the leader's next entries
     */
    InstallSnapshotReplyProto install(
            RaftServer.Division member, InstallSnapshotRequestProto request, Executor loop)
            throws IOException {
        // Ratis accepts a snapshot even while it opens the group.
        if (!entries.ready(member.getMemberId().getGroupId())) {
            throw new ServerNotReadyException(member.getMemberId() + " is starting or closing");
        }
        return candidacies.asFollower(
                member, request.getLeaderTerm(), () -> installLocked(member, request, loop));
    }

    private InstallSnapshotReplyProto installLocked(
            RaftServer.Division member, InstallSnapshotRequestProto request, Executor loop)
            throws IOException {
        if (request.getLeaderTerm() < member.getInfo().getCurrentTerm()) {
            return reply(member, request, InstallSnapshotResult.NOT_LEADER);
        } else if (isKnown(member.getRaftLog(), request)) {
            return reply(member, request, InstallSnapshotResult.ALREADY_INSTALLED);
        }
        // When Ratis finishes loading a snapshot, it clears the flag that asks for a reload.
        // It would never load one that was installed meanwhile, and apply nothing more.
        if (RatisInternals.isLoadingSnapshot(member)) {
            throw new ServerNotReadyException(
                    member.getMemberId() + " is still loading the previous snapshot");
        }
        InstallSnapshotReplyProto reply = FollowerLog.install(member, request);
        if (reply.getResult() == InstallSnapshotResult.SUCCESS
                && request.getSnapshotChunk().getDone()) {
            loop.execute(() -> entries.logReplaced(member.getMemberId().getGroupId()));
            DurableVotes.forceTerm(member, request.getLeaderTerm(), disk);
        }
        return reply;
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
