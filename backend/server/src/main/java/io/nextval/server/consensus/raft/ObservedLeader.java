package io.nextval.server.consensus.raft;

import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Who leads a group, for people and tools that are told who does. Ratis itself goes on naming a
 * leader for seconds after it died, and a leader itself after it lost its majority.
 */
final class ObservedLeader {
    /** Members hear of one another at least every 750 ms. */
    private static final long HEARD_MILLIS_MAX = 2_000;

    private ObservedLeader() {}

    /** The leader's id; empty if there is none, or none that was heard of lately. */
    static String of(RaftServer.Division member) {
        RaftPeerId leader = member.getInfo().getLeaderId();
        if (leader == null) {
            return "";
        }
        RoleInfoProto role = member.getInfo().getRoleInfoProto();
        boolean leads =
                role.hasLeaderInfo()
                        ? hasMajority(member, role.getLeaderInfo().getFollowerInfoList())
                        : role.hasFollowerInfo() && heard(role.getFollowerInfo().getLeaderInfo());
        return leads ? leader.toString() : "";
    }

    /** Ids of the nodes that the leader of a group has heard of lately, its own included. */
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

    private static boolean hasMajority(
            RaftServer.Division leader, Collection<ServerRpcProto> followers) {
        Set<String> heard = heard(leader, followers);
        Collection<RaftPeer> voters = leader.getRaftConf().getCurrentPeers();
        long with = voters.stream().filter(v -> heard.contains(v.getId().toString())).count();
        return with * 2 > voters.size();
    }

    private static boolean heard(ServerRpcProto peer) {
        return peer.getLastRpcElapsedTimeMs() < HEARD_MILLIS_MAX;
    }
}
