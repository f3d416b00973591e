package io.nextval.server.consensus.raft;

import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.consensus.replication.PeerRpcType;

import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

import java.util.HashSet;
import java.util.Set;

/** Reads from Ratis how far the other replicas of a group have got. Stateless; never blocks. */
final class FollowerProgress {
    private static final long HEARD_MILLIS = 1_000;
    private static final long LAG_ENTRIES = 256;

    private FollowerProgress() {}

    /** The nodes that have just answered this leader, and that have nearly all of its log. */
    static Set<String> following(RaftServer.Division leader) {
        Set<String> following = new HashSet<>();
        if (leader.getInfo().isLeaderReady()) {
            long committed = leader.getRaftLog().getLastCommittedIndex();
            Set<String> current = new HashSet<>();
            for (CommitInfoProto commit : leader.getCommitInfos()) {
                if (commit.getCommitIndex() >= committed - LAG_ENTRIES) {
                    current.add(node(commit.getServer()));
                }
            }
            for (ServerRpcProto follower :
                    leader.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList()) {
                // A new learner answers before it has received anything, however short the log.
                if (follower.getLastRpcElapsedTimeMs() < HEARD_MILLIS
                        && PeerRpcType.matchIndex(
                                        leader, RaftPeerId.valueOf(follower.getId().getId()))
                                >= 0) {
                    following.add(node(follower.getId()));
                }
            }
            following.retainAll(current);
        }
        return following;
    }

    /** How far a node's commit index lags behind this replica's; -1 if it is unknown. */
    static long behind(RaftServer.Division replica, String node) {
        long committed = replica.getRaftLog().getLastCommittedIndex();
        return replica.getCommitInfos().stream()
                .filter(commit -> node(commit.getServer()).equals(node))
                .mapToLong(commit -> Math.max(0, committed - commit.getCommitIndex()))
                .min()
                .orElse(-1);
    }

    private static String node(RaftPeerProto peer) {
        return PeerIds.node(peer.getId().toStringUtf8());
    }
}
