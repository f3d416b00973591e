package io.nextval.server.consensus.raft;

import io.nextval.server.consensus.peers.GroupPeers;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.RaftServer;

import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** Changes voters as release 0.2.0 did: through Ratis' joint configuration, unchecked. */
public final class JointChange {
    private JointChange() {}

    /** Does not wait for the change. */
    public static void begin(GroupReplica leader, GroupPeers after) throws IOException {
        RaftServer.Division division = Objects.requireNonNull(leader.division());
        var unused =
                division.getRaftServer()
                        .setConfigurationAsync(
                                new SetConfigurationRequest(
                                        ClientId.randomId(),
                                        division.getId(),
                                        leader.groupId(),
                                        1,
                                        peers(division, after.voters()),
                                        peers(division, after.learners())));
    }

    private static List<RaftPeer> peers(RaftServer.Division division, List<String> ids) {
        return ids.stream()
                .map(
                        id ->
                                division.getRaftConf()
                                        .getPeer(
                                                RaftPeerId.valueOf(id),
                                                RaftPeerRole.FOLLOWER,
                                                RaftPeerRole.LISTENER))
                .toList();
    }
}
