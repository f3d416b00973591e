package io.nextval.server.consensus.election;

import io.nextval.server.consensus.transport.RaftTiming;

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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Makes a leader step down when it has not heard from a quorum for two seconds. The other voters
 * elect a new leader at that time, and clients of this node must be redirected. Ratis does the same
 * only after three to six seconds. Runs on the event loop of the Raft port.
 *
 * <p><b>A new leader</b> counts the two seconds from its first request, and not from its election.
 * Ratis changes the role first and then prepares the term, which takes seconds if the code is cold
 * and the node lacks processor time. A voter that has not been asked is not silent. An established
 * leader is unaffected, because every reply is later than the first request.
 */
public final class CheckQuorum {
    private static final Logger LOG = LoggerFactory.getLogger(CheckQuorum.class);
    private static final long SILENCE_MILLIS = RaftTiming.millis(2_000);

    private final RaftServer server;
    private final StepDown stepDown;

    /**
     * For each open group, the number of consecutive ticks without a quorum. The first tick after a
     * pause of this process proves nothing, because replies may be waiting to be read.
     */
    private final Map<RaftGroupId, Integer> groups = new HashMap<>();

    /** When all followers of a group were last known to respond. */
    private final Map<RaftGroupId, Long> allHeardNanos = new HashMap<>();

    /** The first request of the latest term in which this node has led each group. */
    private final Map<RaftGroupId, FirstRequest> firstRequests = new ConcurrentHashMap<>();

    private record FirstRequest(long term, long nanos) {}

    public CheckQuorum(RaftServer server, StepDown stepDown) {
        this.server = server;
        this.stepDown = stepDown;
    }

    public void opened(RaftGroupId group) {
        groups.put(group, 0);
    }

    /** Records that the leader of this term has tried to reach a follower. Thread-safe. */
    public void asked(RaftGroupId group, long term) {
        firstRequests.merge(
                group,
                new FirstRequest(term, System.nanoTime()),
                (known, next) -> known.term() >= next.term() ? known : next);
    }

    public void tick() {
        groups.replaceAll(
                (group, ticks) -> {
                    if (!lacksQuorum(group)) {
                        return 0;
                    }
                    if (ticks == 1) {
                        stepDown.begin(group, "no quorum responds", List.of());
                    }
                    return ticks + 1;
                });
    }

    private boolean lacksQuorum(RaftGroupId group) {
        long now = System.nanoTime();
        Long allHeard = allHeardNanos.get(group);
        if (allHeard != null
                && TimeUnit.NANOSECONDS.toMillis(now - allHeard) < SILENCE_MILLIS / 2) {
            // No voter can have been silent for long enough, and asking Ratis is costly.
            return false;
        }
        try {
            RaftServer.Division member = server.getDivision(group);
            if (!member.getInfo().isLeader() || !hasWaitedForReplies(member, now)) {
                return false;
            }
            RoleInfoProto role = member.getInfo().getRoleInfoProto();
            if (role.getLeaderInfo().getFollowerInfoList().stream()
                    .allMatch(f -> f.getLastRpcElapsedTimeMs() < SILENCE_MILLIS / 2)) {
                allHeardNanos.put(group, now);
            }
            Collection<RaftPeer> voters = member.getRaftConf().getCurrentPeers();
            Set<String> heard =
                    role.getLeaderInfo().getFollowerInfoList().stream()
                            .filter(f -> f.getLastRpcElapsedTimeMs() < SILENCE_MILLIS)
                            .map(CheckQuorum::id)
                            .collect(Collectors.toSet());
            long responding =
                    voters.stream()
                            .filter(
                                    v ->
                                            v.getId().equals(member.getId())
                                                    || heard.contains(v.getId().toString()))
                            .count();
            return responding * 2 <= voters.size();
        } catch (IOException e) {
            LOG.debug("{}: the group is closing", group, e);
            return false;
        }
    }

    private boolean hasWaitedForReplies(RaftServer.Division leader, long nowNanos) {
        FirstRequest first = firstRequests.get(leader.getMemberId().getGroupId());
        return first != null
                && first.term() == leader.getInfo().getCurrentTerm()
                && TimeUnit.NANOSECONDS.toMillis(nowNanos - first.nanos()) >= SILENCE_MILLIS;
    }

    private static String id(ServerRpcProto follower) {
        return follower.getId().getId().toStringUtf8();
    }
}
