package io.nextval.server.execution;

import io.nextval.server.command.Command;
import io.nextval.server.command.Feature;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NextCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.consensus.proposal.Proposal;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.endpoint.binary.Replies;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.execution.statements.reply.AnswerMessages;
import io.nextval.server.execution.statements.reply.CountedAnswer;
import io.nextval.server.execution.statements.select.Today;
import io.nextval.server.instruments.EntryTimes;
import io.nextval.server.migration.ReplicatedTexts;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Granted;
import io.nextval.wire.Notice;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Registered;
import io.nextval.wire.Reserved;
import io.nextval.wire.Result;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A client's request on its way through the log, and its answer on the way back. */
final class WireProposal implements Proposal {
    private final Command command;
    private final AnswerMessages messages;
    private final GroupReplica replica;
    private final PostCommitActions postCommitActions;
    private final Replies replies;
    private final int requestId;
    private boolean waited;

    /**
     * Whether the node may propose the command a second time, which lets later ones overtake it.
     */
    private boolean repeats = true;

    /** The command as it goes into the log, which may have got today's date. */
    private Command proposed;

    WireProposal(
            Command command,
            AnswerMessages messages,
            GroupReplica replica,
            PostCommitActions postCommitActions,
            Replies replies,
            int requestId) {
        this.command = command;
        this.proposed = postCommitActions.today().addIfKnown(command);
        this.messages = messages;
        this.replica = replica;
        this.postCommitActions = postCommitActions;
        this.replies = replies;
        this.requestId = requestId;
    }

    /** Leaves every retry to the client. */
    WireProposal once() {
        repeats = false;
        return this;
    }

    @Override
    public Command command() {
        return proposed;
    }

    @Override
    public void inEntry(EntryTimes entry) {
        replies.inEntry(entry);
    }

    /** The group goes on whatever happens here, and the client is told. */
    @Override
    public void applied(Answer answer) {
        try {
            pass(answer);
        } catch (RuntimeException | Error e) {
            replies.reply(requestId, FailureFrames.of(e));
        }
    }

    @Override
    public void served(Answer.Granted values) {
        replies.reply(requestId, granted(values, notices(values, null)));
    }

    private void pass(Answer answer) {
        if (answer instanceof Answer.Started started) {
            await(postCommitActions.outcome(started), this::applied);
        } else if (answer instanceof Answer.NeedsDate needed) {
            proposeWithDate(needed);
        } else if (answer instanceof Answer.Held held) {
            if (!postCommitActions.hold(held, replica, this::applied)) {
                replies.reply(
                        requestId,
                        FailureFrames.unknown(
                                "too many statements are waiting for CACHE leases to expire"));
            }
        } else if (answer instanceof Answer.Rejected rejected) {
            refuse(rejected);
        } else {
            CompletableFuture<Answer> end = postCommitActions.end(command, answer);
            if (end == null) {
                tell(answer);
            } else {
                await(end, this::tell);
            }
        }
    }

    private void proposeWithDate(Answer.NeedsDate needed) {
        Answer.Rejected refusal = Today.refusal(needed);
        if (refusal != null) {
            refuse(refusal);
            return;
        }
        Command dated = postCommitActions.today().add(command, needed);
        if (dated == null) {
            replies.reply(requestId, FailureFrames.dateInDoubt(postCommitActions.today().doubt()));
        } else if (!repeats) {
            replies.reply(requestId, notReady());
        } else {
            proposed = dated;
            replica.propose(this);
        }
    }

    private void tell(Answer answer) {
        replies.reply(requestId, frame(answer));
    }

    /** A retry of the ticket gets the same first answer, so that it waits for the same outcome. */
    private void await(CompletableFuture<Answer> outcome, Consumer<Answer> then) {
        var unused =
                outcome.whenComplete(
                        (answer, problem) -> {
                            if (problem == null) {
                                then.accept(answer);
                            } else {
                                noOutcome(problem);
                            }
                        });
    }

    private void noOutcome(Throwable problem) {
        Throwable cause = problem instanceof CompletionException ? problem.getCause() : problem;
        if (cause instanceof GroupUnavailableException) {
            unknown();
        } else {
            replies.reply(requestId, FailureFrames.of(problem));
        }
    }

    private void refuse(Answer.Rejected rejected) {
        Failure failure = failure(rejected);
        CompletableFuture<Failure> hinted = postCommitActions.hinted(failure, command);
        if (hinted == null) {
            replies.reply(requestId, failure);
        } else {
            var unused =
                    hinted.whenComplete(
                            (better, problem) ->
                                    replies.reply(requestId, problem == null ? better : failure));
        }
    }

