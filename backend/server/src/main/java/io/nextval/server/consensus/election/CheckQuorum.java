package io.nextval.server.consensus.election;

import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Has this node give up the lead of a group when so many members have been silent for two seconds
 * that it has no majority: the others elect another leader at that time, and callers here must
 * learn to go there. Ratis does the same after three to six seconds. The event loop of the Raft
 * port only.
 */
public final class CheckQuorum {
    private static final Logger LOG = LoggerFactory.getLogger(CheckQuorum.class);
    private static final long SILENCE_MILLIS = 2_000;

    private final RaftServer server;
    private final StepDown stepDown;

    /**
     * The groups that are open, and at how many looks each had no majority since it had one. After
     * a pause of this node the first look says nothing: the answers wait to be read.
     */
    private final Map<RaftGroupId, Integer> groups = new HashMap<>();

    public CheckQuorum(RaftServer server, StepDown stepDown) {
        this.server = server;
        this.stepDown = stepDown;
    }

    public void opened(RaftGroupId group) {
        groups.put(group, 0);
    }

    public void look() {
        groups.replaceAll(
                (group, looks) -> {
                    if (!isCutOff(group)) {
                        return 0;
                    }
                    if (looks == 1) {
                        stepDown.begin(group, "no quorum responds", List.of());
                    }
                    return looks + 1;
                });
    }

    private boolean isCutOff(RaftGroupId group) {
        try {
            RaftServer.Division member = server.getDivision(group);
            if (!member.getInfo().isLeader()) {
                return false;
            }
            RoleInfoProto role = member.getInfo().getRoleInfoProto();
            Collection<RaftPeer> voters = member.getRaftConf().getCurrentPeers();
            Set<String> silent =
                    role.getLeaderInfo().getFollowerInfoList().stream()
                            .filter(f -> f.getLastRpcElapsedTimeMs() >= SILENCE_MILLIS)
                            .map(CheckQuorum::id)
                            .collect(Collectors.toSet());
            long with = voters.stream().filter(v -> !silent.contains(v.getId().toString())).count();
            return role.getRoleElapsedTimeMs() >= SILENCE_MILLIS && with * 2 <= voters.size();
        } catch (IOException e) {
            LOG.debug("{}: the group is closing", group, e);
            return false;
        }
    }

    private static String id(ServerRpcProto follower) {
        return follower.getId().getId().toStringUtf8();
    }
}
