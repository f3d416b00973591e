package io.nextval.server.consensus.election;

import io.nextval.server.consensus.transport.PeerCall;
import io.nextval.server.consensus.transport.PeerConnection;
import io.nextval.server.consensus.transport.PeerReply;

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
 * Has the followers of a leader whose process has ended agree on who stands for election. The event
 * loop of the Raft port only.
 *
 * <p><b>Why they agree first.</b> The leader keeps a spare follower some milliseconds behind, see
 * {@link io.nextval.server.consensus.replication.PipelinedAppender}. If that one stood, the other
 * would refuse it, and after an election that failed Ratis waits for two to three seconds.
 *
 * <p><b>How.</b> Each tells the others where its log ends, by the question that candidates ask
 * before an election. Whom all others have told, and who comes first by {@link
 * SplitVoteGuard#precedes}, stands at once. The answers to the questions tell the same, but who
 * answers may not have read yet all that the leader had sent; so they count only where a member has
 * told nothing for a while.
 */
public final class FailoverCandidateSelector {
    private static final Logger LOG = LoggerFactory.getLogger(FailoverCandidateSelector.class);

    /** All see the leader's connections end within a few milliseconds. */
    private static final long ANSWERS_COUNT_MILLIS = 60;

    /** Long enough for the first one's election. */
    private static final long AGAIN_MILLIS = 300;

    private static final int ROUNDS = 3;

    /** What was told before this node noticed that the leader has ended. */
    private static final long MEMORY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final RaftServer server;
    private final Executor blocking;
    private final Function<RaftPeer, PeerConnection> connections;
    private final Map<RaftGroupId, Map<String, Told>> told = new HashMap<>();
    private final Map<RaftGroupId, Election> elections = new HashMap<>();

    private record Told(TermIndex last, long nanos) {}

    /**
     * @param blocking for what waits for the disk
     */
    public FailoverCandidateSelector(
            RaftServer server, Executor blocking, Function<RaftPeer, PeerConnection> connections) {
        this.server = server;
        this.blocking = blocking;
        this.connections = connections;
    }

    /** A member asks whether this one would vote for it. */
    public void told(RequestVoteRequestProto question) {
        RaftGroupId group =
                RaftGroupId.valueOf(question.getServerRequest().getRaftGroupId().getId());
        String member = question.getServerRequest().getRequestorId().toStringUtf8();
        TermIndex last = TermIndex.valueOf(question.getCandidateLastEntry());
        try {
            if (!isVoter(server.getDivision(group), member)) {
                return;
            }
        } catch (IOException e) {
            return; // it is not here, and Ratis says so
        }
        told.computeIfAbsent(group, id -> new HashMap<>())
                .put(member, new Told(last, System.nanoTime()));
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

    /** The process of a group's leader has ended. */
    void ended(RaftGroupId group, RaftPeerId leader, ScheduledExecutorService loop) {
        ended(group, leader, loop, ROUNDS);
    }

    private void ended(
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
                            () -> ended(group, leader, loop, rounds - 1),
                            AGAIN_MILLIS,
                            TimeUnit.MILLISECONDS);
        } catch (IOException e) {
            LOG.debug("{}: the group is closing", group, e);
        }
    }

    /** What this node does about one leader that has ended. */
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
            Map<String, Told> before = told.getOrDefault(group, Map.of());
            long now = System.nanoTime();
            for (RaftPeer voter : voters) {
                String name = voter.getId().toString();
                if (voter.getId().equals(leader)) {
                    ends.gone(name);
                } else if (!voter.getId().equals(member.getId())) {
                    Told known = before.get(name);
                    ends.expect(name);
                    if (known != null && now - known.nanos < MEMORY_NANOS) {
                        ends.told(name, known.last);
                    }
                }
            }
            for (RaftPeer voter : voters) {
                if (!voter.getId().equals(leader) && !voter.getId().equals(member.getId())) {
                    tell(voter);
                }
            }
            decide();
        }

        private void tell(RaftPeer voter) {
            String name = voter.getId().toString();
            connections
                    .apply(voter)
                    .call(
                            PeerCall.REQUEST_VOTE,
                            Campaign.question(member, voter),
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
            stand(answersCount ? ends.firstByAnswers() : ends.first());
        }

        void countAnswers() {
            answersCount = true;
            decide();
        }

        private void stand(boolean first) {
            if (done || !first || member.getInfo().getCurrentTerm() != term) {
                return;
            }
            done = true;
            Campaign.stand(server, group, leader, "has exited", blocking);
        }
    }
}
