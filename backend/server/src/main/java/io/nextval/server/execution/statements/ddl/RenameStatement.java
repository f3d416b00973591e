package io.nextval.server.execution.statements.ddl;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.transaction.TransferDeadline;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.execution.context.PlanningContext;
import io.nextval.server.execution.context.Schemas;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.execution.errors.PermissionErrors;
import io.nextval.server.execution.statements.reply.AnswerMessages;
import io.nextval.server.execution.statements.reply.ObservedReplies;
import io.nextval.server.execution.statements.reply.Outcome;
import io.nextval.server.query.run.Actor;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.SchemaInfo;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.RenameSequence;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Retry;
import io.nextval.wire.Ticket;

import java.util.function.UnaryOperator;

/**
 * Turns RENAME TO and SET SCHEMA into a cross-group transaction. Thread-safe; never blocks.
 *
 * <p>A retry must get the answer of its first attempt, even if the schema was dropped or a
 * privilege revoked in between. Only the catalog's log knows that answer. So a statement that fails
 * here is proposed too, with a schema id that does not exist. The catalog then repeats the first
 * answer if there is one. Otherwise it reports the unknown schema and changes nothing, and the
 * client gets the real reason instead.
 */
public final class RenameStatement {
    private static final long NO_SCHEMA = Long.MAX_VALUE;

    private final ClusterView view;
    private final RenameSequence rename;
    private final String sessionSchema;
    private final Target from;
    private final Target to;

    /**
     * @param sessionSchema the schema of an unqualified name
     */
    public RenameStatement(ClusterView view, RenameSequence rename, String sessionSchema) {
        this.view = view;
        this.rename = rename;
        this.sessionSchema = sessionSchema;
        this.from = target(rename.name());
        this.to = target(rename.newName());
    }

    private Target target(QualifiedName name) {
        return new Target(Schemas.nameOf(name, sessionSchema), name.name());
    }

    /**
     * Plans the rename.
     *
     * @param context has the catalog's current schemas and privileges
     */
    public Outcome outcome(Ticket ticket, int group, PlanningContext context) {
        CommandPlanner.Planned planned = new CommandPlanner.Planned(group, context.actor());
        try {
            context.schemas().of(rename.name(), sessionSchema, Schemas.Use.ALTER);
        } catch (SqlException e) {
            return unlessAnswered(
                    rename.ifExists() ? missing() : FailureFrames.of(e), ticket, planned);
        }
        try {
            SchemaInfo schema =
                    context.schemas().of(rename.newName(), sessionSchema, Schemas.Use.CREATE);
            if (!context.actor().may(Privileges.CREATE, schema)) {
                throw PermissionErrors.schema(schema.name());
            }
            return shown(proposed(schema.id(), ticket, planned), frame -> frame);
        } catch (SqlException e) {
            return refused(e, ticket, planned);
        }
    }

    /** As in PostgreSQL, a problem with the sequence is reported before one with the schema. */
    private Outcome refused(SqlException ofSchema, Ticket ticket, CommandPlanner.Planned planned) {
        int slot = Slots.of(from.schema(), from.name());
        GroupReplica source = view.replica(Slots.owner(view.slots(), slot));
        Outcome again =
                new Outcome.Answered(new Redirect(RedirectReason.NOT_READY, planned.group(), ""));
        if (source == null) {
            return again;
        }
        return new Outcome.Later(
                source.read(
                        state ->
                                Slots.owner(state.ownedSlots(), slot) == state.group()
                                        ? unlessAnswered(
                                                firstProblem(state, planned.actor(), ofSchema),
                                                ticket,
                                                planned)
                                        : again));
    }

    private Frame firstProblem(GroupState source, Actor actor, SqlException ofSchema) {
        SequenceInfo sequence = source.sequenceInfo(from.schema(), from.name());
        if (sequence == null) {
            return missing();
        }
        return FailureFrames.of(
                actor.owns(sequence.owner())
                        ? ofSchema
                        : PermissionErrors.ownerOfSequence(from.name()));
    }

    private Frame missing() {
        return rename.ifExists()
                ? UserStatements.skipped(rename.name())
                : FailureFrames.of(
                        SqlState.UNDEFINED_TABLE,
                        "relation \"" + AnswerMessages.shown(rename.name()) + "\" does not exist");
    }

    /** Replies with {@code reply}, unless an earlier attempt of the request has an answer. */
    private Outcome unlessAnswered(Frame reply, Ticket ticket, CommandPlanner.Planned planned) {
        UnaryOperator<Frame> explained =
                frame ->
                        frame instanceof Failure failure
                                        && failure.sqlState().equals(SqlState.UNDEFINED_SCHEMA)
                                ? reply
                                : frame;
        return shown(proposed(NO_SCHEMA, ticket, planned), explained);
    }

    private static Outcome shown(Outcome outcome, UnaryOperator<Frame> explained) {
        return new Outcome.Shown(
                outcome,
                replies -> new ObservedReplies(replies, frame -> explained.apply(late(frame))));
    }

    /** The catalog reports every abort as a lack of memory, and its released texts are frozen. */
    private static Frame late(Frame frame) {
        return frame instanceof Failure failure
                        && failure.sqlState().equals(SqlState.PROGRAM_LIMIT)
                        && TransferDeadline.caused(failure.message())
                ? new Failure(
                        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                        Retry.NEVER,
                        failure.message(),
                        "Nothing was changed, and the sequence keeps its name.",
                        "Run \"nextval status\", and repeat the statement when it shows no problem.",
                        0)
                : frame;
    }

    private Outcome proposed(long schemaId, Ticket ticket, CommandPlanner.Planned planned) {
        Task task =
                new Task.RenameSequence(from, to, schemaId, rename.ifExists(), rename.setsSchema());
        return planned.proposed(
                new BeginTaskCommand(ticket, task), AnswerMessages.of(rename, sessionSchema));
    }
}
