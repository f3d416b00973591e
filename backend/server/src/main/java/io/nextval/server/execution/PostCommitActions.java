package io.nextval.server.execution;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.transaction.TwoPhaseCommitCoordinator;
import io.nextval.server.command.Advance;
import io.nextval.server.command.Command;
import io.nextval.server.command.SetQuota;
import io.nextval.server.command.Target;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.execution.errors.NearestNames;
import io.nextval.server.state.Answer;
import io.nextval.server.state.GroupState;
import io.nextval.sql.SqlState;
import io.nextval.wire.Failure;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** What may be left to do after a command was applied, before its client is answered. */
final class PostCommitActions {

    private final TwoPhaseCommitCoordinator coordinator;
    private final NearestNames names;
    private final NodeRemovalWaiter nodeRemovalWaiter;
    private final HeldAnswers held = new HeldAnswers();

    PostCommitActions(ClusterView view, NearestNames names) {
        this.coordinator = view.coordinator();
        this.names = names;
        this.nodeRemovalWaiter =
                new NodeRemovalWaiter(view.replicas().get(GroupState.CATALOG_GROUP));
    }

    /** The outcome of a task, for each ticket that was given it. */
    CompletableFuture<Answer> outcome(Answer.Started started) {
        return coordinator.await(started.taskId());
    }

    /**
     * The end of what a removal began, see {@link NodeRemovalWaiter#end}; null for other commands.
     */
    @Nullable CompletableFuture<Answer> end(Command command, Answer answer) {
        Command asked = command instanceof Command.As as ? as.command() : command;
        return asked instanceof Command.RemoveNode remove && answer instanceof Answer.Done
                ? nodeRemovalWaiter.end(remove.node(), answer)
                : null;
    }

    /** See {@link HeldAnswers#hold}. */
    boolean hold(Answer.Held answer, GroupReplica replica, Consumer<Answer> to) {
        return held.hold(answer, replica, to);
    }

    /** A failure that a hint may help with, completed by one; null for any other. */
    @Nullable CompletableFuture<Failure> hinted(Failure failure, Command command) {
        Target sequence =
                failure.sqlState().equals(SqlState.UNDEFINED_TABLE)
                        ? sequenceOf(command, failure)
                        : null;
        return sequence == null ? null : names.hinted(failure, sequence.schema(), sequence.name());
    }

    /** The sequence that the command names; of several, the one that the failure tells of. */
    private static @Nullable Target sequenceOf(Command command, Failure failure) {
        if (command instanceof Command.As as) {
            return sequenceOf(as.command(), failure);
        } else if (command instanceof Command.ForDatabase of) {
            return sequenceOf(of.command(), failure);
        } else if (command instanceof Command.UseSequence c) {
            return new Target(c.schema(), c.name());
        } else if (command instanceof Command.BeginTask begin) {
            for (Target sequence : begin.task().namedSequences()) {
                if (failure.message().contains(sequence.name() + '"')) {
                    return sequence;
                }
            }
        } else if (command instanceof Command.NextByName c) {
            return new Target(c.schema(), c.name());
        } else if (command instanceof Command.AddKeys c) {
            return new Target(c.schema(), c.name());
        } else if (command instanceof Advance c) {
            return new Target(c.schema(), c.name());
        } else if (command instanceof SetQuota c) {
            return new Target(c.schema(), c.name());
        } else if (command instanceof Command.NumberFor c) {
            return new Target(c.schema(), c.name());
        } else if (command instanceof Command.SetValue c) {
            return new Target(c.schema(), c.name());
        } else if (command instanceof Command.AlterSequence c) {
            return new Target(c.schema(), c.name());
        } else if (command instanceof Command.DropSequence c) {
            return new Target(c.schema(), c.name());
        } else if (command instanceof Command.CommentSequence c) {
            return new Target(c.schema(), c.name());
        } else if (command instanceof Command.Reserve c) {
            return new Target(c.schema(), c.name());
        } else if (command instanceof Command.GrantOnSequence c) {
            return new Target(c.schema(), c.name());
        } else if (command instanceof Command.SetSequenceOwner c) {
            return new Target(c.schema(), c.name());
        }
        return null;
    }
}
