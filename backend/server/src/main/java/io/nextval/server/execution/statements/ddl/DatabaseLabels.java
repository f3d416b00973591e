package io.nextval.server.execution.statements.ddl;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.command.Command;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.ForDatabaseCommand;
import io.nextval.server.command.value.Target;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.ForDatabase;
import io.nextval.sql.statement.Statement;

/**
 * Keeps the label of a database from moving back or dropping a sequence that has issued numbers.
 * Current drivers record no label when they draw, so a driver of 0.8.0 would seem to be the only
 * user. Stateless.
 */
public final class DatabaseLabels {
    /** The label that current drivers send with a change. No sequence records it. */
    private static final String NEVER_RECORDED = "a wrapping URL";

    private DatabaseLabels() {}

    /**
     * Removes the label from a CREATE with {@code NO CACHE ORDER} if the sequence exists and is not
     * strict, so that it fails. The command alone does not show that the statement names a kind.
     */
    public static Command.Ticketed unlessOtherKind(
            Statement statement, Command.Ticketed command, ClusterView view, int group) {
        GroupReplica replica = view.replica(group);
        if (replica != null
                && statement instanceof ForDatabase of
                && of.statement() instanceof CreateSequence create
                && Long.valueOf(1).equals(create.options().cache())
                && Boolean.TRUE.equals(create.options().ordered())
                && command instanceof ForDatabaseCommand labelled
                && labelled.command() instanceof CreateSequenceCommand plain
                && !plain.ifNotExists()) {
            SequenceInfo existing =
                    replica.lastKnown(state -> state.sequenceInfo(plain.schema(), plain.name()));
            return existing != null && existing.definition().leaderBlocks() ? plain : command;
        }
        return command;
    }

    /** Returns the command to propose. */
    public static Command.Ticketed distrusted(
            Command.Ticketed command, ClusterView view, int group) {
        GroupReplica replica = view.replica(group);
        Target target = command.target();
        if (target == null
                || !(command instanceof ForDatabaseCommand labelled)
                || labelled.command() instanceof CreateSequenceCommand) {
            return command;
        }
        if (replica == null) {
            return new ForDatabaseCommand(NEVER_RECORDED, labelled.command());
        }
        SequenceInfo sequence =
                replica.lastKnown(state -> state.sequenceInfo(target.schema(), target.name()));
        boolean hasIssued =
                sequence != null
                        && (sequence.isCalled()
                                || sequence.lastValue() != sequence.definition().start()
                                || (sequence.counters() != null
                                        && sequence.counters().count() > 0));
        return hasIssued ? new ForDatabaseCommand(NEVER_RECORDED, labelled.command()) : command;
    }
}
