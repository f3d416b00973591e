package io.nextval.server.execution.statements.select;

import io.nextval.rules.Per;
import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.reads.GroupReads;
import io.nextval.server.cluster.reads.NameLookup;
import io.nextval.server.command.AdvanceCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.EndDocumentsCommand;
import io.nextval.server.command.EndDocumentsCommand.By;
import io.nextval.server.command.EndNumbersCommand;
import io.nextval.server.command.ForgetNumbersCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.execution.context.PlanningContext;
import io.nextval.server.execution.context.Schemas;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.execution.errors.PermissionErrors;
import io.nextval.server.execution.expressions.ComputedArguments;
import io.nextval.server.execution.statements.ddl.CommandPlanner;
import io.nextval.server.execution.statements.reply.AnswerMessages;
import io.nextval.server.execution.statements.reply.CountedAnswer;
import io.nextval.server.execution.statements.reply.Outcome;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.AccountList;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AccountCall;
import io.nextval.sql.statement.AccountCall.Function;
import io.nextval.sql.statement.CounterArguments;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.NamedArgument;
import io.nextval.sql.statement.SequenceReference;
import io.nextval.wire.Execute;
import io.nextval.wire.Frame;
import io.nextval.wire.Notice;
import io.nextval.wire.Program;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Ticket;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ProgramKind;
import io.nextval.wire.program.RowSource;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Runs settle, void, forget and advance, which go through the log of the sequence's group, and
 * settled, which any node answers from its copy once that reflects all earlier commands.
 * Thread-safe.
 */
public final class AccountStatements {
    private static final int READING = Privileges.USAGE | Privileges.SELECT;

    private final ClusterView view;
    private final GroupReads reads;

    public AccountStatements(ClusterView view) {
        this.view = view;
        this.reads = new GroupReads(view);
    }

    /** What a driver does with the call; it asks for the sequence's name if that is missing. */
    public static Program program(
            AccountCall call, String sessionSchema, Map<Integer, String> names, Schemas schemas)
            throws SqlException {
        String[] types = new String[call.parameterCount()];
        Arrays.fill(types, "text");
        for (Expression number : call.numbers()) {
            if (number instanceof Expression.Parameter parameter) {
                types[parameter.index() - 1] = "int8";
            }
        }
        ComputedArguments.type(call, types);
        boolean named =
                !(call.sequence() instanceof SequenceReference.Argument argument)
                        || names.containsKey(argument.parameter());
        if (!named) {
            int name = ((SequenceReference.Argument) call.sequence()).parameter();
            return program(ProgramKind.ROWS, 0, types, List.of(name), List.of());
        }
        SequenceName sequence = sequence(call, sessionSchema, names, schemas);
        return program(
                call.function() == Function.SETTLED ? ProgramKind.QUERY : ProgramKind.COMMAND,
                Slots.of(sequence.schema(), sequence.name()),
                types,
                List.of(),
                List.of(new ProgramColumn(call.label(), "int8", new ColumnSource.Opaque())));
    }

    private static Program program(
            ProgramKind kind,
            int slot,
            String[] types,
            List<Integer> names,
            List<ProgramColumn> columns) {
        return new Program(
                kind,
                "SELECT",
                slot,
                List.of(types),
                names,
                columns,
                List.of(),
                RowSource.SINGLE,
                List.of(),
                List.of());
    }

    private static SequenceName sequence(
            AccountCall call, String sessionSchema, Map<Integer, String> names, Schemas schemas)
            throws SqlException {
        QualifiedName name = SelectPlanner.name(call.sequence(), names);
        String schema = schemas.of(name, sessionSchema, Schemas.Use.FUNCTION).name();
        return new SequenceName(schema, name.name());
    }

