package io.nextval.server.execution.statements.ddl;

import io.nextval.server.cluster.clock.ClusterClock;
import io.nextval.server.command.AddKeysCommand;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.AlterCountersCommand;
import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.AsUserCommand;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CommentSequenceCommand;
import io.nextval.server.command.CreateSchemaCommand;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.DropSequenceCommand;
import io.nextval.server.command.ForDatabaseCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NextCommand;
import io.nextval.server.command.ReserveCommand;
import io.nextval.server.command.RestoreAccountsCommand;
import io.nextval.server.command.SetQuotaCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.command.UseSequenceCommand;
import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.execution.context.PlanningContext;
import io.nextval.server.execution.context.Schemas;
import io.nextval.server.execution.errors.PermissionErrors;
import io.nextval.server.execution.statements.reply.AnswerMessages;
import io.nextval.server.execution.statements.reply.Outcome;
import io.nextval.server.query.run.Actor;
import io.nextval.server.query.run.SessionInfo;
import io.nextval.server.state.view.SchemaInfo;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.Secret;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.AlterSequenceQuota;
import io.nextval.sql.statement.CommentOnSequence;
import io.nextval.sql.statement.CreateSchema;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.DropSchema;
import io.nextval.sql.statement.DropSequence;
import io.nextval.sql.statement.ForDatabase;
import io.nextval.sql.statement.RenameSequence;
import io.nextval.sql.statement.Statement;
import io.nextval.sql.statement.UseSequence;
import io.nextval.wire.Ticket;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** Turns DDL statements into log commands. Stateless. */
public final class CommandPlanner {

    private CommandPlanner() {}

    /** True for a statement that changes state, and therefore goes through the log. */
    public static boolean isCommand(Statement statement) {
        return statement instanceof CreateSequence
                || statement instanceof AlterSequence
                || statement instanceof RenameSequence
                || statement instanceof DropSequence
                || statement instanceof CommentOnSequence
                || statement instanceof AddKeys
                || statement instanceof AddAccounts
                || statement instanceof AlterSequenceQuota
                || statement instanceof AlterCounters
                || statement instanceof AdvanceCounters
                || statement instanceof CreateSchema
                || statement instanceof DropSchema
                || statement instanceof ForDatabase
                || statement instanceof UseSequence
                || UserStatements.takes(statement)
                || ClusterStatements.takes(statement);
    }

    /**
     * Where a command is proposed, and for which user.
     *
     * @param group the number of the group
     */
    public record Planned(int group, Actor actor) {
        Outcome.Proposed proposed(Command.Ticketed command) {
            return proposed(command, AnswerMessages.NONE);
        }

        public Outcome.Proposed proposed(Command.Ticketed command, AnswerMessages messages) {
            return new Outcome.Proposed(group, by(actor, command), messages);
        }
    }

    /**
     * Wraps the command with its user. A superuser's draws need no wrapper, because they check no
     * privilege and create nothing.
     */
    public static Command.Ticketed by(Actor actor, Command.Ticketed command) {
        if (actor.userId() == Actor.NOBODY || (actor.superuser() && ofNumbers(command))) {
            return command;
        }
        return new AsUserCommand(actor.userId(), actor.superuser(), command);
    }

    private static boolean ofNumbers(Command.Ticketed command) {
        return command instanceof NextCommand
                || command instanceof NextByNameCommand
                || command instanceof SetValueCommand
                || command instanceof UseSequenceCommand
                || command instanceof ReserveCommand;
    }

    /**
     * The user as whom a statement runs. The owner of a schema may drop any sequence in it. The
     * sequence's group does not know that owner, so the command runs as a superuser's. For several
     * sequences, the catalog applies this rule.
     */
    public static Actor actor(Statement asked, String sessionSchema, PlanningContext context) {
        Actor actor = context.actor();
        Statement statement = asked instanceof ForDatabase of ? of.statement() : asked;
        return !actor.unlimited()
                        && statement instanceof DropSequence drop
                        && drop.names().size() == 1
                        && context.schemas()
                                .owns(actor, Schemas.nameOf(drop.names().get(0), sessionSchema))
                ? new Actor(actor.userId(), true)
                : actor;
    }

    /** An error for a command that the log cannot carry. */
    public static SqlException tooLarge(CommandFormatException e) {
        return new SqlException(SqlState.PROGRAM_LIMIT, String.valueOf(e.getMessage()), "", "", 0);
    }

