package io.nextval.server.consensus.replication;

import io.nextval.server.consensus.election.Divergence;
import io.nextval.server.consensus.election.LeaderSilenceDetector;
import io.nextval.server.consensus.election.StepDown;
import io.nextval.server.consensus.transport.RaftTiming;

import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps a replica that {@linkplain Divergence differs} from leading. Runs on the event loop of the
 * Raft port, except where noted.
 *
 * <p>The replica still votes and acknowledges entries, so no quorum changes. It refuses transfers,
 * and asks for no pre-vote while another voter may still win. But its log may be the only one of
 * the survivors that has the last committed entry, and then no other can. So after a while without
 * a leader it campaigns, passes its log on without serving a call, and hands over.
 */
final class DivergedReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(DivergedReplicas.class);

    /** Longer than an election timeout and the turns of the other voters. */
    private static final long ABSTAIN_MILLIS = RaftTiming.millis(4_000);

    /** How long it leads if no other voter gets its whole log. */
    private static final long RELAY_MILLIS_MAX = RaftTiming.millis(2_000);

    private final RaftServer server;
    private final LeaderSilenceDetector leaders;
    private final StalledLogs logs;
    private final StepDown stepDown;

    /** For each group, the last term that this node led while it differed. */
    private final Map<RaftGroupId, Long> groups = new HashMap<>();

    DivergedReplicas(
            RaftServer server, LeaderSilenceDetector leaders, StalledLogs logs, StepDown stepDown) {
        this.server = server;
        this.leaders = leaders;
        this.logs = logs;
        this.stepDown = stepDown;
    }

    void opened(RaftGroupId group) {
        groups.put(group, -1L);
    }

    /** Whether a replica must not ask for pre-votes yet. Thread-safe. */
    boolean abstains(RaftServer.Division member) {
        return Divergence.of(member)
                && leaders.silenceMillis(member.getMemberId().getGroupId()) < ABSTAIN_MILLIS;
    }

    void tick() {
        for (Map.Entry<RaftGroupId, Long> group : groups.entrySet()) {
            try {
                RaftServer.Division member = server.getDivision(group.getKey());
                long term = member.getInfo().getCurrentTerm();
                // It serves nothing in that term, even if it agrees with the others again.
                if (member.getInfo().isLeader()
                        && (Divergence.of(member) || term == group.getValue())) {
                    group.setValue(term);
                    handOver(member, group.getKey());
                }
            } catch (IOException e) {
                LOG.debug("{}: the group is closing", group.getKey(), e);
            }
        }
    }

    private void handOver(RaftServer.Division leader, RaftGroupId group) {
        long last = leader.getRaftLog().getNextIndex() - 1;
        List<RaftPeer> successors =
                leader.getRaftConf().getCurrentPeers().stream()
                        .filter(voter -> logs.matchIndex(group, voter.getId()) >= last)
                        .toList();
        if (!successors.isEmpty()
                || leader.getInfo().getRoleInfoProto().getRoleElapsedTimeMs() > RELAY_MILLIS_MAX) {
            stepDown.begin(group, "this replica differs from the others", successors);
        }
    }
}
