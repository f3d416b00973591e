package io.nextval.server.execution;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.command.Command;
import io.nextval.server.command.CounterKeyCommand;
import io.nextval.server.command.value.Target;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.endpoint.binary.Replies;
import io.nextval.server.endpoint.binary.Request;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.execution.statements.reply.Outcome;
import io.nextval.sql.model.Days;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Retry;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Proposes the draws of an {@link io.nextval.wire.InOrder} frame. Used once; never blocks.
 *
 * <p><b>No draw overtakes an earlier one of its sequence that the client may retry.</b> The draws
 * are proposed next to each other, up to the first that cannot be; it and all later ones are
 * refused. The log takes all of an entry or none of it. Adjacent commands see the same slots and
 * freezes, so the state machine defers all draws of a sequence or none. It defers single draws only
 * if they lack a date, which {@link #overtakes} covers, or have that of a time zone that has just
 * been changed.
 *
 * <p>This changes only which commands share an entry. Each is still committed and answered as
 * usual.
 */
final class OrderedDraws {
    private final ClusterView view;
    private final PostCommitActions postCommitActions;
    private final List<Draw> draws = new ArrayList<>();

    /** The sequences with a draw that the state machine may defer for lack of a date. */
    private final Set<Target> undated = new HashSet<>();

    /**
     * @param outcome either {@link Outcome.Answered} or {@link Outcome.Proposed}
     */
    private record Draw(Outcome outcome, int requestId, Replies replies) {
        void reply(Frame frame) {
            replies.reply(requestId, frame);
        }
    }

    OrderedDraws(ClusterView view, PostCommitActions postCommitActions) {
        this.view = view;
        this.postCommitActions = postCommitActions;
    }

    /** Answers each request, given the outcome that planning it has had. */
    void run(List<Request> requests, List<Outcome> outcomes) {
        List<CompletableFuture<Draw>> planned = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            planned.add(resolve(outcomes.get(i), requests.get(i).id(), requests.get(i).replies()));
        }
        var unused =
                CompletableFuture.allOf(planned.toArray(CompletableFuture<?>[]::new))
                        .thenRun(
                                () -> {
                                    planned.forEach(draw -> draws.add(draw.join()));
                                    proposeOnceSupported();
                                });
    }

    private static CompletableFuture<Draw> resolve(Outcome outcome, int id, Replies replies) {
        if (outcome instanceof Outcome.Shown shown) {
            return resolve(shown.outcome(), id, shown.way().apply(replies));
        } else if (outcome instanceof Outcome.Noted noted) {
            // Only commands are noted, and they are refused here for lack of a ticket.
            return resolve(noted.outcome(), id, replies);
        } else if (outcome instanceof Outcome.Later later) {
            return later.outcome()
                    .thenCompose(ready -> resolve(ready, id, replies))
                    .exceptionally(
                            problem ->
                                    new Draw(
                                            new Outcome.Answered(FailureFrames.of(problem)),
                                            id,
                                            replies));
        }
        return CompletableFuture.completedFuture(new Draw(outcome, id, replies));
    }

    private void proposeOnceSupported() {
        for (Draw draw : draws) {
            if (draw.outcome instanceof Outcome.Proposed proposed) {
                GroupReplica replica = view.replica(proposed.group());
                if (replica != null
                        && replica.leading()
                        && !replica.allSupport(proposed.command())) {
                    Dispatcher.afterAHeartbeat(this::propose);
                    return;
                }
            }
        }
        propose();
    }

    private void propose() {
        List<WireProposal> adjacent = new ArrayList<>();
        GroupReplica target = null;
        Frame refusal = null;
        for (Draw draw : draws) {
            Frame reply = refusal;
            if (reply == null && draw.outcome instanceof Outcome.Answered answered) {
                reply = answered.frame();
            } else if (reply == null && draw.outcome instanceof Outcome.Proposed proposed) {
                int group = proposed.group();
                GroupReplica replica = view.replica(group);
                if (replica == null) {
                    reply = Dispatcher.withoutReplica(group);
                } else if (target != null && target != replica) {
                    reply = new Redirect(RedirectReason.MOVED, target.group(), "");
                } else {
                    WireProposal proposal =
                            new WireProposal(
                                            proposed.command(),
                                            proposed.messages(),
                                            replica,
                                            postCommitActions,
                                            draw.replies,
                                            draw.requestId)
                                    .once();
                    reply = refusal(replica, proposal.command());
                    if (reply == null) {
                        target = replica;
                        draw.replies.countAsDraw();
                        adjacent.add(proposal);
                    }
                }
            }
            if (reply != null) {
                draw.reply(reply);
                refusal = mayPass(reply) ? reply : null;
            }
        }
        if (target != null) {
            target.proposeAdjacent(adjacent);
        }
    }

    private @Nullable Frame refusal(GroupReplica replica, Command command) {
        if (!replica.leading()) {
            // It may lead in a moment, so the check below cannot be left out.
            return new Redirect(RedirectReason.NOT_LEADER, replica.group(), replica.leaderHint());
        }
        Map<String, Integer> older = replica.heldBackBy(command);
        if (!older.isEmpty()) {
            return FailureFrames.unread(command.feature(), replica.group(), older);
        }
        return overtakes(command)
                ? new Redirect(RedirectReason.NOT_READY, replica.group(), "")
                : null;
    }

    /** Whether a draw has a date, while an earlier one may have to come again for lack of one. */
    private boolean overtakes(Command command) {
        if (command instanceof CounterKeyCommand key && key.choice().day() != Days.NONE) {
            return undated.contains(command.target());
        }
        undated.add(command.target());
        return false;
    }

    private static boolean mayPass(Frame reply) {
        return reply instanceof Redirect
                || (reply instanceof Failure failure && failure.retry() != Retry.NEVER);
    }
}
