package io.nextval.server.execution.statements.ddl;

import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.TaskCodec;
import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.NewSequence;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.endpoint.binary.ClientInfo;
import io.nextval.server.endpoint.binary.Replies;
import io.nextval.server.execution.context.PlanningContext;
import io.nextval.server.execution.statements.reply.ObservedReplies;
import io.nextval.server.execution.statements.reply.Outcome;
import io.nextval.server.execution.statements.reply.OutcomeListener;
import io.nextval.server.instruments.Events;
import io.nextval.sql.Parser;
import io.nextval.sql.Reading;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.wire.Execute;
import io.nextval.wire.Frame;
import io.nextval.wire.Result;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * The statements of an {@link Execute#EACH} request, which become one {@link Task.CreateSequences}
 * transaction. The batch ends before the first statement that is not a plain CREATE SEQUENCE, or
 * that cannot succeed; the client then sends that statement by itself. Immutable.
 *
 * @param statements the leading CREATE SEQUENCE statements
 */
public record CreateSequenceBatch(List<CreateSequence> statements) {
    /** Parses the statements. */
    public static CreateSequenceBatch of(List<@Nullable Object> texts) {
        List<CreateSequence> statements = new ArrayList<>();
        for (Object text : texts) {
            CreateSequence create = text instanceof String sql ? plain(sql) : null;
            if (create == null || statements.size() == CommandLimits.TASK_NAMES_MAX) {
                break;
            }
            statements.add(create);
        }
        return new CreateSequenceBatch(statements);
    }

    private static @Nullable CreateSequence plain(String sql) {
        try {
            Reading reading = Parser.read(sql);
            return reading.statement() instanceof CreateSequence create
                            && create.options().numbering().isNone()
                            && create.options().loading() == null
                            && create.options().isProtected() == null
                            && create.options().summarizeAfterSeconds() == null
                            && reading.folded() == null
                            && reading.notices().isEmpty()
                    ? create
                    : null;
        } catch (SqlException e) {
            return null; // the client is told when it sends this one alone
        }
    }

    public Outcome outcome(
            Execute request, Ticket ticket, PlanningContext context, ClientInfo client) {
        List<NewSequence> sequences = new ArrayList<>();
        int bytes = 0;
        for (CreateSequence statement : statements) {
            NewSequence sequence = sequence(statement, ticket, request.schema(), context);
            if (sequence == null) {
                break;
            }
            bytes += TaskCodec.bytes(sequence);
            if (bytes > CommandLimits.TASK_BYTES_MAX) {
                break;
            }
            sequences.add(sequence);
        }
        if (sequences.isEmpty()) {
            return new Outcome.Answered(new Result(List.of(), List.of(), 0, List.of()));
        }
        Task task = new Task.CreateSequences(context.actor().userId(), sequences);
        return new Outcome.Noted(
                new CommandPlanner.Planned(request.group(), context.actor())
                        .proposed(new BeginTaskCommand(ticket, task)),
                new Note(statements, request.schema(), client));
    }

    private static @Nullable NewSequence sequence(
            CreateSequence statement, Ticket ticket, String schema, PlanningContext context) {
        try {
            CreateSequenceCommand create =
                    (CreateSequenceCommand) CommandPlanner.of(statement, ticket, schema, context);
            return new NewSequence(
                    new Target(create.schema(), create.name()),
                    create.schemaId(),
                    create.definition());
        } catch (SqlException | CommandFormatException e) {
            return null; // as above
        }
    }

    /** Writes an audit line for each sequence that was created. */
    private record Note(List<CreateSequence> statements, String schema, ClientInfo client)
            implements OutcomeListener {
        @Override
        public Replies on(Replies replies, Events events) {
            return new ObservedReplies(replies, frame -> noted(frame, events));
        }

        private Frame noted(Frame frame, Events events) {
            if (frame instanceof Result result) {
                for (CreateSequence done : statements.subList(0, (int) result.updateCount())) {
                    StatementAudit.of(done, schema, client).done(events);
                }
            }
            return frame;
        }
    }
}
