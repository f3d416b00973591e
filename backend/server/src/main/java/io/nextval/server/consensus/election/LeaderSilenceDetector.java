package io.nextval.server.consensus.election;

import io.nextval.server.consensus.transport.PeerCall;
import io.nextval.server.consensus.transport.PeerConnection;
import io.nextval.server.consensus.transport.PeerReply;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Detects a leader that is paused or partitioned: nothing has arrived from it for two seconds. This
 * node then sends pre-vote requests, and campaigns if a quorum grants them. Ratis does the same
 * later, after one or two random timeouts, and also waits for the silent leader's vote. Runs on the
 * event loop of the Raft port.
 *
 * <p><b>A live leader is not disturbed.</b> Voters that heard from it recently refuse, so an
 * election needs a quorum that hears nothing. Silence is counted in ticks, not in time, so a node
 * that was itself paused or overloaded waits longer.
 *
 * <p><b>Simultaneous candidates</b> would split the vote. So the voters ask in turns, and a voter
 * that granted a pre-vote gives that candidate some time. It must be able to grant another if that
 * election fails: see {@link #grant}.
 *
 * <p><b>On slow links</b> a round trip outlasts a turn. So replies still count after the next round
 * has begun, and of two voters whose requests cross, only the later in turn gives way.
 */
public final class LeaderSilenceDetector {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderSilenceDetector.class);

    /** The period at which {@link #tick} must be called. */
    public static final long TICK_MILLIS = 100;

    /**
     * Just over two seconds; earlier, the other voters would refuse. Heartbeats arrive every 250
     * ms, so a leader may pause for more than 1.5 seconds.
     */
    private static final int TICKS_MAX = 21;

    private static final int TICKS_PER_TURN = 2;

    private final RaftServer server;
    private final Executor blocking;
    private final Function<RaftPeer, PeerConnection> connections;
    private final Map<RaftGroupId, Silence> groups = new ConcurrentHashMap<>();

    /** The detector's state for one group. */
    private static final class Silence {
        /**
         * Ticks since the last message from the leader; reduced when this node grants a pre-vote.
         */
        private int ticks;

        /** Ticks since the last message from the leader. */
        private long ticksSinceHeard;

        private volatile long heardNanos = System.nanoTime();

        /** Changes when this node abandons its pre-vote rounds; their replies then do not count. */
        private int attempt;

        /** The end of this node's log in its latest round; null unless it is asking. */
        private @Nullable TermIndex askedWith;

        void abandon() {
            attempt++;
            askedWith = null;
        }
    }

    /**
     * @param blocking runs calls that wait for the disk
     */
    public LeaderSilenceDetector(
            RaftServer server, Executor blocking, Function<RaftPeer, PeerConnection> connections) {
        this.server = server;
        this.blocking = blocking;
        this.connections = connections;
    }

    /** Records a message from the leader of a group that exists on this node. */
    public void heard(RaftGroupId group) {
        Silence silence = groups.computeIfAbsent(group, id -> new Silence());
        silence.ticks = 0;
        silence.ticksSinceHeard = 0;
        silence.heardNanos = System.nanoTime();
        silence.abandon();
    }

    /**
     * The time since the last message from a group's leader. Ratis' own figure also starts again
     * with each pre-vote that this node grants. Thread-safe.
     */
    public long silenceMillis(RaftGroupId group) {
        Silence silence = groups.get(group);
        return silence == null
                ? Long.MAX_VALUE
                : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - silence.heardNanos);
    }

    /** Whether this is a pre-vote in a group whose leader has been silent for two seconds. */
    public boolean isDue(RequestVoteRequestProto question) {
        if (!question.getPreVote() || !LeaderExitDetector.hasIds(question.getServerRequest())) {
            return false;
        }
        Silence silence =
                groups.get(
                        RaftGroupId.valueOf(question.getServerRequest().getRaftGroupId().getId()));
        return silence != null && silence.ticksSinceHeard >= TICKS_MAX - 1;
    }

    /**
     * Grants a pre-vote that {@link #isDue}, if the silent leader is the only reason to refuse it.
     * Ratis treats each pre-vote that it grants as a sign of life from the leader, and refuses
     * others for an election timeout. Three survivors of five then refuse each other forever. A
     * pre-vote is not binding, so this cannot affect safety. Thread-safe.
     */
    public static RequestVoteReplyProto grant(
            RaftServer.Division member,
            RequestVoteRequestProto question,
            RequestVoteReplyProto answer) {
        RaftPeerId candidate = RaftPeerId.valueOf(question.getServerRequest().getRequestorId());
        boolean eligible =
                member.getInfo().isFollower()
                        && member.getInfo().getLeaderId() != null
                        && member.getRaftConf().getPeer(candidate, RaftPeerRole.FOLLOWER) != null
                        && question.getCandidateTerm() >= answer.getTerm()
                        && TermIndex.valueOf(question.getCandidateLastEntry())
                                        .compareTo(TermIndex.valueOf(answer.getLastEntry()))
                                >= 0;
        return eligible
                ? answer.toBuilder()
                        .setServerReply(answer.getServerReply().toBuilder().setSuccess(true))
                        .build()
                : answer;
    }

    /** Delays this node's own campaign after it has granted another candidate's request. */
    public void agreed(RaftGroupId group, RequestVoteRequestProto request) {
        Silence silence = groups.get(group);
        if (silence != null && !goesFirst(silence.askedWith, request)) {
            silence.ticks = Math.min(silence.ticks, TICKS_MAX / 2);
            silence.abandon();
        }
    }

    /** Whether this node's pre-vote round takes precedence over one that has crossed it. */
    private boolean goesFirst(@Nullable TermIndex askedWith, RequestVoteRequestProto other) {
        String rival = other.getServerRequest().getRequestorId().toStringUtf8();
        return other.getPreVote()
                && TermIndex.valueOf(other.getCandidateLastEntry()).equals(askedWith)
                && server.getId().toString().compareTo(rival) < 0;
    }

    public void tick() {
        groups.forEach(
                (group, silence) -> {
                    silence.ticks++;
                    silence.ticksSinceHeard++;
                    if (silence.ticks >= TICKS_MAX) {
                        tick(group, silence);
                    }
                });
    }

    private void tick(RaftGroupId group, Silence silence) {
        try {
            RaftServer.Division member = server.getDivision(group);
            RaftPeerId leader = member.getInfo().getLeaderId();
            if (leader == null || !Campaign.follows(member, leader)) {
                return;
            }
            Collection<RaftPeer> voters = member.getRaftConf().getCurrentPeers();
            int round = TICKS_PER_TURN * Math.max(1, voters.size() - 1);
            int turn = TICKS_PER_TURN * Campaign.turn(member, leader);
            if ((silence.ticks - TICKS_MAX) % round == turn) {
                ask(member, leader, voters, silence);
            }
        } catch (IOException e) {
            LOG.debug("{}: the group is closing", group, e);
        }
    }

    private void ask(
            RaftServer.Division member,
            RaftPeerId leader,
            Collection<RaftPeer> voters,
            Silence silence) {
        int attempt = silence.attempt;
        long expiry = silence.ticksSinceHeard + TICKS_MAX;
        silence.askedWith = member.getRaftLog().getLastEntryTermIndex();
        int[] votes = {1};
        for (RaftPeer voter : voters) {
            if (voter.getId().equals(member.getId()) || voter.getId().equals(leader)) {
                continue;
            }
            connections
                    .apply(voter)
                    .call(
                            PeerCall.REQUEST_VOTE,
                            Campaign.preVote(member, voter),
                            new PeerReply() {
                                @Override
                                public void received(ByteBuffer message) throws IOException {
                                    if (RequestVoteReplyProto.parseFrom(message)
                                                    .getServerReply()
                                                    .getSuccess()
                                            && ++votes[0] == voters.size() / 2 + 1
                                            && silence.attempt == attempt
                                            && silence.ticksSinceHeard < expiry) {
                                        Campaign.start(
                                                server,
                                                member.getMemberId().getGroupId(),
                                                leader,
                                                "is silent",
                                                blocking);
                                    }
                                }

                                @Override
                                public void failed(IOException cause) {
                                    LOG.debug("the pre-vote request to {} failed", voter, cause);
                                }
                            });
        }
    }
}
