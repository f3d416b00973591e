package io.nextval.server.consensus.replication;

import io.nextval.server.consensus.disk.DiskWatch;
import io.nextval.server.consensus.election.Divergence;
import io.nextval.server.consensus.election.StepDown;
import io.nextval.server.consensus.transport.PeerCall;
import io.nextval.server.consensus.transport.PeerConnection;
import io.nextval.server.consensus.transport.PeerReply;

import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.StringValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/**
 * Makes a new leader that is far behind in applying its log hand over to a voter that is not. A
 * leader serves no call before it has applied all earlier terms, which takes many seconds on a node
 * that has just received a long log. Runs on the event loop of the Raft port, except where noted.
 *
 * <p>Such a node may still win an election, and sometimes must: of the survivors, it alone may have
 * the last committed entry. It then passes its log on, which needs no applying, and asks the voters
 * how much they have applied. If none is far ahead, it stays the leader.
 */
final class ReplayingLeaders {
    private static final Logger LOG = LoggerFactory.getLogger(ReplayingLeaders.class);

    /** The group's UUID follows. The answer is the applied index. */
    static final String QUESTION = "applied in ";

    private final RaftServer server;
    private final StalledLogs logs;
    private final StepDown stepDown;
    private final Function<RaftPeer, PeerConnection> connections;
    private final Map<RaftGroupId, Progress> groups = new HashMap<>();

    private static final class Progress {
        private long applied;
        private long perTick;

        /** The voters that have not answered yet. */
        private final Set<RaftPeerId> asked = new HashSet<>();
    }

    ReplayingLeaders(
            RaftServer server,
            StalledLogs logs,
            StepDown stepDown,
            Function<RaftPeer, PeerConnection> connections) {
        this.server = server;
        this.logs = logs;
        this.stepDown = stepDown;
        this.connections = connections;
    }

    /** Answers the {@link #QUESTION}; with nothing if this replica would refuse to lead. */
    static String answer(RaftServer server, DiskWatch disk, String question) throws IOException {
        UUID group;
        try {
            group = UUID.fromString(question.substring(QUESTION.length()));
        } catch (IllegalArgumentException e) {
            throw new IOException("the question names no group", e);
        }
        RaftServer.Division member = server.getDivision(RaftGroupId.valueOf(group));
        return Divergence.of(member) || disk.stalled()
                ? ""
                : Long.toString(member.getInfo().getLastAppliedIndex());
    }

    void opened(RaftGroupId group) {
        groups.put(group, new Progress());
    }

    void tick() {
        groups.forEach(
                (group, progress) -> {
                    try {
                        tick(server.getDivision(group), progress);
                    } catch (IOException e) {
                        LOG.debug("{}: the group is closing", group, e);
                    }
                });
    }

    private void tick(RaftServer.Division member, Progress progress) {
        long applied = member.getInfo().getLastAppliedIndex();
        progress.perTick = applied - progress.applied;
        progress.applied = applied;
        if (!isReplayingLeader(member) || !backlog(member, progress).isLong()) {
            return;
        }
        RaftGroupId group = member.getMemberId().getGroupId();
        for (RaftPeer voter : member.getRaftConf().getCurrentPeers()) {
            if (!voter.getId().equals(member.getId()) && progress.asked.add(voter.getId())) {
                connections
                        .apply(voter)
                        .call(
                                PeerCall.QUESTION,
                                StringValue.of(QUESTION + group.getUuid()),
                                new Inquiry(member, progress, voter));
            }
        }
    }

    private static boolean isReplayingLeader(RaftServer.Division member) {
        return member.getInfo().isLeader() && !member.getInfo().isLeaderReady();
    }

    private static long lastIndex(RaftServer.Division member) {
        return member.getRaftLog().getNextIndex() - 1;
    }

    private static ApplyLag backlog(RaftServer.Division member, Progress progress) {
        return new ApplyLag(
                lastIndex(member) - member.getInfo().getLastAppliedIndex(), progress.perTick);
    }

    /** The question to one voter. */
    private final class Inquiry implements PeerReply {
        private final RaftServer.Division leader;
        private final Progress progress;
        private final RaftPeer voter;

        Inquiry(RaftServer.Division leader, Progress progress, RaftPeer voter) {
            this.leader = leader;
            this.progress = progress;
            this.voter = voter;
        }

        @Override
        public void received(ByteBuffer message) throws IOException {
            progress.asked.remove(voter.getId());
            String answer = StringValue.parseFrom(message).getValue();
            try {
                if (answer.matches("\\d{1,18}") && isReplayingLeader(leader)) {
                    handOverIfAhead(Long.parseLong(answer));
                }
            } catch (IllegalStateException e) {
                LOG.debug("{}: the term or the group has just ended", leader.getMemberId(), e);
            }
        }

        /** A voter without the whole log would not get this node's vote. */
        private void handOverIfAhead(long applied) {
            RaftGroupId group = leader.getMemberId().getGroupId();
            long last = lastIndex(leader);
            ApplyLag own = backlog(leader, progress);
            if (logs.matchIndex(group, voter.getId()) >= last && own.yieldsTo(last - applied)) {
                stepDown.begin(
                        group,
                        "this node has %d log entries left to apply, and %s has %d"
                                .formatted(own.entries(), voter.getId(), last - applied),
                        List.of(voter));
            }
        }

        @Override
        public void failed(IOException cause) {
            progress.asked.remove(voter.getId());
        }
    }
}
