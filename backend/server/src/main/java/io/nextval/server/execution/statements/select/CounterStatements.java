package io.nextval.server.execution.statements.select;

import io.nextval.jdbc.values.Casts;
import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.reads.GroupReads;
import io.nextval.server.cluster.reads.NameLookup;
import io.nextval.server.command.Command;
import io.nextval.server.command.CounterKeyCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.endpoint.binary.ClientInfo;
import io.nextval.server.execution.context.Actors;
import io.nextval.server.execution.context.Schemas;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.execution.errors.PermissionErrors;
import io.nextval.server.execution.expressions.ArgumentEvaluator;
import io.nextval.server.execution.expressions.ComputedArguments;
import io.nextval.server.execution.expressions.ResultExpression;
import io.nextval.server.execution.statements.ddl.CommandPlanner;
import io.nextval.server.execution.statements.reply.AnswerMessages;
import io.nextval.server.execution.statements.reply.CountedAnswer;
import io.nextval.server.execution.statements.reply.ObservedReplies;
import io.nextval.server.execution.statements.reply.Outcome;
import io.nextval.server.query.run.Actor;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.Secret;
import io.nextval.sql.statement.CounterArguments;
import io.nextval.sql.statement.CounterCall;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.NamedArgument;
import io.nextval.sql.statement.SequenceReference;
import io.nextval.wire.Execute;
import io.nextval.wire.Frame;
import io.nextval.wire.Granted;
import io.nextval.wire.Program;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Reserved;
import io.nextval.wire.Result;
import io.nextval.wire.SequenceRef;
import io.nextval.wire.Ticket;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ProgramKind;
import io.nextval.wire.program.ResultColumn;
import io.nextval.wire.program.RowSource;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * Compiles and executes a {@link CounterCall}. Thread-safe; never blocks.
 *
 * <p>The driver needs to know nothing about counters. To it, a draw without a key is a command with
 * a request id, a draw with a key is a query like {@code number_for}, and a preview is a query that
 * any node answers.
 */
public final class CounterStatements {
    private static final int PEEKING = Privileges.USAGE | Privileges.SELECT;

    private final ClusterView view;
    private final GroupReads reads;
    private final Actors actors;

    public CounterStatements(ClusterView view) {
        this.view = view;
        this.reads = new GroupReads(view);
        this.actors = new Actors(view);
    }

    /** What a driver does with the call; it asks for the sequence's name if that is missing. */
    public static Program program(
            CounterCall call, String sessionSchema, Map<Integer, String> names, Schemas schemas)
            throws SqlException {
        String[] types = new String[call.parameterCount()];
        Arrays.fill(types, "text");
        ComputedArguments.type(call, types);
        String type =
                call.around() == null
                        ? type(call)
                        : ResultExpression.type(call.around(), type(call), types).type();
        for (int i = 0; i < call.values().size(); i++) {
            if (call.values().get(i) instanceof Expression.Parameter parameter) {
                types[parameter.index() - 1] = i == 0 ? "int8" : "bool";
            }
        }
        if (call.sequence() instanceof SequenceReference.Argument name
                && !names.containsKey(name.parameter())) {
            return program(
                    ProgramKind.ROWS, 0, types, List.of(name.parameter()), List.of(), List.of());
        }
        QualifiedName name = SelectPlanner.name(call.sequence(), names);
        String schema = schemas.of(name, sessionSchema, Schemas.Use.FUNCTION).name();
        int slot = Slots.of(schema, name.name());
        boolean keyed = call.key() != null;
        // A driver recognises a draw by the sequence that its program lists.
        boolean draws =
                !call.function().onlyReads() && call.function() != CounterCall.Function.SETVAL;
        return program(
                keyed || call.function().onlyReads() ? ProgramKind.QUERY : ProgramKind.COMMAND,
                slot,
                types,
                List.of(),
                List.of(new ProgramColumn(call.label(), type, new ColumnSource.Opaque())),
                draws ? List.of(new SequenceRef(schema, name.name(), slot)) : List.of());
    }

