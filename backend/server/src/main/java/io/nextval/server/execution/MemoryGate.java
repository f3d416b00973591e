package io.nextval.server.execution;

import io.nextval.server.command.AddKeysCommand;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.AsUserCommand;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CommentSequenceCommand;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.ForDatabaseCommand;
import io.nextval.server.command.GrantOnSequenceCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NextCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.RestoreAccountsCommand;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.SequenceInfo;

import org.jspecify.annotations.Nullable;

/**
 * Tells which commands would grow a group's data. Stateless.
 *
 * <p>No budget can be written to the log while a node may be of an older version, and a dead node
 * prolongs that for as long as it stays dead. Meanwhile a leader whose own heap is full keeps such
 * commands out of the log. It answers as if it were overloaded, since it cannot tell whether an
 * earlier attempt with the same ticket was applied.
 */
final class MemoryGate {
    private MemoryGate() {}

    /** Needs the state's lock; only for a node that is full. */
    static boolean grows(Command command, GroupState state) {
        if (command instanceof AsUserCommand as) {
            return grows(as.command(), state);
        } else if (command instanceof ForDatabaseCommand asked) {
            return grows(asked.command(), state);
        } else if (command instanceof OnCounterCommand counter) {
            return counter.command() instanceof NextByNameCommand;
        } else if (command instanceof NextCommand next) {
            return keepsAccounts(state.sequenceInfo(next.sequenceId()));
        } else if (command instanceof NextByNameCommand next) {
            return keepsAccounts(state.sequenceInfo(next.schema(), next.name()));
        } else if (command instanceof CreateSequenceCommand create) {
            return state.sequenceInfo(create.schema(), create.name()) == null;
        } else if (command instanceof CommentSequenceCommand comment) {
            return comment.comment() != null;
        } else if (command instanceof GrantOnSequenceCommand grant) {
            return !grant.revoke();
        } else if (command instanceof BeginTaskCommand begin) {
            return begin.task() instanceof Task.CreateSequences;
        }
        return command instanceof AddKeysCommand
                || command instanceof AdvanceCountersCommand
                || command instanceof RestoreAccountsCommand;
    }

    private static boolean keepsAccounts(@Nullable SequenceInfo sequence) {
        return sequence != null && sequence.definition().accounts();
    }
}
