package io.nextval.server.consensus.election;

import io.nextval.server.consensus.transport.PeerCall;
import io.nextval.server.consensus.transport.PeerConnection;
import io.nextval.server.consensus.transport.RaftTiming;

import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.protocol.TermIndex;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * A candidate's request to one voter. Ratis sends each on a thread of its own, which blocks.
 *
 * <p>Unless a quorum agrees or refuses, Ratis waits a whole election timeout for the voters that
 * are unreachable. Two rules keep that wait from delaying the election:
 *
 * <ul>
 *   <li>The request ends when the candidacy does. Ratis answers a better candidate or a new leader
 *       only after its own wait has ended.
 *   <li>A refused pre-vote is requested again, unless the voter is ahead. Voters notice the loss of
 *       their leader at different times. A pre-vote is not binding, so this cannot affect safety.
 * </ul>
 */
public final class VoteRequest {
    private static final long POLL_MILLIS = 20;
    private static final long REPEAT_MILLIS = RaftTiming.millis(200);

    /** Enough to fill the longest election timeout. */
    private static final int REPEATS_MAX = 15;

    private final BooleanSupplier campaigning;
    private final RequestVoteRequestProto request;

    /**
     * @param campaigning false once the candidacy ends
     */
    public VoteRequest(BooleanSupplier campaigning, RequestVoteRequestProto request) {
        this.campaigning = campaigning;
        this.request = request;
    }

    /**
     * Sends the request, and returns the voter's last reply.
     *
     * @throws InterruptedIOException if Ratis ends the election round before the reply
     * @throws IOException if the voter does not answer in time, or the candidacy has ended
     */
    public RequestVoteReplyProto send(PeerConnection voter, long timeoutMillis) throws IOException {
        for (int repeats = 0; ; repeats++) {
            RequestVoteReplyProto reply =
                    await(
                            voter.asked(
                                    PeerCall.REQUEST_VOTE,
                                    request,
                                    RequestVoteReplyProto.parser(),
                                    timeoutMillis));
            if (repeats == REPEATS_MAX || !mayChange(reply)) {
                return countable(reply);
            }
            await(
                    new CompletableFuture<Boolean>()
                            .completeOnTimeout(true, REPEAT_MILLIS, TimeUnit.MILLISECONDS));
        }
    }

    /**
     * Ratis ignores a voter that reports an empty log, because it may have lost its disk. Such a
     * node does not start here. But a voter that was down during a new group's first election has
     * an empty log too, and only a leader can fill it.
     */
    private static RequestVoteReplyProto countable(RequestVoteReplyProto reply) {
        return reply.getLastEntry().getTerm() > 0
                ? reply
                : reply.toBuilder().clearLastEntry().build();
    }

    private boolean mayChange(RequestVoteReplyProto reply) {
        return request.getPreVote()
                && !reply.getServerReply().getSuccess()
                && !reply.getShouldShutdown()
                && reply.getTerm() <= request.getCandidateTerm()
                && TermIndex.valueOf(reply.getLastEntry())
                                .compareTo(TermIndex.valueOf(request.getCandidateLastEntry()))
                        <= 0;
    }

    private <T> T await(CompletableFuture<T> result) throws IOException {
        while (true) {
            try {
                return result.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (!campaigning.getAsBoolean()) {
                    throw new IOException("this node is not a candidate any more", e);
                }
            } catch (ExecutionException e) {
                throw new IOException("a vote request failed: " + e.getCause(), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the election round has ended");
            }
        }
    }
}