    private static Program program(
            ProgramKind kind,
            int slot,
            String[] types,
            List<Integer> names,
            List<ProgramColumn> columns,
            List<SequenceRef> sequences) {
        return new Program(
                kind,
                "SELECT",
                slot,
                List.of(types),
                names,
                columns,
                sequences,
                RowSource.SINGLE,
                List.of(),
                List.of());
    }

    private static String type(CounterCall call) {
        return call.function().returnsCode() || call.function() == CounterCall.Function.SECRET_OF
                ? "text"
                : "int8";
    }

    /** The counter that the named arguments of a call select. */
    static CounterChoice choice(List<NamedArgument> named, List<@Nullable Object> parameters)
            throws SqlException {
        return new CounterChoice(
                CounterArguments.series(named, parameters),
                CounterArguments.day(named, parameters));
    }

    public Outcome execute(CounterCall call, Execute request, ClientInfo client) {
        try {
            QualifiedName written =
                    SelectPlanner.name(call.sequence(), ReferenceCheck.texts(request.parameters()));
            SequenceName name =
                    new SequenceName(Schemas.nameOf(written, request.schema()), written.name());
            CounterChoice choice = choice(call.named(), request.parameters());
            ResultExpression around =
                    call.around() == null
                            ? null
                            : new ResultExpression(
                                    call.around(),
                                    type(call),
                                    call.parameterCount(),
                                    new ArgumentEvaluator(
                                            request, client, view.clock(), call.parameterCount()));
            Actor actor = actors.of(client.sessionUser());
            int group =
                    request.ticket() != null
                            ? request.group()
                            : Slots.owner(view.slots(), Slots.of(name.schema(), name.name()));
            boolean peeks = call.function().onlyReads();
            if (peeks ? group < 0 : view.replica(group) == null) {
                return new Outcome.Answered(
                        new Redirect(RedirectReason.NOT_READY, Math.max(group, 0), ""));
            } else if (peeks) {
                return new Outcome.Later(
                        read(name, reader(call, choice, request, actor))
                                .thenApply(
                                        frame -> new Outcome.Answered(shown(call, around, frame))));
            }
            AnswerMessages messages = AnswerMessages.of(written, request.schema());
            if (call.key() != null && call.label().equals(Execute.NEW_KEY_LABEL)) {
                messages = messages.and(Execute.NEW_KEY);
            }
            return new Outcome.Shown(
                    new Outcome.Proposed(
                            group, command(call, name, choice, request, actor), messages),
                    replies -> new ObservedReplies(replies, frame -> shown(call, around, frame)));
        } catch (CommandFormatException e) {
            return new Outcome.Answered(
                    FailureFrames.of(
                            SqlState.INVALID_PARAMETER_VALUE, String.valueOf(e.getMessage())));
        } catch (SqlException e) {
            return new Outcome.Answered(FailureFrames.of(e));
        }
    }

    private Command command(
            CounterCall call, SequenceName name, CounterChoice choice, Execute request, Actor actor)
            throws SqlException {
        boolean asCode = call.function().returnsCode();
        String key = CounterArguments.key(call.named(), request.parameters());
        if (key != null) {
            return new CounterKeyCommand(
                    choice,
                    asCode,
                    new NumberForCommand(
                            actor.userId(),
                            actor.superuser(),
                            name.schema(),
                            name.name(),
                            key,
                            false));
        }
        Ticket ticket = request.ticket();
        if (ticket == null) {
            throw Errors.error(
                    SqlState.PROTOCOL_VIOLATION, "a command requires a request id", "", 0);
        }
        Command.Ticketed command =
                call.function() == CounterCall.Function.SETVAL
                        ? new SetValueCommand(
                                ticket,
                                name.schema(),
                                name.name(),
                                AccountStatements.number(
                                        AccountStatements.value(
                                                call.values().get(0), request.parameters())),
                                flag(
                                        AccountStatements.value(
                                                call.values().get(1), request.parameters())))
                        : new NextByNameCommand(ticket, name.schema(), name.name(), 1, true);
        return CommandPlanner.by(actor, new OnCounterCommand(choice, asCode, command));
    }

