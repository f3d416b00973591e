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
 * Starts an election on this node before Ratis' own timeout would. Used by the leader failure
 * detectors of this package; stateless. A needless election cannot affect safety, because no
 * election loses a committed entry.
 */
final class Campaign {
    private static final Logger LOG = LoggerFactory.getLogger(Campaign.class);

    private Campaign() {}

    static boolean follows(RaftServer.Division member, RaftPeerId leader) {
        return member.getInfo().isFollower() && leader.equals(member.getInfo().getLeaderId());
    }

    /** This node's position in the order in which the followers campaign. */
    static int turn(RaftServer.Division member, RaftPeerId leader) {
        String own = member.getId().toString();
        return (int)
                member.getRaftConf().getAllPeers().stream()
                        .map(peer -> peer.getId().toString())
                        .filter(id -> id.compareTo(own) < 0 && !id.equals(leader.toString()))
                        .count();
    }

    /** Builds a pre-vote request. The reply does not bind the voter. */
    static RequestVoteRequestProto preVote(RaftServer.Division member, RaftPeer voter) {
        TermIndex last = member.getRaftLog().getLastEntryTermIndex();
        RequestVoteRequestProto.Builder preVote =
                RequestVoteRequestProto.newBuilder()
                        .setServerRequest(
                                header(
                                        member.getMemberId().getGroupId(),
                                        member.getId(),
                                        voter.getId()))
                        .setCandidateTerm(member.getInfo().getCurrentTerm())
                        .setPreVote(true);
        if (last != null) {
            preVote.setCandidateLastEntry(last.toProto());
        }
        return preVote.build();
    }

    /**
     * Starts an election if this node still follows that leader.
     *
     * @param fate what happened to the leader, for the log
     * @param blocking runs calls that wait for the disk
     */
    static void start(
            RaftServer server,
            RaftGroupId group,
            RaftPeerId leader,
            String fate,
            Executor blocking) {
        try {
            blocking.execute(
                    () -> {
                        try {
                            start(server, group, leader, fate);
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

    private static void start(RaftServer server, RaftGroupId group, RaftPeerId leader, String fate)
            throws IOException {
        RaftServer.Division member = server.getDivision(group);
        TermIndex last = member.getRaftLog().getLastEntryTermIndex();
        if (last != null && follows(member, leader)) {
            LOG.info("{}: leader {} {}; starting an election", group, leader, fate);
            var unused = server.startLeaderElection(request(group, leader, server.getId(), last));
        }
    }

    /** Builds the request with which a leader transfers leadership to a follower. */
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