    /**
     * The command for a statement that {@link #isCommand} accepts, and that is not for {@link
     * UserStatements}, {@link ClusterStatements} or {@link RenameStatement}.
     *
     * @param sessionSchema the schema of unqualified names
     * @throws SqlException 3F000 unknown schema, 22023 bad options, 42501 not allowed
     * @throws CommandFormatException if the command exceeds a limit of the log format
     */
    public static Command.Ticketed of(
            Statement statement, Ticket ticket, String sessionSchema, PlanningContext context)
            throws SqlException {
        Schemas schemas = context.schemas();
        if (statement instanceof CreateSequence create) {
            SchemaInfo schema = schemas.of(create.name(), sessionSchema, Schemas.Use.CREATE);
            if (!context.actor().may(Privileges.CREATE, schema)) {
                throw PermissionErrors.schema(schema.name());
            }
            return new CreateSequenceCommand(
                    ticket,
                    schema.name(),
                    create.name().name(),
                    withSecret(create.options()).resolve(),
                    create.ifNotExists(),
                    schema.id());
        } else if (statement instanceof AlterSequence alter) {
            AlterSequence.Restart restart = alter.restart();
            return new AlterSequenceCommand(
                    ticket,
                    schema(
                            alter.name(),
                            alter.ifExists(),
                            sessionSchema,
                            schemas,
                            Schemas.Use.ALTER),
                    alter.name().name(),
                    alter.ifExists(),
                    withSecret(alter.options()),
                    restart != null,
                    restart == null ? null : restart.value());
        } else if (statement instanceof DropSequence drop) {
            return drop(drop, ticket, sessionSchema, schemas);
        } else if (statement instanceof CommentOnSequence comment) {
            return new CommentSequenceCommand(
                    ticket,
                    schemas.of(comment.name(), sessionSchema, Schemas.Use.ALTER).name(),
                    comment.name().name(),
                    comment.comment());
        } else if (statement instanceof AddKeys add) {
            return new AddKeysCommand(
                    ticket,
                    Schemas.nameOf(add.name(), sessionSchema),
                    add.name().name(),
                    add.packed());
        } else if (statement instanceof AddAccounts add) {
            return new RestoreAccountsCommand(
                    ticket,
                    schemas.of(add.name(), sessionSchema, Schemas.Use.ALTER).name(),
                    add.name().name(),
                    add.packed());
        } else if (statement instanceof AlterSequenceQuota quota) {
            return new SetQuotaCommand(
                    ticket,
                    schemas.of(quota.name(), sessionSchema, Schemas.Use.ALTER).name(),
                    quota.name().name(),
                    quota.keys(),
                    quota.accounts());
        } else if (statement instanceof AlterCounters alter) {
            return new AlterCountersCommand(
                    ticket,
                    schemas.of(alter.name(), sessionSchema, Schemas.Use.ALTER).name(),
                    alter.name().name(),
                    alter.setting(),
                    alter.value());
        } else if (statement instanceof AdvanceCounters advance) {
            return new AdvanceCountersCommand(
                    ticket,
                    schemas.of(advance.name(), sessionSchema, Schemas.Use.ALTER).name(),
                    advance.name().name(),
                    advance.positions());
        } else if (statement instanceof ForDatabase of) {
            return new ForDatabaseCommand(
                    of.database(), of(of.statement(), ticket, sessionSchema, context));
        } else if (statement instanceof UseSequence use) {
            String schema = schemas.of(use.name(), sessionSchema, Schemas.Use.FUNCTION).name();
            String name = use.name().name();
            Long value = use.value();
            return value == null
                    ? new UseSequenceCommand(ticket, schema, name, use.database())
                    : new ForDatabaseCommand(
                            use.database(),
                            new SetValueCommand(ticket, schema, name, value, use.called()));
        } else if (statement instanceof CreateSchema create) {
            if (!context.actor().unlimited()) {
                throw PermissionErrors.database(SessionInfo.DATABASE);
            }
            Schemas.checkNew(create.name());
            return new CreateSchemaCommand(ticket, create.name(), create.ifNotExists());
        }
        DropSchema drop = (DropSchema) statement;
        for (String name : drop.names()) {
            Schemas.checkDroppable(name);
        }
        return new BeginTaskCommand(
                ticket, new Task.DropSchemas(drop.names(), drop.ifExists(), drop.cascade()));
    }

    /**
     * Adds a random secret for a sequence that turns out to need one, because replicas have no
     * source of randomness. A load must bring its own: another secret would repeat earlier texts.
     */
    private static SequenceOptions withSecret(SequenceOptions options) throws SqlException {
        if (!options.numbering().scrambles() || !options.numbering().secret().isNone()) {
            return options;
        } else if (Boolean.TRUE.equals(options.loading())) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "a sequence with the field {X} can be loaded only with its SECRET",
                    "",
                    "Read the source as the owner of the sequence, or as a superuser.",
                    0);
        }
        return options.withSecrets(Secret.NONE, Secret.random());
    }

    /**
     * CLOSE BEFORE cannot be undone, so a mistyped year must not close the dates in use. Tomorrow,
     * anywhere on earth, is allowed: a period may be closed on its last evening.
     */
    public static void checkClose(Statement statement, ClusterClock clock) throws SqlException {
        if (!(statement instanceof AlterCounters alter)
                || alter.setting() != AlterCounters.Setting.CLOSE_BEFORE) {
            return;
        }
        ZoneOffset easternmost = ZoneOffset.ofHours(14);
        Instant now = clock.agreedIn(easternmost);
        if (now == null) {
            throw new SqlException(SqlState.CANNOT_CONNECT_NOW, clock.doubt(), "", "", 0);
        } else if (alter.value() > Days.of(LocalDate.ofInstant(now, easternmost)) + 1) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    alter.clause() + " would close future dates, which cannot be reopened",
                    "",
                    "Check the year. The date may be tomorrow at the latest.",
                    0);
        }
    }

    private static Command.Ticketed drop(
            DropSequence drop, Ticket ticket, String sessionSchema, Schemas schemas)
            throws SqlException {
        List<Target> targets = new ArrayList<>(drop.names().size());
        for (QualifiedName name : drop.names()) {
            String schema = schema(name, drop.ifExists(), sessionSchema, schemas, Schemas.Use.DROP);
            targets.add(new Target(schema, name.name()));
        }
        if (targets.size() == 1) {
            Target only = targets.get(0);
            return new DropSequenceCommand(ticket, only.schema(), only.name(), drop.ifExists());
        }
        return new BeginTaskCommand(ticket, new Task.DropSequences(targets, drop.ifExists()));
    }

    /** With IF EXISTS, a schema that is missing only means that the sequence is missing. */
    public static String schema(
            QualifiedName name,
            boolean ifExists,
            String sessionSchema,
            Schemas schemas,
            Schemas.Use use)
            throws SqlException {
        return ifExists
                ? Schemas.nameOf(name, sessionSchema)
                : schemas.of(name, sessionSchema, use).name();
    }
}