    private Frame frame(Answer answer) {
        if (answer instanceof Answer.Granted g) {
            return messages.besides().isEmpty() ? withCache(g) : warned(g, notices(g, null));
        } else if (answer instanceof Answer.Warned w) {
            return warned(w.value(), notices(w.value(), w.warning()));
        } else if (answer instanceof Answer.Coded c) {
            return CountedAnswer.code(c.code(), notices(c.value(), c.warning()));
        } else if (answer instanceof Answer.Reserved r) {
            return new Reserved(
                    r.sequenceId(),
                    r.first(),
                    r.count(),
                    r.increment(),
                    r.validMillis(),
                    r.cache());
        } else if (answer instanceof Answer.Registered r) {
            return new Registered(r.registration());
        } else if (answer instanceof Answer.Done d) {
            return new Result(List.of(), List.of(), 0, notices(d.notices()));
        } else if (answer instanceof Answer.Created c) {
            return new Result(List.of(), List.of(), c.count(), List.of());
        } else if (answer instanceof Answer.Rejected r) {
            return failure(r);
        } else if (answer instanceof Answer.Moved) {
            return new Redirect(RedirectReason.MOVED, replica.group(), "");
        } else if (answer instanceof Answer.Busy) {
            return notReady();
        } else if (answer instanceof Answer.Expired) {
            return new Redirect(RedirectReason.EXPIRED, replica.group(), "");
        }
        return FailureFrames.of(new IllegalStateException("no frame for " + answer));
    }

    /**
     * Tells the driver that it may reserve blocks. For an atomic draw of several values, the stored
     * answer cannot say so, because replicas of released versions must store the same one. A wrong
     * hint is harmless: the state machine decides about each reservation.
     */
    private Frame withCache(Answer.Granted g) {
        Command asked = command.withoutUser();
        boolean several =
                g.count() > 1
                        && g.wrap() == null
                        && ((asked instanceof NextCommand byId && byId.atomic())
                                || (asked instanceof NextByNameCommand byName && byName.atomic()));
        SequenceInfo sequence =
                several ? replica.lastKnown(state -> state.sequenceInfo(g.sequenceId())) : null;
        return sequence != null
                        && !sequence.definition().ordered()
                        && g.count() <= sequence.definition().cache()
                ? new Reserved(
                        g.sequenceId(),
                        g.first(),
                        g.count(),
                        g.increment(),
                        0,
                        sequence.definition().cache())
                : granted(g, List.of());
    }

    private static Granted granted(Answer.Granted g, List<Notice> notices) {
        return new Granted(g.sequenceId(), g.first(), g.count(), g.increment(), g.wrap(), notices);
    }

    /** Returns the reply for values with a warning. Statements and NumberFor get a row. */
    private Frame warned(Answer.Granted values, List<Notice> notices) {
        Command asked = command.withoutUser();
        if (asked instanceof NextCommand
                || asked instanceof NextByNameCommand
                || asked instanceof SetValueCommand) {
            return granted(values, notices);
        }
        return CountedAnswer.result("value", values.first(), notices);
    }

    private Redirect notReady() {
        return new Redirect(RedirectReason.NOT_READY, replica.group(), "");
    }

    /** The number of a known key has the increment 0. */
    private List<Notice> notices(Answer.Granted value, @Nullable NoticeText warning) {
        List<Notice> all = warning == null ? messages.besides() : notices(List.of(warning));
        return value.increment() != 0 || all.isEmpty()
                ? all
                : all.stream().filter(notice -> !notice.equals(Execute.NEW_KEY)).toList();
    }

    private List<Notice> notices(List<NoticeText> texts) {
        return Stream.concat(
                        texts.stream()
                                .map(
                                        t ->
                                                new Notice(
                                                        t.sqlState(),
                                                        ReplicatedTexts.reword(
                                                                messages.of(t.message())))),
                        messages.besides().stream())
                .toList();
    }

    private Failure failure(Answer.Rejected r) {
        return FailureFrames.of(r, messages.of(r.message()));
    }

    /**
     * Holds the request until the group has a leader, so that the client need not poll. A command
     * that older nodes may not decode is redirected instead, because it needs a check before each
     * proposal.
     */
    @Override
    public void notLeader() {
        if (repeats && !waited && proposed.feature() == Feature.BASE) {
            waited = true;
            if (replica.awaitLeader(() -> replica.propose(this))) {
                return;
            }
        }
        replies.reply(
                requestId,
                new Redirect(RedirectReason.NOT_LEADER, replica.group(), replica.leaderHint()));
    }

    @Override
    public void unknown() {
        replies.reply(
                requestId,
                FailureFrames.unknown(
                        "group " + replica.group() + " lost its leader before it answered"));
    }

    @Override
    public void overloaded() {
        replies.reply(
                requestId,
                FailureFrames.overloaded(
                        "too many requests are waiting for group " + replica.group()));
    }
}
