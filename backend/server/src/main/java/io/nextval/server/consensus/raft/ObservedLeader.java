package io.nextval.server.consensus.raft;

import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.consensus.replication.PeerRpcType;

import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Determines a group's leader for status output and routing, counting only recent contact. Ratis
 * keeps naming a leader for seconds after it has died, and a leader names itself after it has lost
 * its quorum. Called by {@link GroupReplica}; stateless.
 */
final class ObservedLeader {
    /** Leader and followers exchange a message at least every 750 ms. */
    private static final long HEARD_MILLIS_MAX = 2_000;

    private ObservedLeader() {}

    /** The leader's id; empty if there is none, or if it was not heard from recently. */
    static String of(RaftServer.Division member) {
        RaftPeerId leader = member.getInfo().getLeaderId();
        if (leader == null) {
            return "";
        }
        RoleInfoProto role = member.getInfo().getRoleInfoProto();
        boolean leads =
                role.hasLeaderInfo()
                        ? hasQuorum(member, role.getLeaderInfo().getFollowerInfoList())
                        : role.hasFollowerInfo()
                                && heard(role.getFollowerInfo().getLeaderInfo())
                                && PeerRpcType.leaderSilenceMillis(member) < HEARD_MILLIS_MAX;
        return leads ? leader.toString() : "";
    }

    /** The ids of the nodes that a leader has heard from recently, including its own. */
    static Set<String> heardBy(RaftServer.Division leader) {
        return heard(
                        leader,
                        leader.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList())
                .stream()
                .map(PeerIds::node)
                .collect(Collectors.toSet());
    }

    private static Set<String> heard(
            RaftServer.Division leader, Collection<ServerRpcProto> followers) {
        Set<String> heard =
                followers.stream()
                        .filter(ObservedLeader::heard)
                        .map(follower -> follower.getId().getId().toStringUtf8())
                        .collect(Collectors.toSet());
        heard.add(leader.getId().toString());
        return heard;
    }

    private static boolean hasQuorum(
            RaftServer.Division leader, Collection<ServerRpcProto> followers) {
        Set<String> heard = heard(leader, followers);
        Collection<RaftPeer> voters = leader.getRaftConf().getCurrentPeers();
        long responding = voters.stream().filter(v -> heard.contains(v.getId().toString())).count();
        return responding * 2 > voters.size();
    }

    private static boolean heard(ServerRpcProto peer) {
        return peer.getLastRpcElapsedTimeMs() < HEARD_MILLIS_MAX;
    }
}
