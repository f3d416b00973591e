package io.nextval.server.consensus.raft;

import io.nextval.server.command.Command;
import io.nextval.server.consensus.peers.PeerRequests;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.state.value.Answer;

import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.JavaUtils;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * One command on its way from {@link LeaderLink} to its group's leader. Thread-safe and
 * non-blocking.
 *
 * <p>The known leader gets it first. If there is none, or it does not answer soon, all voters get
 * it at short intervals, and all but the leader refuse. So a voter that hangs delays nothing, and a
 * new leader has the command right after its election. The log may get several copies, so the
 * command must be idempotent.
 */
final class ForwardedCommand {
    /** A leader that is silent for this long may be about to be replaced. */
    private static final Executor AFTER_LEADER = after(750);

    private static final Executor NEXT_ROUND = after(200);

    /** Three seconds, which outlasts an election. */
    private static final int ROUNDS = 15;

    private final int group;
    private final Command command;
    private final List<RaftPeerId> voters;
    private final Function<RaftPeerId, CompletableFuture<RaftClientReply>> request;
    private final CompletableFuture<Answer> answer;

    /** The voters whose reply is outstanding. */
    private final Set<RaftPeerId> asked = ConcurrentHashMap.newKeySet();

    private volatile String problem = "no answer";

    /**
     * @param request sends a copy of the command to a voter
     * @param answer gets the outcome; nothing more is sent once it is complete
     */
    ForwardedCommand(
            int group,
            Command command,
            List<RaftPeerId> voters,
            Function<RaftPeerId, CompletableFuture<RaftClientReply>> request,
            CompletableFuture<Answer> answer) {
        this.group = group;
        this.command = command;
        this.voters = voters;
        this.request = request;
        this.answer = answer;
    }

    private static Executor after(long millis) {
        return CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run);
    }

    void start(@Nullable RaftPeerId leader) {
        if (leader == null) {
            askAll(ROUNDS);
            return;
        }
        CompletableFuture<?> first = ask(leader);
        AFTER_LEADER.execute(() -> first.cancel(false));
        var unused = first.whenComplete((replied, late) -> askAll(ROUNDS));
    }

    private void askAll(int roundsLeft) {
        if (answer.isDone()) {
            return;
        } else if (roundsLeft == 0) {
            fail("has no reachable leader: " + problem);
            return;
        }
        for (RaftPeerId voter : voters) {
            if (!asked.contains(voter)) {
                var unused = ask(voter);
            }
        }
        NEXT_ROUND.execute(() -> askAll(roundsLeft - 1));
    }

    /** The future completes when the reply is handled; cancelling it does not drop the reply. */
    private CompletableFuture<?> ask(RaftPeerId voter) {
        asked.add(voter);
        return CompletableFuture.completedFuture(voter)
                .thenCompose(request)
                .thenAccept(this::received)
                .whenComplete(
                        (done, failure) -> {
                            if (failure != null) {
                                failed(JavaUtils.unwrapCompletionException(failure));
                            }
                            asked.remove(voter);
                        })
                .copy();
    }

    private void received(RaftClientReply reply) {
        if (reply.isSuccess()) {
            answer.complete(PeerRequests.answerTo(command, reply.getMessage()));
        } else if (reply.getStateMachineException() != null) {
            fail("refused a forwarded command: " + reply.getException());
        } else {
            problem = String.valueOf(reply.getException());
        }
    }

    private void failed(Throwable cause) {
        problem = cause.toString();
        if (cause instanceof RejectedExecutionException) { // the client is closed
            fail("has changed its voters, or this node is stopping");
        }
    }

    private void fail(String reason) {
        answer.completeExceptionally(new GroupUnavailableException(group, reason));
    }
}
