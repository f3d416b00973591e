package io.nextval.server.execution.statements.select;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.reads.GroupReads;
import io.nextval.server.cluster.reads.NameLookup;
import io.nextval.server.command.AdvanceCommand;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.execution.context.PlanningContext;
import io.nextval.server.execution.context.Schemas;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.execution.errors.PermissionErrors;
import io.nextval.server.execution.expressions.ArgumentEvaluator;
import io.nextval.server.execution.expressions.ExpressionTyper;
import io.nextval.server.execution.statements.ddl.CommandPlanner;
import io.nextval.server.execution.statements.reply.AnswerMessages;
import io.nextval.server.execution.statements.reply.CountedAnswer;
import io.nextval.server.execution.statements.reply.ObservedReplies;
import io.nextval.server.execution.statements.reply.Outcome;
import io.nextval.server.query.run.Actor;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.ForwardSetval;
import io.nextval.wire.Execute;
import io.nextval.wire.Frame;
import io.nextval.wire.Granted;
import io.nextval.wire.Program;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Result;
import io.nextval.wire.Ticket;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ProgramKind;
import io.nextval.wire.program.ResultColumn;
import io.nextval.wire.program.RowSource;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Executes PostgreSQL's forward-only idioms of {@code setval} as {@code advance}. Thread-safe;
 * never blocks.
 *
 * <p>The sequence is read first, but only the log command moves it, and that command never moves it
 * backward, whatever was drawn since the read. The idioms compare numbers, whereas {@code advance}
 * follows the sequence's own values, so both agree only for a sequence that counts up by 1 and does
 * not cycle. Any other is refused.
 */
public final class ForwardSetvalStatement {
    private static final String VALUE = "the value of setval";

    private final ClusterView view;
    private final GroupReads reads;

    public ForwardSetvalStatement(ClusterView view) {
        this.view = view;
        this.reads = new GroupReads(view);
    }

    public static Program plan(ForwardSetval set, String sessionSchema, Schemas schemas)
            throws SqlException {
        String[] types = new String[set.parameterCount()];
        Arrays.fill(types, "text");
        ExpressionTyper typer = ExpressionTyper.ofArguments(types);
        ColumnSource unused = typer.argument(set.value(), "int8", VALUE);
        Expression bound = set.bound();
        if (bound != null) {
            unused = typer.argument(bound, "int8", VALUE);
        }
        String schema = schemas.of(set.sequence(), sessionSchema, Schemas.Use.FUNCTION).name();
        return new Program(
                ProgramKind.COMMAND,
                "SELECT",
                Slots.of(schema, set.sequence().name()),
                List.of(types),
                List.of(),
                List.of(new ProgramColumn(set.label(), "int8", new ColumnSource.Opaque())),
                List.of(),
                RowSource.SINGLE,
                List.of(),
                List.of());
    }

    public Outcome outcome(
            ForwardSetval set,
            Execute request,
            ArgumentEvaluator arguments,
            PlanningContext context)
            throws SqlException {
        Ticket ticket = request.ticket();
        if (ticket == null) {
            throw Errors.error(
                    SqlState.PROTOCOL_VIOLATION, "a command requires a request id", "", 0);
        }
        Long value = (Long) arguments.argument(set.value(), "int8", VALUE);
        Expression bound = set.bound();
        if (bound != null && !Objects.equals(value, arguments.argument(bound, "int8", VALUE))) {
            throw refused("setval with another value than that of its condition");
        }
        String schema =
                context.schemas().of(set.sequence(), request.schema(), Schemas.Use.FUNCTION).name();
        if (view.slots().isEmpty()) {
            return new Outcome.Answered(new Redirect(RedirectReason.NOT_READY, 0, ""));
        }
        // The read follows a moved slot. The command does not: a retry needs its recorded answer.
        Call call = new Call(set, value, ticket, request.group(), context.actor());
        SequenceName name = new SequenceName(schema, set.sequence().name());
        return new Outcome.Later(reads.named(name, NameLookup.INFO).thenApply(call::outcome));
    }

    private static SqlException refused(String what) {
        return Errors.error(
                SqlState.FEATURE_NOT_SUPPORTED, what + " is not supported", ForwardSetval.HINT, 0);
    }

    /** One execution, with its evaluated argument. */
    private record Call(
            ForwardSetval set, @Nullable Long value, Ticket ticket, int group, Actor actor) {
        Outcome outcome(Optional<SequenceInfo> found) {
            try {
                return advance(
                        found.orElseThrow(
                                () ->
                                        Errors.error(
                                                SqlState.UNDEFINED_TABLE,
                                                "relation \""
                                                        + AnswerMessages.shown(set.sequence())
                                                        + "\" does not exist",
                                                "",
                                                0)));
            } catch (SqlException e) {
                return new Outcome.Answered(FailureFrames.of(e));
            }
        }

        private Outcome advance(SequenceInfo info) throws SqlException {
            if (!actor.may(Privileges.SELECT, info)) {
                throw PermissionErrors.sequence(info.name());
            } else if (info.counters() != null) {
                throw refused("this form of setval on a sequence with series or dates");
            } else if (info.definition().increment() != 1 || info.definition().cycle()) {
                throw refused(
                        "this form of setval on a sequence with CYCLE or an increment other than 1");
            }
            boolean ahead = value != null && value > info.lastValue();
            if (!ahead && set.bound() != null) {
                return new Outcome.Answered(noRow());
            }
            long target = value != null && ahead ? value : info.lastValue();
            AdvanceCommand command =
                    new AdvanceCommand(ticket, info.schema(), info.name(), target, "setval");
            return new Outcome.Shown(
                    new Outcome.Proposed(
                            group, CommandPlanner.by(actor, command), AnswerMessages.NONE),
                    replies -> new ObservedReplies(replies, frame -> shown(frame, target)));
        }

        /** If draws have passed the value since the read, the condition no longer holds. */
        private Frame shown(Frame frame, long target) {
            if (frame instanceof Granted last) {
                return set.bound() != null && last.first() != target
                        ? noRow()
                        : CountedAnswer.result(set.label(), last.first(), List.of());
            }
            return frame instanceof Result done
                    ? CountedAnswer.result(set.label(), null, done.notices())
                    : frame;
        }

        private Result noRow() {
            return new Result(
                    List.of(new ResultColumn(set.label(), "int8")), List.of(), -1, List.of());
        }
    }
}