    /**
     * Runs the call.
     *
     * @throws SqlException 3F000 unknown schema, 42602 a bad name, 22004 a null, 22P02 no number,
     *     54000 a reason that is too long
     */
    public Outcome outcome(AccountCall call, Execute request, PlanningContext context)
            throws SqlException {
        List<@Nullable Object> parameters = request.parameters();
        SequenceName sequence =
                sequence(
                        call,
                        request.schema(),
                        ReferenceCheck.texts(parameters),
                        context.schemas());
        CounterChoice choice = CounterStatements.choice(call.named(), parameters);
        if (call.function() == Function.SETTLED) {
            return new Outcome.Later(
                    settled(call, sequence, choice, context).thenApply(Outcome.Answered::new));
        }
        Ticket ticket = request.ticket();
        if (ticket == null) {
            return new Outcome.Answered(
                    FailureFrames.of(
                            SqlState.PROTOCOL_VIOLATION, "a command requires a request id"));
        }
        requireDate(call, sequence, request.group(), context);
        Command.Ticketed command;
        try {
            command = command(call, ticket, sequence, parameters);
            if (!call.named().isEmpty() && !call.namesDocuments()) {
                command = new OnCounterCommand(choice, false, command);
            }
        } catch (CommandFormatException e) {
            throw CommandPlanner.tooLarge(e);
        }
        int asked = call.size();
        return new Outcome.Shown(
                new Outcome.Proposed(
                        request.group(),
                        CommandPlanner.by(context.actor(), command),
                        AnswerMessages.NONE),
                new CountedAnswer(call.label(), call.function(), asked)::on);
    }

