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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Notices that a group's leader stands still or is cut off: nothing has come from it for two
 * seconds. Then this node asks the other members whether they would vote for it, and stands for
 * election if a majority would. Ratis does the same later, after one or two random timeouts, and
 * waits for the silent leader's vote too. The event loop of the Raft port only.
 *
 * <p><b>A leader that lives is not disturbed.</b> Members that heard of it lately say no, so an
 * election needs a majority that hears nothing. And silence is counted in looks, not in time: a
 * node that was paused itself, or is so busy that its looks come late, waits longer.
 *
 * <p><b>Two that stand at once</b> would split the votes. So the members ask in turns, and who has
 * agreed to another one's election leaves it some time. A member that agreed once must be able to
 * agree again if that election fails: see {@link #grant}.
 */
public final class LeaderSilenceDetector {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderSilenceDetector.class);

    /** How often {@link #look} is to be called. */
    public static final long LOOK_MILLIS = 100;

    /**
     * Just over two seconds: before, the others would say no, as they heard of the leader lately.
     * Leaders are heard of every 250 ms, so one may stand still for more than 1.5 seconds.
     */
    private static final int LOOKS_MAX = 21;

    private static final int LOOKS_EACH_TURN = 2;

    private final RaftServer server;
    private final Executor blocking;
    private final Function<RaftPeer, PeerConnection> connections;
    private final Map<RaftGroupId, Silence> groups = new HashMap<>();

    /** What this node knows of one group. */
    private static final class Silence {
        /** How many looks ago the leader was heard of. */
        private int looks;

        /** The same, but not set back when this node agrees to an election. */
        private long looksSinceHeard;

        /** Counts this node's questions, of which only the last is of interest. */
        private int question;
    }

    /**
     * @param blocking for what waits for the disk
     */
    public LeaderSilenceDetector(
            RaftServer server, Executor blocking, Function<RaftPeer, PeerConnection> connections) {
        this.server = server;
        this.blocking = blocking;
        this.connections = connections;
    }

    /** Something came from a leader of this group, which exists here. */
    public void heard(RaftGroupId group) {
        Silence silence = groups.computeIfAbsent(group, id -> new Silence());
        silence.looks = 0;
        silence.looksSinceHeard = 0;
    }

    /** Whether this is a pre-vote in a group whose leader has been silent for two seconds. */
    public boolean isDue(RequestVoteRequestProto question) {
        if (!question.getPreVote() || !LeaderExitDetector.hasIds(question.getServerRequest())) {
            return false;
        }
        Silence silence =
                groups.get(
                        RaftGroupId.valueOf(question.getServerRequest().getRaftGroupId().getId()));
        return silence != null && silence.looksSinceHeard >= LOOKS_MAX - 1;
    }

    /**
     * Grants a pre-vote that {@link #isDue}, if only the silent leader stands against it. Ratis
     * takes each pre-vote that it grants for a sign of life of the leader, and refuses others for
     * an election timeout. Three survivors of five then refuse each other in turn, without end. A
     * pre-vote binds nobody, so this cannot affect safety. Any thread.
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

    /** This node has agreed to an election in which another one stands. */
    public void agreed(RaftGroupId group) {
        Silence silence = groups.get(group);
        if (silence != null) {
            silence.looks = Math.min(silence.looks, LOOKS_MAX / 2);
            silence.question++;
        }
    }

    public void look() {
        groups.forEach(
                (group, silence) -> {
                    silence.looks++;
                    silence.looksSinceHeard++;
                    if (silence.looks >= LOOKS_MAX) {
                        look(group, silence);
                    }
                });
    }

    private void look(RaftGroupId group, Silence silence) {
        try {
            RaftServer.Division member = server.getDivision(group);
            RaftPeerId leader = member.getInfo().getLeaderId();
            if (leader == null || !Campaign.follows(member, leader)) {
                return;
            }
            Collection<RaftPeer> voters = member.getRaftConf().getCurrentPeers();
            int round = LOOKS_EACH_TURN * Math.max(1, voters.size() - 1);
            int turn = LOOKS_EACH_TURN * Campaign.turn(member, leader);
            if ((silence.looks - LOOKS_MAX) % round == turn) {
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
        int question = ++silence.question;
        int[] votes = {1};
        for (RaftPeer voter : voters) {
            if (voter.getId().equals(member.getId()) || voter.getId().equals(leader)) {
                continue;
            }
            connections
                    .apply(voter)
                    .call(
                            PeerCall.REQUEST_VOTE,
                            Campaign.question(member, voter),
                            new PeerReply() {
                                @Override
                                public void received(ByteBuffer message) throws IOException {
                                    if (RequestVoteReplyProto.parseFrom(message)
                                                    .getServerReply()
                                                    .getSuccess()
                                            && ++votes[0] == voters.size() / 2 + 1
                                            && silence.question == question) {
                                        Campaign.stand(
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
