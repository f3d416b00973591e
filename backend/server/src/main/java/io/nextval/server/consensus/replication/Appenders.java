package io.nextval.server.consensus.replication;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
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

/**
 * Makes a leader's appenders, one for each follower. Any thread.
 *
 * <p>While a node's role changes, the joint configuration has it as a voter in one half and as a
 * learner in the other. A leader that Ratis 3.3.0 starts then asks for two appenders for that node,
 * and fails because their followers are the same: the group would never have a leader again. Ratis
 * counts the acknowledgements of the second, so the first is a placeholder under another name.
 * Ratis drops it when the change completes, as it is in no configuration.
 */
final class Appenders {
    /** The followers for which each leader has asked. Guarded by this. */
    private final Map<LeaderState, Set<RaftPeerId>> asked = new WeakHashMap<>();

    synchronized LogAppender create(
            RaftServer.Division server, LeaderState state, FollowerInfo follower) {
        RaftPeerId id = follower.getId();
        boolean first = asked.computeIfAbsent(state, leader -> new HashSet<>()).add(id);
        RaftConfiguration members = server.getRaftConf();
        return first
                        && members.getPeer(id, RaftPeerRole.FOLLOWER) != null
                        && members.getPeer(id, RaftPeerRole.LISTENER) != null
                ? new Placeholder(server, state, follower)
                : new PipelinedAppender(server, state, follower);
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
