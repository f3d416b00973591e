package io.nextval.server.consensus.replication;

import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Snapshots of entries that the member has in its log. A leader begins with a snapshot whenever it
 * takes a node in, also at the second try, when the node has some of the log from the first. Ratis
 * would install it, believe that the log ends there, and end the group at the next entry.
 * Stateless.
 */
final class KnownSnapshots {
    private KnownSnapshots() {}

    /** Whether the last entry of the snapshot is in the log; then so is all that it needs. */
    static boolean knows(RaftServer.Division member, InstallSnapshotRequestProto request) {
        if (!request.hasSnapshotChunk()) {
            return false;
        }
        TermIndex last = TermIndex.valueOf(request.getSnapshotChunk().getTermIndex());
        return last.equals(member.getRaftLog().getTermIndex(last.getIndex()));
    }

    /** That the snapshot is there already. */
    static InstallSnapshotReplyProto answer(
            RaftServer.Division member, InstallSnapshotRequestProto request) {
        RaftRpcRequestProto asked = request.getServerRequest();
        return InstallSnapshotReplyProto.newBuilder()
                .setServerReply(
                        RaftRpcReplyProto.newBuilder()
                                .setRequestorId(asked.getRequestorId())
                                .setReplyId(asked.getReplyId())
                                .setRaftGroupId(asked.getRaftGroupId())
                                .setCallId(asked.getCallId())
                                .setSuccess(true))
                .setTerm(member.getInfo().getCurrentTerm())
                .setRequestIndex(request.getSnapshotChunk().getRequestIndex())
                .setResult(InstallSnapshotResult.ALREADY_INSTALLED)
                .build();
    }
}
