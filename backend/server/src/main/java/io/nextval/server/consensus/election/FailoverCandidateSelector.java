package io.nextval.server.consensus.election;

import io.nextval.server.consensus.transport.PeerCall;
import io.nextval.server.consensus.transport.PeerConnection;
import io.nextval.server.consensus.transport.PeerReply;
import io.nextval.server.consensus.transport.RaftTiming;

import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Lets the followers of a leader whose process has exited agree on one candidate. Called by {@link
 * LeaderExitDetector}; runs on the event loop of the Raft port.
 *
 * <p><b>Why they agree first.</b> The leader's {@code PipelinedAppender} keeps a spare follower a
 * few milliseconds behind. If that follower campaigned, the other would refuse its vote, and Ratis
 * waits two to three seconds after a failed election.
 *
 * <p><b>How.</b> Each follower announces the end of its log in a pre-vote request. A follower that
 * has received all announcements and comes first by {@link SplitVoteGuard#precedes} campaigns at
 * once. Pre-vote replies carry the same information, but their sender may not yet have read all
 * that the leader sent. So a reply counts only if its sender has announced nothing for a while.
 */
public final class FailoverCandidateSelector {
    private static final Logger LOG = LoggerFactory.getLogger(FailoverCandidateSelector.class);

    /**
     * When replies begin to count. All followers see the leader's connections close well before.
     */
    private static final long ANSWERS_COUNT_MILLIS = 60;

    /** Long enough for the first candidate's election. */
    private static final long RETRY_MILLIS = RaftTiming.millis(300);

    private static final int ROUNDS = 3;

    /** How long an announcement counts that arrived before this node noticed the leader's exit. */
    private static final long ANNOUNCEMENT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final RaftServer server;
    private final Executor blocking;
    private final Function<RaftPeer, PeerConnection> connections;
    private final Map<RaftGroupId, Map<String, Announcement>> announcements = new HashMap<>();
    private final Map<RaftGroupId, Election> elections = new HashMap<>();

    private record Announcement(TermIndex last, long nanos) {}

    /**
     * @param blocking runs calls that wait for the disk
     */
    public FailoverCandidateSelector(
            RaftServer server, Executor blocking, Function<RaftPeer, PeerConnection> connections) {
        this.server = server;
        this.blocking = blocking;
        this.connections = connections;
    }

    /** Records the log position in another voter's pre-vote request. */
    public void onPreVote(RequestVoteRequestProto request) {
        RaftGroupId group =
                RaftGroupId.valueOf(request.getServerRequest().getRaftGroupId().getId());
        String member = request.getServerRequest().getRequestorId().toStringUtf8();
        TermIndex last = TermIndex.valueOf(request.getCandidateLastEntry());
        try {
            if (!isVoter(server.getDivision(group), member)) {
                return;
            }
        } catch (IOException e) {
            return; // the group is unknown here, which Ratis reports
        }
        announcements
                .computeIfAbsent(group, id -> new HashMap<>())
                .put(member, new Announcement(last, System.nanoTime()));
        Election election = elections.get(group);
        if (election != null) {
            election.ends.told(member, last);
            election.decide();
        }
    }

    private static boolean isVoter(RaftServer.Division member, String name) {
        return member.getRaftConf().getCurrentPeers().stream()
                .anyMatch(peer -> peer.getId().toString().equals(name));
    }

    /** Starts the selection after the process of a group's leader has exited. */
    void leaderExited(RaftGroupId group, RaftPeerId leader, ScheduledExecutorService loop) {
        leaderExited(group, leader, loop, ROUNDS);
    }

    private void leaderExited(
            RaftGroupId group, RaftPeerId leader, ScheduledExecutorService loop, int rounds) {
        try {
            RaftServer.Division member = server.getDivision(group);
            TermIndex last = member.getRaftLog().getLastEntryTermIndex();
            if (rounds == 0 || last == null || !Campaign.follows(member, leader)) {
                elections.remove(group);
                return;
            }
            Election election = new Election(member, leader, last);
            elections.put(group, election);
            election.begin();
            var unused =
                    loop.schedule(
                            election::countAnswers, ANSWERS_COUNT_MILLIS, TimeUnit.MILLISECONDS);
            unused =
                    loop.schedule(
                            () -> leaderExited(group, leader, loop, rounds - 1),
                            RETRY_MILLIS,
                            TimeUnit.MILLISECONDS);
        } catch (IOException | IllegalStateException e) {
            LOG.debug("{}: the group is closing", group, e);
        }
    }

    /** One round of the selection on this node. */
    private final class Election {
        private final RaftServer.Division member;
        private final RaftGroupId group;
        private final RaftPeerId leader;
        private final long term;
        private final LogEnds ends;
        private boolean answersCount;
        private boolean done;

        Election(RaftServer.Division member, RaftPeerId leader, TermIndex last) {
            this.member = member;
            this.group = member.getMemberId().getGroupId();
            this.leader = leader;
            this.term = member.getInfo().getCurrentTerm();
            this.ends =
                    new LogEnds(
                            group, new SplitVoteGuard.Candidate(member.getId().toString(), last));
        }

        void begin() {
            Collection<RaftPeer> voters = member.getRaftConf().getCurrentPeers();
            Map<String, Announcement> before = announcements.getOrDefault(group, Map.of());
            long now = System.nanoTime();
            for (RaftPeer voter : voters) {
                String name = voter.getId().toString();
                if (voter.getId().equals(leader)) {
                    ends.gone(name);
                } else if (!voter.getId().equals(member.getId())) {
                    Announcement known = before.get(name);
                    ends.expect(name);
                    if (known != null && now - known.nanos < ANNOUNCEMENT_NANOS) {
                        ends.told(name, known.last);
                    }
                }
            }
            for (RaftPeer voter : voters) {
                if (!voter.getId().equals(leader) && !voter.getId().equals(member.getId())) {
                    announceTo(voter);
                }
            }
            decide();
        }

        private void announceTo(RaftPeer voter) {
            String name = voter.getId().toString();
            connections
                    .apply(voter)
                    .call(
                            PeerCall.REQUEST_VOTE,
                            Campaign.preVote(
                                    member, voter, member.getRaftLog().getLastEntryTermIndex()),
                            new PeerReply() {
                                @Override
                                public void received(ByteBuffer message) throws IOException {
                                    ends.answered(
                                            name,
                                            TermIndex.valueOf(
                                                    RequestVoteReplyProto.parseFrom(message)
                                                            .getLastEntry()));
                                    decide();
                                }

                                @Override
                                public void failed(IOException cause) {
                                    ends.gone(name);
                                    decide();
                                }
                            });
        }

        void decide() {
            campaignIf(answersCount ? ends.firstByAnswers() : ends.first());
        }

        void countAnswers() {
            answersCount = true;
            decide();
        }

        private void campaignIf(boolean first) {
            if (done || !first || member.getInfo().getCurrentTerm() != term) {
                return;
            }
            done = true;
            Campaign.start(member, term, term, "leader " + leader + " has exited", blocking);
        }
    }
}
