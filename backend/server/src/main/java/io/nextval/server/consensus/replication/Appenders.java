package io.nextval.server.consensus.replication;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.leader.LogAppenderBase;

import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates a leader's appenders, one for each follower. Thread-safe.
 *
 * <p>Ratis asks for them just before a new leader's first entry, while it holds the replica's
 * monitor. That is when a joint configuration which an earlier release left in the log is made safe
 * ({@link MemberEntries#leaveJointConfiguration}).
 *
 * <p>Such a configuration has a node as a voter in one half and as a learner in the other. Ratis
 * then asks for two appenders for that node, and fails because their followers are the same: the
 * group would never have a leader again. Ratis counts the acknowledgements of the second, so the
 * first is a placeholder under another name.
 *
 * <p>A node that only the old half has also gets a placeholder. The leader's first entry drops that
 * half, but Ratis would keep sending to the node, and could not add it again.
 */
final class Appenders {
    /** For each leader, the nodes for which Ratis will request two appenders. Guarded by this. */
    private final Map<LeaderState, Set<RaftPeerId>> inBothRoles = new WeakHashMap<>();

    synchronized LogAppender create(
            RaftServer.Division leader, LeaderState state, FollowerInfo follower) {
        Set<RaftPeerId> twice = inBothRoles.get(state);
        if (twice == null) {
            twice = inBothRoles(leader.getRaftConf());
            inBothRoles.put(state, twice);
            MemberEntries.leaveJointConfiguration(leader);
        }
        return twice.remove(follower.getId()) || isDropped(leader, follower)
                ? new Placeholder(leader, state, follower)
                : new PipelinedAppender(leader, state, follower);
    }

    private static boolean isDropped(RaftServer.Division leader, FollowerInfo follower) {
        return Stream.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
                .flatMap(role -> leader.getRaftConf().getCurrentPeers(role).stream())
                .noneMatch(peer -> peer.getId().equals(follower.getId()));
    }

    private static Set<RaftPeerId> inBothRoles(RaftConfiguration configuration) {
        return configuration.getAllPeers(RaftPeerRole.LISTENER).stream()
                .map(RaftPeer::getId)
                .filter(id -> configuration.getPeer(id, RaftPeerRole.FOLLOWER) != null)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static final class Placeholder extends LogAppenderBase {
        Placeholder(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            super(server, state, follower);
        }

        @Override
        public RaftPeerId getFollowerId() {
            return RaftPeerId.valueOf("~placeholder " + getFollower().getId());
        }

        @Override
        public void start() {}

        @Override
        public void run() {}

        @Override
        public long getCallId() {
            return 0;
        }

        @Override
        public Comparator<Long> getCallIdComparator() {
            return Comparator.naturalOrder();
        }

        @Override
        public boolean hasPendingDataRequests() {
            return false;
        }
    }
}
