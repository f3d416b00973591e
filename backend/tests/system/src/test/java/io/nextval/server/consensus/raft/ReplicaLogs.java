package io.nextval.server.consensus.raft;

import io.nextval.server.command.BarrierCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;
import io.nextval.server.consensus.internals.RatisInternals;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.LongStream;

/** Direct access to the log of a replica in this JVM. */
public final class ReplicaLogs {
    private ReplicaLogs() {}

    /**
     * Has a leader append an empty entry, however many are uncommitted. The proposer would wait.
     */
    public static void append(GroupReplica leader) {
        RaftServer.Division division = Objects.requireNonNull(leader.division());
        synchronized (division) {
            if (division.getInfo().isLeaderReady() && division.getInfo().isAlive()) {
                ByteString empty =
                        ByteString.copyFrom(
                                BatchCodec.encode(
                                        new Batch(
                                                leader.logTimeMillis(),
                                                List.of(new BarrierCommand(0, 0)))));
                TransactionContext entry =
                        TransactionContext.newBuilder()
                                .setStateMachine(division.getStateMachine())
                                .setServerRole(RaftPeerRole.LEADER)
                                .setLogData(empty)
                                .setClientRequest(
                                        RaftClientRequest.newBuilder()
                                                .setClientId(ClientId.randomId())
                                                .setServerId(division.getId())
                                                .setGroupId(leader.groupId())
                                                .setType(RaftClientRequest.writeRequestType())
                                                .build())
                                .build();
                try {
                    division.getRaftLog().append(division.getInfo().getCurrentTerm(), entry);
                } catch (StateMachineException e) {
                    throw new UncheckedIOException(e);
                }
                RatisInternals.notifyAppenders(division);
            }
        }
    }

    /** The id of a group in the messages between the nodes. */
    public static UUID raftId(UUID cluster, int group) {
        return RaftNode.groupId(cluster, group).getUuid();
    }

    /** Whether the replica has a durable snapshot that reaches this index. */
    public static boolean hasSnapshot(GroupReplica replica, long index) {
        SnapshotInfo latest =
                Objects.requireNonNull(replica.division()).getStateMachine().getLatestSnapshot();
        return latest != null && latest.getIndex() >= index;
    }

    /**
     * Purges the log up to the durable snapshot. Ratis does that only after one more entry, which
     * an idle group lacks.
     */
    public static void purge(GroupReplica replica) {
        RaftServer.Division division = Objects.requireNonNull(replica.division());
        synchronized (division) {
            SnapshotInfo latest = division.getStateMachine().getLatestSnapshot();
            if (latest != null && division.getInfo().isAlive()) {
                var unused = division.getRaftLog().purge(latest.getIndex());
            }
        }
    }

    /** The entries that the replica has in its log and regards as committed. */
    public static List<TermIndex> committed(GroupReplica replica) {
        RaftServer.Division division = Objects.requireNonNull(replica.division());
        synchronized (division) { // not during the installation of a snapshot
            RaftLog log = division.getRaftLog();
            return LongStream.rangeClosed(
                            Math.max(0, log.getStartIndex()), log.getLastCommittedIndex())
                    .mapToObj(log::getTermIndex)
                    .filter(Objects::nonNull)
                    .toList();
        }
    }
}
