package io.nextval.server.execution;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.transaction.TwoPhaseCommitCoordinator;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.RemoveNodeCommand;
import io.nextval.server.command.value.Target;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.execution.errors.NearestNames;
import io.nextval.server.execution.statements.select.Today;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Failure;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The work between applying a command and answering its client: waiting for a transaction, a
 * removal or leases, and adding hints. Thread-safe.
 */
final class PostCommitActions {

    private final TwoPhaseCommitCoordinator coordinator;
    private final NearestNames names;
    private final NodeRemovalWaiter nodeRemovalWaiter;
    private final HeldAnswers held = new HeldAnswers();
    private final Today today;

    PostCommitActions(ClusterView view, NearestNames names) {
        this.coordinator = view.coordinator();
        this.names = names;
        this.today = new Today(view.clock());
        this.nodeRemovalWaiter =
                new NodeRemovalWaiter(view.replicas().get(GroupState.CATALOG_GROUP));
    }

    /** The outcome of a cross-group transaction; retries of the request share it. */
    CompletableFuture<Answer> outcome(Answer.Started started) {
        return coordinator.await(started.taskId());
    }

    /** Waits for a node removal, see {@link NodeRemovalWaiter#end}; null for other commands. */
    @Nullable CompletableFuture<Answer> end(Command command, Answer answer) {
        Command asked = command.withoutUser();
        return asked instanceof RemoveNodeCommand remove && answer instanceof Answer.Done
                ? nodeRemovalWaiter.end(remove.node(), answer)
                : null;
    }

    /** Dates the commands that a group has answered with {@link Answer.NeedsDate}. */
    Today today() {
        return today;
    }

    /** See {@link HeldAnswers#hold}. */
    boolean hold(Answer.Held answer, GroupReplica replica, Consumer<Answer> to) {
        return held.hold(answer, replica, to);
    }

    /** The failure with a hint at a similar name; null if no hint applies. */
    @Nullable CompletableFuture<Failure> hinted(Failure failure, Command command) {
        Target sequence =
                failure.sqlState().equals(SqlState.UNDEFINED_TABLE)
                        ? sequenceOf(command, failure)
                        : null;
        return sequence == null ? null : names.hinted(failure, sequence.schema(), sequence.name());
    }

    /** The sequence that the command names; of several, the one that the failure mentions. */
    private static @Nullable Target sequenceOf(Command command, Failure failure) {
        if (command.withoutUser() instanceof BeginTaskCommand begin) {
            for (Target sequence : begin.task().namedSequences()) {
                if (failure.message().contains(sequence.name() + '"')) {
                    return sequence;
                }
            }
        }
        return command.target();
    }
}