    /**
     * Each period has the same bare numbers, so today's date could select another document. The
     * check is here because a released log command must keep its effect.
     */
    private void requireDate(
            AccountCall call, SequenceName sequence, int group, PlanningContext context)
            throws SqlException {
        GroupReplica replica = view.replica(group);
        if (call.function() == Function.ADVANCE
                || call.numbers().isEmpty()
                || NamedArgument.find(call.named(), NamedArgument.Name.ON_DATE) != null
                || replica == null
                || !replica.leading()) {
            return;
        }
        SequenceInfo info =
                replica.lastKnown(state -> state.sequenceInfo(sequence.schema(), sequence.name()));
        if (info != null
                && info.definition().numbering().per() != Per.NONE
                && !info.definition().numbering().zone().isEmpty()
                && context.actor().may(Privileges.USAGE | Privileges.UPDATE, info)) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "a bare number of sequence \"%s\" requires on_date, because each period has the same numbers"
                            .formatted(sequence.display()),
                    "Nothing was done.",
                    "Pass the date of the number's draw, as in on_date => '2026-03-31'.",
                    0);
        }
    }

    private static Command.Ticketed command(
            AccountCall call,
            Ticket ticket,
            SequenceName sequence,
            List<@Nullable Object> parameters)
            throws SqlException {
        List<Long> numbers = new ArrayList<>(call.numbers().size());
        for (Expression number : call.numbers()) {
            numbers.add(number(value(number, parameters)));
        }
        if (call.function() == Function.FORGET) {
            return new ForgetNumbersCommand(
                    ticket, sequence.schema(), sequence.name(), numbers.get(0));
        }
        Expression reason = call.reason();
        if (reason != null && value(reason, parameters).toString().isBlank()) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "the reason is empty",
                    "",
                    "Give the reason why these numbers are not used.",
                    0);
        }
        if (call.function() == Function.ADVANCE) {
            return new AdvanceCommand(
                    ticket,
                    sequence.schema(),
                    sequence.name(),
                    numbers.get(0),
                    reason == null ? "advance" : value(reason, parameters).toString());
        }
        String why = reason == null ? null : value(reason, parameters).toString();
        return call.namesDocuments()
                ? documents(call, ticket, sequence, numbers, why, parameters)
                : new EndNumbersCommand(ticket, sequence.schema(), sequence.name(), numbers, why);
    }

    private static EndDocumentsCommand documents(
            AccountCall call,
            Ticket ticket,
            SequenceName sequence,
            List<Long> numbers,
            @Nullable String reason,
            List<@Nullable Object> parameters)
            throws SqlException {
        By by =
                !numbers.isEmpty()
                        ? By.NUMBER
                        : NamedArgument.find(call.named(), NamedArgument.Name.KEY) != null
                                ? By.KEY
                                : By.CODE;
        List<EndDocumentsCommand.Document> documents = new ArrayList<>();
        for (List<NamedArgument> named : call.namedByDocument()) {
            String text =
                    switch (by) {
                        case KEY -> CounterArguments.key(named, parameters);
                        case CODE -> CounterArguments.code(named, parameters);
                        case NUMBER -> numbers.get(documents.size()).toString();
                    };
            if (text == null || text.isEmpty()) {
                throw new SqlException(
                        SqlState.INVALID_PARAMETER_VALUE,
                        by == By.KEY ? "the key is empty" : "the code is empty",
                        "Nothing was done.",
                        "",
                        0);
            }
            documents.add(
                    new EndDocumentsCommand.Document(
                            CounterStatements.choice(named, parameters), text));
        }
        return new EndDocumentsCommand(
                ticket, sequence.schema(), sequence.name(), by, documents, reason);
    }

    static Object value(Expression expression, List<@Nullable Object> parameters)
            throws SqlException {
        Object value;
        if (expression instanceof Expression.Parameter parameter) {
            if (parameter.index() > parameters.size()) {
                throw new SqlException(
                        SqlState.WRONG_PARAMETER_COUNT,
                        "no value for parameter " + parameter.index(),
                        "",
                        "",
                        0);
            }
            value = parameters.get(parameter.index() - 1);
        } else {
            value = ((Expression.Literal) expression).value();
        }
        if (value == null) {
            throw new SqlException(
                    SqlState.NULL_VALUE_NOT_ALLOWED,
                    "a number or a reason is NULL",
                    "Nothing was done.",
                    "",
                    0);
        }
        return value;
    }

    static long number(Object value) throws SqlException {
        try {
            return value instanceof Long number
                    ? number
                    : new BigDecimal(value.toString().strip()).longValueExact();
        } catch (ArithmeticException | NumberFormatException e) {
            throw new SqlException(
                    SqlState.INVALID_TEXT,
                    "invalid input syntax for type bigint: \"" + value + '"',
                    "",
                    "",
                    0);
        }
    }

    /**
     * @param refusal why the call selects no counter; null if it does
     * @param last the account of the number {@code settled}
     */
    private record Found(
            SequenceInfo info,
            @Nullable Answer refusal,
            @Nullable Long settled,
            @Nullable Account last) {
        static Found of(GroupState state, SequenceInfo info, CounterChoice asked, Instant now) {
            CounterChoice choice = Today.addTo(asked, info.definition().numbering(), now);
            Answer refusal = state.counters().refusal(info.id(), choice);
            AccountList accounts =
                    refusal == null ? state.counters().accounts(info.id(), choice) : null;
            Long settled = accounts == null ? null : accounts.settled();
            return new Found(
                    info,
                    refusal == null ? null : Today.explained(refusal),
                    settled,
                    accounts == null || settled == null ? null : accounts.find(settled));
        }

        /**
         * Adds a notice if the answer is the end of a skipped range, and not a number that was
         * drawn.
         */
        List<Notice> notices() {
            return last == null || last.state() != Account.State.SKIPPED
                    ? List.of()
                    : List.of(
                            new Notice(
                                    SqlState.SUCCESSFUL_COMPLETION,
                                    "numbers "
                                            + last.number()
                                            + " to "
                                            + last.last()
                                            + " were skipped: "
                                            + last.reason()));
        }
    }

    private CompletableFuture<Frame> settled(
            AccountCall call, SequenceName name, CounterChoice choice, PlanningContext context) {
        if (view.slots().isEmpty()) {
            return CompletableFuture.completedFuture(new Redirect(RedirectReason.NOT_READY, 0, ""));
        }
        return reads.named(
                        name,
                        (state, sequence) -> {
                            SequenceInfo info = NameLookup.INFO.find(state, sequence);
                            return info == null
                                    ? null
                                    : Found.of(state, info, choice, view.clock().now());
                        })
                .thenApply(
                        read -> {
                            Found found = read.orElse(null);
                            if (found == null) {
                                return FailureFrames.of(
                                        SqlState.UNDEFINED_TABLE,
                                        "relation \"" + name.display() + "\" does not exist");
                            } else if (!context.actor().may(READING, found.info())) {
                                return FailureFrames.of(PermissionErrors.sequence(name.name()));
                            } else if (found.refusal() instanceof Answer.Rejected refusal) {
                                return FailureFrames.of(refusal, refusal.message());
                            }
                            return found.info().definition().accounts()
                                    ? CountedAnswer.result(
                                            call.label(), found.settled(), found.notices())
                                    : CountedAnswer.noAccounts(name);
                        });
    }
}
