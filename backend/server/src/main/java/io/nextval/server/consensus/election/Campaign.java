package io.nextval.server.consensus.election;

import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Has this node stand for election in a group, before Ratis' own timeout. Whether that is right
 * does not matter for safety: an election never does harm to what is committed.
 */
final class Campaign {
    private static final Logger LOG = LoggerFactory.getLogger(Campaign.class);

    private Campaign() {}

    static boolean follows(RaftServer.Division member, RaftPeerId leader) {
        return member.getInfo().isFollower() && leader.equals(member.getInfo().getLeaderId());
    }

    /** How many members of the group, the leader aside, come before this node when all stand. */
    static int turn(RaftServer.Division member, RaftPeerId leader) {
        String own = member.getId().toString();
        return (int)
                member.getRaftConf().getAllPeers().stream()
                        .map(peer -> peer.getId().toString())
                        .filter(id -> id.compareTo(own) < 0 && !id.equals(leader.toString()))
                        .count();
    }

    /**
     * Asks a member whether it would vote for this one, as candidates do before an election. The
     * answer binds nobody.
     */
    static RequestVoteRequestProto question(RaftServer.Division member, RaftPeer voter) {
        TermIndex last = member.getRaftLog().getLastEntryTermIndex();
        RequestVoteRequestProto.Builder question =
                RequestVoteRequestProto.newBuilder()
                        .setServerRequest(
                                header(
                                        member.getMemberId().getGroupId(),
                                        member.getId(),
                                        voter.getId()))
                        .setCandidateTerm(member.getInfo().getCurrentTerm())
                        .setPreVote(true);
        if (last != null) {
            question.setCandidateLastEntry(last.toProto());
        }
        return question.build();
    }

    /**
     * Stands, if this node still follows that leader.
     *
     * @param fate what became of the leader, for the log
     * @param blocking for what waits for the disk
     */
    static void stand(
            RaftServer server,
            RaftGroupId group,
            RaftPeerId leader,
            String fate,
            Executor blocking) {
        try {
            blocking.execute(
                    () -> {
                        try {
                            stand(server, group, leader, fate);
                        } catch (IOException e) {
                            LOG.debug(
                                    "{}: cannot start an election although leader {} {}",
                                    group,
                                    leader,
                                    fate,
                                    e);
                        }
                    });
        } catch (RejectedExecutionException e) {
            LOG.debug("too busy to start an election", e);
        }
    }

    private static void stand(RaftServer server, RaftGroupId group, RaftPeerId leader, String fate)
            throws IOException {
        RaftServer.Division member = server.getDivision(group);
        TermIndex last = member.getRaftLog().getLastEntryTermIndex();
        if (last != null && follows(member, leader)) {
            LOG.info("{}: leader {} {}; starting an election", group, leader, fate);
            var unused = server.startLeaderElection(request(group, leader, server.getId(), last));
        }
    }

    /** Makes the request with which a leader hands over to a follower. */
    static StartLeaderElectionRequestProto request(
            RaftGroupId group, RaftPeerId leader, RaftPeerId follower, TermIndex last) {
        return StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(header(group, leader, follower))
                .setLeaderLastEntry(last.toProto())
                .build();
    }

    private static RaftRpcRequestProto.Builder header(
            RaftGroupId group, RaftPeerId from, RaftPeerId to) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(from.toByteString())
                .setReplyId(to.toByteString())
                .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString()));
    }
}
