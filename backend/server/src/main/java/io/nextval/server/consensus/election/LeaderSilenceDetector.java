package io.nextval.server.consensus.election;

import io.nextval.server.consensus.internals.RatisInternals;
import io.nextval.server.consensus.transport.PeerCall;
import io.nextval.server.consensus.transport.PeerConnection;
import io.nextval.server.consensus.transport.PeerReply;
import io.nextval.server.consensus.transport.RaftTiming;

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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Detects that nothing has arrived from any leader of a group for two seconds: the leader is paused
 * or partitioned, or an election has failed. This node then sends pre-vote requests, and campaigns
 * if a quorum grants them. Ratis does the same later, after one or two random timeouts, and also
 * waits for the silent leader's vote. Runs on the event loop of the Raft port.
 *
 * <p><b>A live leader is not disturbed.</b> Voters that heard from it recently refuse, so an
 * election needs a quorum that hears nothing. Silence is counted in ticks, not in time, so a node
 * that was itself paused or overloaded waits longer.
 *
 * <p><b>Simultaneous candidates</b> would split the vote. So the voters ask in turns, and a voter
 * that granted a pre-vote gives that candidate some time. It must be able to grant another if that
 * election fails: see {@link #grant}.
 *
 * <p><b>A candidate that cannot win</b> keeps asking, for example if no reply reaches it. Ratis
 * restarts its election timer with every pre-vote that it grants, so it may never campaign. This
 * class gives way to each candidate's pre-votes only once.
 *
 * <p><b>On slow links</b> a round trip outlasts a turn. So replies still count after the next round
 * has begun, and of two voters whose requests cross, only the later in turn gives way.
 */
public final class LeaderSilenceDetector {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderSilenceDetector.class);

    /** The period at which {@link #tick} must be called. */
    public static final long TICK_MILLIS = RaftTiming.millis(100);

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
        /** Ticks since this node last had a reason to defer to a leader or candidate. */
        private int ticks;

        /** Ticks since the last message from the leader. */
        private long ticksSinceHeard;

        private volatile long heardNanos;
        private volatile boolean everHeard;

        /** This node's term at the last tick. */
        private long term;

        /** The candidates to which this node has given way since the count began. */
        private final Set<String> yieldedTo = new HashSet<>();

        /** Changes when this node abandons its pre-vote rounds; their replies then do not count. */
        private int attempt;

        /** The end of this node's log in its latest round; null unless it is asking. */
        private @Nullable TermIndex askedWith;

        void restart() {
            ticks = 0;
            yieldedTo.clear();
            abandon();
        }

        void postpone() {
            ticks = Math.min(ticks, TICKS_MAX / 2);
            abandon();
        }

        private void abandon() {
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
        silence.ticksSinceHeard = 0;
        silence.heardNanos = System.nanoTime();
        silence.everHeard = true;
        silence.restart();
    }

    /**
     * The time since the last message from a group's leader. Ratis' own figure also starts again
     * with each pre-vote that this node grants. Thread-safe.
     */
    public long silenceMillis(RaftGroupId group) {
        Silence silence = groups.get(group);
        return silence == null || !silence.everHeard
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
     * Grants a pre-vote that {@link #isDue}, if the candidate's term and log are up to date. Ratis
     * treats each pre-vote that it grants as a sign of life from the leader, and refuses others for
     * an election timeout. Three survivors of five then refuse each other forever. Likewise, {@link
     * SplitVoteGuard} may keep preferring a candidate that cannot win. A pre-vote is not binding,
     * so this cannot affect safety. Thread-safe.
     */
    static RequestVoteReplyProto grant(
            RaftServer.Division member,
            RequestVoteRequestProto question,
            RequestVoteReplyProto answer) {
        RaftPeerId candidate = RaftPeerId.valueOf(question.getServerRequest().getRequestorId());
        boolean eligible =
                member.getInfo().isFollower()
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
        Silence silence = groups.computeIfAbsent(group, id -> new Silence());
        String candidate = request.getServerRequest().getRequestorId().toStringUtf8();
        if (!request.getPreVote()) {
            silence.restart();
        } else if (!goesFirst(silence.askedWith, request) && silence.yieldedTo.add(candidate)) {
            silence.postpone();
        }
    }

    /** Whether this node's pre-vote round takes precedence over one that has crossed it. */
    private boolean goesFirst(@Nullable TermIndex askedWith, RequestVoteRequestProto other) {
        String rival = other.getServerRequest().getRequestorId().toStringUtf8();
        return TermIndex.valueOf(other.getCandidateLastEntry()).equals(askedWith)
                && server.getId().toString().compareTo(rival) < 0;
    }

    public void tick() {
        groups.forEach(this::tick);
    }

    private void tick(RaftGroupId group, Silence silence) {
        silence.ticks++;
        silence.ticksSinceHeard++;
        try {
            RaftServer.Division member = server.getDivision(group);
            long term = member.getInfo().getCurrentTerm();
            if (term != silence.term) {
                silence.term = term;
                silence.restart();
            } else if (member.getInfo().isLeader()) {
                silence.restart();
                silence.ticks = -TICKS_MAX / 2; // if it has to step down, the others go first
            } else if (member.getInfo().isCandidate()) {
                silence.postpone();
            } else if (silence.ticks >= TICKS_MAX
                    && Campaign.mayStart(member)
                    && hasTurn(member, silence.ticks - TICKS_MAX)) {
                new Round(member, silence).ask();
            }
        } catch (IOException e) {
            LOG.debug("{}: the group is closing", group, e);
        }
    }

    /** All voters except the silent leader take turns, in the order of their ids. */
    private static boolean hasTurn(RaftServer.Division member, int ticks) {
        RaftPeerId leader = member.getInfo().getLeaderId();
        List<String> order =
                member.getRaftConf().getCurrentPeers().stream()
                        .map(RaftPeer::getId)
                        .filter(id -> !id.equals(leader))
                        .map(RaftPeerId::toString)
                        .sorted()
                        .toList();
        int turn = order.indexOf(member.getId().toString());
        return turn >= 0 && ticks % (TICKS_PER_TURN * order.size()) == TICKS_PER_TURN * turn;
    }

    /** A pre-vote request to each other voter. A leader that has stepped down has a vote too. */
    private final class Round implements PeerReply {
        private final RaftServer.Division member;
        private final Silence silence;
        private final Collection<RaftPeer> voters;
        private final int attempt;
        private final long expiry;
        private final long term;
        private long latestTerm;
        private int votes = 1;

        Round(RaftServer.Division member, Silence silence) {
            this.member = member;
            this.silence = silence;
            this.voters = member.getRaftConf().getCurrentPeers();
            this.attempt = silence.attempt;
            this.expiry = silence.ticksSinceHeard + TICKS_MAX;
            this.term = silence.term;
        }

        void ask() {
            TermIndex last = RatisInternals.lastEntry(member);
            silence.askedWith = last;
            for (RaftPeer voter : voters) {
                if (!voter.getId().equals(member.getId())) {
                    connections
                            .apply(voter)
                            .call(
                                    PeerCall.REQUEST_VOTE,
                                    Campaign.preVote(member, voter, last),
                                    this);
                }
            }
        }

        @Override
        public void received(ByteBuffer message) throws IOException {
            RequestVoteReplyProto reply = RequestVoteReplyProto.parseFrom(message);
            latestTerm = Math.max(latestTerm, reply.getTerm());
            if (reply.getServerReply().getSuccess()
                    && ++votes == voters.size() / 2 + 1
                    && silence.attempt == attempt
                    && silence.ticksSinceHeard < expiry) {
                RaftPeerId leader = member.getInfo().getLeaderId();
                String reason =
                        leader == null ? "there is no leader" : "leader " + leader + " is silent";
                Campaign.start(member, term, latestTerm, reason, blocking);
            }
        }

        @Override
        public void failed(IOException cause) {
            LOG.debug("{}: a pre-vote request failed", member.getMemberId(), cause);
        }
    }
}
