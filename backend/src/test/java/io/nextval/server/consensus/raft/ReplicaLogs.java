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
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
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

    /** The entries that the replica has in its log and regards as committed. */
    public static List<TermIndex> committed(GroupReplica replica) {
        RaftLog log = Objects.requireNonNull(replica.division()).getRaftLog();
        return LongStream.rangeClosed(Math.max(0, log.getStartIndex()), log.getLastCommittedIndex())
                .mapToObj(log::getTermIndex)
                .filter(Objects::nonNull)
                .toList();
    }
}
