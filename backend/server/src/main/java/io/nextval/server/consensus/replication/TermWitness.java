package io.nextval.server.consensus.replication;

import io.netty.channel.EventLoop;
import io.nextval.server.consensus.transport.PeerCall;
import io.nextval.server.consensus.transport.PeerConnection;
import io.nextval.server.consensus.transport.PeerReply;

import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

/**
 * A voter that a leader's {@link TermCheck} asks for its term, and that voter's {@link #answer}.
 * The event loop of the check only.
 */
final class TermWitness {
    /** A voter that owes this many replies is not asked. */
    private static final int UNANSWERED_MAX = 64;

    /** A connection that has owed a reply for this long is opened anew. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A round that waits for a voter. */
    interface Listener {
        /**
         * Called once for each question.
         *
         * @param followedTerm the term in which the voter follows this node, or {@link
         *     TermCheck#FAILED}
         */
        void answered(TermWitness voter, long followedTerm);
    }

    private final PeerConnection connection;
    private final RaftRpcRequestProto request;
    private int unanswered;

    /** Since when the voter has owed a reply without sending one. */
    private long silentSinceNanos;

    private long roundTripNanos;

    TermWitness(RaftServer.Division leader, RaftPeer voter, EventLoop loop) {
        connection = ((PeerService) leader.getRaftServer().getServerRpc()).connection(voter, loop);
        request =
                RaftRpcRequestProto.newBuilder()
                        .setRequestorId(leader.getId().toByteString())
                        .setReplyId(voter.getId().toByteString())
                        .setRaftGroupId(
                                RaftGroupIdProto.newBuilder()
                                        .setId(leader.getMemberId().getGroupId().toByteString()))
                        .build();
    }

    /**
     * A voter's reply. It needs neither a lock nor the disk, because a term is visible here before
     * any vote of that term leaves. A replica reports its term only to the node that it has
     * accepted as its leader: it has then loaded that term, and its data directory is not known to
     * be stale.
     *
     * @param replica null if the group is not open on this node
     */
    static RequestVoteReplyProto answer(
            @Nullable DivisionInfo replica, RaftRpcRequestProto request) {
        RaftRpcReplyProto.Builder header =
                RaftRpcReplyProto.newBuilder()
                        .setRequestorId(request.getRequestorId())
                        .setReplyId(request.getReplyId())
                        .setRaftGroupId(request.getRaftGroupId());
        RequestVoteReplyProto.Builder reply = RequestVoteReplyProto.newBuilder();
        RaftPeerId leader = replica == null ? null : replica.getLeaderId();
        if (replica != null
                && leader != null
                && leader.toByteString().equals(request.getRequestorId())) {
            header.setSuccess(true);
            reply.setTerm(replica.getCurrentTerm());
        }
        return reply.setServerReply(header).build();
    }

    /** How long the latest reply took, up to the silence that ends a connection. */
    long roundTripNanos() {
        return roundTripNanos;
    }

    void ask(Listener round) {
        long askedNanos = System.nanoTime();
        if (unanswered == 0) {
            silentSinceNanos = askedNanos;
        } else if (askedNanos - silentSinceNanos > SILENCE_NANOS) {
            silentSinceNanos = askedNanos;
            connection.reset("no answer to a term check");
        }
        if (unanswered >= UNANSWERED_MAX) {
            round.answered(this, TermCheck.FAILED);
            return;
        }
        unanswered++;
        connection.call(
                PeerCall.TERM_CHECK,
                request,
                new PeerReply() {
                    @Override
                    public void received(ByteBuffer message) {
                        silentSinceNanos = System.nanoTime();
                        roundTripNanos = Math.min(silentSinceNanos - askedNanos, SILENCE_NANOS);
                        RequestVoteReplyProto reply;
                        try {
                            reply = RequestVoteReplyProto.parseFrom(message);
                        } catch (IOException e) {
                            failed(e);
                            return;
                        }
                        ended(
                                reply.getServerReply().getSuccess()
                                        ? reply.getTerm()
                                        : TermCheck.FAILED);
                    }

                    @Override
                    public void failed(IOException cause) {
                        roundTripNanos = 0;
                        ended(TermCheck.FAILED);
                    }

                    private void ended(long followedTerm) {
                        unanswered--;
                        round.answered(TermWitness.this, followedTerm);
                    }
                });
    }
}