    private static boolean flag(Object value) throws SqlException {
        try {
            return Boolean.TRUE.equals(Casts.to(value, "bool", ZoneOffset.UTC));
        } catch (SQLException e) {
            throw Errors.error(e.getSQLState(), String.valueOf(e.getMessage()), "", 0);
        }
    }

    private BiFunction<GroupState, SequenceInfo, Frame> reader(
            CounterCall call, CounterChoice choice, Execute request, Actor actor)
            throws SqlException {
        String code = CounterArguments.code(call.named(), request.parameters());
        if (code != null) {
            return (state, info) -> numberOf(state, info, choice.series(), code, actor);
        }
        return call.function() == CounterCall.Function.SECRET_OF
                ? (state, info) -> secretOf(info, actor)
                : (state, info) -> peek(state, info, choice, actor);
    }

    private static Frame numberOf(
            GroupState state, SequenceInfo info, String series, String code, Actor actor) {
        if (!actor.may(Privileges.SELECT, info)) {
            return FailureFrames.of(PermissionErrors.sequence(info.name()));
        }
        Answer answer = state.counters().numberOf(info.id(), series, code);
        return answer instanceof Answer.Rejected
                ? previewed(answer)
                : value(answer instanceof Answer.Granted number ? (Long) number.first() : null);
    }

    private static Frame secretOf(SequenceInfo info, Actor actor) {
        if (!actor.mayDump() && actor.userId() != info.owner()) {
            return FailureFrames.of(
                    SqlState.INSUFFICIENT_PRIVILEGE, "must be owner of sequence " + info.name());
        }
        Secret secret = info.definition().numbering().secret();
        return value(secret.isNone() ? null : secret.hex());
    }

    /** A row without its column, which {@link #shown} adds. */
    private static Frame value(@Nullable Object value) {
        return new Result(List.of(), List.of(Collections.singletonList(value)), -1, List.of());
    }

    private CompletableFuture<Frame> read(
            SequenceName name, BiFunction<GroupState, SequenceInfo, Frame> reader) {
        return reads.named(
                        name,
                        (state, sequence) -> {
                            SequenceInfo info = NameLookup.INFO.find(state, sequence);
                            return info == null ? null : reader.apply(state, info);
                        })
                .thenApply(
                        frame -> frame.orElseGet(() -> previewed(Refusals.unknownRelation(name))));
    }

    private Frame peek(GroupState state, SequenceInfo info, CounterChoice choice, Actor actor) {
        return actor.may(PEEKING, info)
                ? previewed(
                        state.counters()
                                .peek(
                                        info.id(),
                                        Today.addTo(
                                                choice,
                                                info.definition().numbering(),
                                                view.clock().now())))
                : FailureFrames.of(PermissionErrors.sequence(info.name()));
    }

    private static Frame previewed(Answer answer) {
        return Today.explained(answer) instanceof Answer.Rejected refusal
                ? FailureFrames.of(refusal, refusal.message())
                : CountedAnswer.code(((Answer.Coded) answer).code(), List.of());
    }

    private static Frame shown(CounterCall call, @Nullable ResultExpression around, Frame frame) {
        Frame shown = shown(call, frame);
        if (around == null || !(shown instanceof Result row)) {
            return shown;
        }
        try {
            return new Result(
                    List.of(new ResultColumn(call.label(), around.type())),
                    List.of(Collections.singletonList(around.around(row.rows().get(0).get(0)))),
                    -1,
                    row.notices());
        } catch (SqlException e) {
            return FailureFrames.of(e);
        }
    }

    /** Turns a group's response into the row of the call. */
    private static Frame shown(CounterCall call, Frame frame) {
        if (frame instanceof Granted granted) {
            return CountedAnswer.result(call.label(), granted.first(), List.of());
        } else if (frame instanceof Reserved cached) {
            return CountedAnswer.result(call.label(), cached.first(), List.of());
        } else if (frame instanceof Result row) {
            return new Result(
                    List.of(new ResultColumn(call.label(), type(call))),
                    row.rows(),
                    -1,
                    row.notices());
        }
        return call.key() == null ? frame : KeyColumn.retriable(frame);
    }
}
