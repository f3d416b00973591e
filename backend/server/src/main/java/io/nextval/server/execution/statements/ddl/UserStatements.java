package io.nextval.server.execution.statements.ddl;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.reads.GroupReads;
import io.nextval.server.cluster.reads.NameLookup;
import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.AlterUserCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CreateUserCommand;
import io.nextval.server.command.DropUserCommand;
import io.nextval.server.command.SetMonitorCommand;
import io.nextval.server.command.SetSequenceOwnerCommand;
import io.nextval.server.execution.context.PlanningContext;
import io.nextval.server.execution.context.Schemas;
import io.nextval.server.execution.context.Users;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.execution.errors.PermissionErrors;
import io.nextval.server.execution.statements.reply.AnswerMessages;
import io.nextval.server.execution.statements.reply.Outcome;
import io.nextval.server.query.run.Actor;
import io.nextval.server.security.auth.Scram;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.UserInfo;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.statement.AlterSequenceOwner;
import io.nextval.sql.statement.AlterUser;
import io.nextval.sql.statement.CreateUser;
import io.nextval.sql.statement.DropUser;
import io.nextval.sql.statement.Grant;
import io.nextval.sql.statement.GrantMonitor;
import io.nextval.sql.statement.Password;
import io.nextval.sql.statement.Statement;
import io.nextval.sql.statement.UserReference;
import io.nextval.wire.Frame;
import io.nextval.wire.Notice;
import io.nextval.wire.Result;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Plans a statement about users, privileges and owners. On the parsing threads, since making a
 * verifier of a password takes milliseconds.
 */
public final class UserStatements {
    private static final String NO_OWNER = "\" does not exist: the sequence keeps its owner";

    private final GroupReads reads;
    private final UserDependencies userDependencies;

    public UserStatements(ClusterView view) {
        this.reads = new GroupReads(view);
        this.userDependencies = new UserDependencies(view);
    }

    /** True for the statements that {@link #outcome} takes. */
    public static boolean takes(Statement statement) {
        return statement instanceof CreateUser
                || statement instanceof AlterUser
                || statement instanceof DropUser
                || statement instanceof Grant
                || statement instanceof GrantMonitor
                || statement instanceof AlterSequenceOwner;
    }

    /**
     * Plans a statement that {@link #takes} accepts.
     *
     * @param sessionSchema the schema of unqualified names
     * @param group the group that the statement was sent to, which is that of its program
     * @throws SqlException 42501 not allowed, 42704 unknown user, 3F000 or 42P01 unknown schema,
     *     22023 an invalid password, 55006 the current user cannot be dropped
     */
    public Outcome outcome(
            Statement statement,
            Ticket ticket,
            int group,
            String sessionSchema,
            PlanningContext context)
            throws SqlException {
        CommandPlanner.Planned planned = new CommandPlanner.Planned(group, context.actor());
        if (statement instanceof CreateUser create) {
            requireSuperuser(context.actor(), "create", "create");
            if (create.ifNotExists() && context.users().missing(named(create)) == null) {
                return new Outcome.Answered(alreadyThere(create));
            }
            Password password = create.options().password();
            return planned.proposed(
                    new CreateUserCommand(
                            ticket,
                            create.name(),
                            Boolean.TRUE.equals(create.options().superuser()),
                            verifier(password)));
        } else if (statement instanceof AlterUser alter) {
            return planned.proposed(alter(alter, ticket, context.users()));
        } else if (statement instanceof DropUser drop) {
            requireSuperuser(context.actor(), "drop", "drop");
            return drop(drop, ticket, planned, context.users());
        } else if (statement instanceof GrantMonitor grant) {
            List<String> names = new ArrayList<>();
            for (UserReference member : grant.members()) {
                names.add(context.users().of(member).name());
            }
            return planned.proposed(new SetMonitorCommand(ticket, names, !grant.revoke()));
        } else if (statement instanceof Grant grant) {
            return GrantStatements.outcome(grant, ticket, sessionSchema, planned, context);
        }
        return owner((AlterSequenceOwner) statement, ticket, sessionSchema, planned, context);
    }

    private static void requireSuperuser(Actor actor, String verb, String what)
            throws SqlException {
        if (!actor.unlimited()) {
            throw PermissionErrors.role(verb, "Only superusers may " + what + " users.");
        }
    }

    private static @Nullable String verifier(@Nullable Password password) throws SqlException {
        String text = password == null ? null : password.text();
        if (text == null || text.isEmpty()) {
            return null;
        }
        String refusal = Scram.refusal(text);
        if (refusal != null) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE, refusal, "", "choose another one", 0);
        }
        try {
            return Scram.isVerifier(text) ? text : Scram.verifier(text);
        } catch (IllegalArgumentException e) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "the password cannot be used",
                    "",
                    "choose another one",
                    0);
        }
    }

    /** Returns PostgreSQL's notice for an empty password. */
    static List<Notice> notices(Statement statement) {
        Password password = null;
        if (statement instanceof CreateUser create) {
            password = create.options().password();
        } else if (statement instanceof AlterUser alter) {
            password = alter.options().password();
        }
        return password != null && "".equals(password.text())
                ? List.of(
                        new Notice(
                                SqlState.SUCCESSFUL_COMPLETION,
                                "empty string is not a valid password, clearing password"))
                : List.of();
    }

    private static Command.Ticketed alter(AlterUser alter, Ticket ticket, Users users)
            throws SqlException {
        UserInfo user = users.of(alter.user());
        Actor actor = users.actor();
        boolean own = user.id() == actor.userId() && alter.options().superuser() == null;
        if (!own) {
            boolean attribute = user.id() == actor.userId();
            requireSuperuser(
                    actor, "alter", attribute ? "change the SUPERUSER attribute of" : "change");
        }
        Password password = alter.options().password();
        return new AlterUserCommand(
                ticket,
                user.name(),
                alter.options().superuser(),
                password != null,
                verifier(password));
    }

    private Outcome drop(DropUser drop, Ticket ticket, CommandPlanner.Planned planned, Users users)
            throws SqlException {
        List<UserInfo> existing = users.existing(drop.names());
        for (UserInfo user : existing) {
            if (user.id() == users.actor().userId()) {
                throw new SqlException(
                        SqlState.OBJECT_IN_USE, "current user cannot be dropped", "", "", 0);
            }
        }
        Outcome outcome =
                planned.proposed(new DropUserCommand(ticket, drop.names(), drop.ifExists()));
        boolean missing = existing.size() < Set.copyOf(drop.names()).size();
        if (existing.isEmpty() || (missing && !drop.ifExists())) {
            return outcome;
        }
        return new Outcome.Later(
                userDependencies
                        .of(existing)
                        .thenApply(
                                failure ->
                                        failure == null ? outcome : new Outcome.Answered(failure)));
    }

    private Outcome owner(
            AlterSequenceOwner alter,
            Ticket ticket,
            String sessionSchema,
            CommandPlanner.Planned planned,
            PlanningContext context)
            throws SqlException {
        QualifiedName name = alter.name();
        String schema =
                CommandPlanner.schema(
                        name,
                        alter.ifExists(),
                        sessionSchema,
                        context.schemas(),
                        Schemas.Use.ALTER);
        String missing = context.users().missing(alter.owner());
        if (missing != null) {
            // A dump sets a sequence's owner before its position, so the load must continue. An
            // empty change checks that the sequence exists and belongs to this user.
            Notice notice = new Notice(SqlState.WARNING, "role \"" + missing + NO_OWNER);
            return planned.proposed(
                    new AlterSequenceCommand(
                            ticket,
                            schema,
                            name.name(),
                            alter.ifExists(),
                            SequenceOptions.NONE,
                            false,
                            null),
                    AnswerMessages.of(name, sessionSchema).and(notice));
        }
        UserInfo owner = context.users().of(alter.owner());
        Outcome outcome =
                planned.proposed(
                        new SetSequenceOwnerCommand(ticket, schema, name.name(), owner.id()),
                        AnswerMessages.of(name, sessionSchema));
        boolean toAnother = !context.actor().owns(owner.id());
        if (!toAnother && !alter.ifExists()) {
            return outcome;
        }
        // The read follows a moved slot. The command does not: a retry needs its recorded answer.
        return new Outcome.Later(
                reads.named(new SequenceName(schema, name.name()), NameLookup.INFO)
                        .thenApply(
                                found ->
                                        checked(
                                                found.orElse(null),
                                                alter,
                                                owner,
                                                context.actor(),
                                                outcome)));
    }

    /** Only a superuser may transfer a sequence to another user. */
    private static Outcome checked(
            @Nullable SequenceInfo sequence,
            AlterSequenceOwner alter,
            UserInfo owner,
            Actor actor,
            Outcome otherwise) {
        if (sequence == null) {
            return alter.ifExists() ? new Outcome.Answered(skipped(alter.name())) : otherwise;
        } else if (!actor.owns(sequence.owner())) {
            return denied(PermissionErrors.ownerOfSequence(alter.name().name()));
        }
        return actor.owns(owner.id()) ? otherwise : denied(PermissionErrors.setRole(owner.name()));
    }

    private static Outcome denied(SqlException denied) {
        return new Outcome.Answered(FailureFrames.of(denied));
    }

    /** The reply to ALTER SEQUENCE IF EXISTS for a missing sequence. */
    static Frame skipped(QualifiedName name) {
        return noticed(
                SqlState.SUCCESSFUL_COMPLETION,
                "relation \"" + name.name() + "\" does not exist, skipping");
    }

    private static UserReference named(CreateUser create) {
        return UserReference.of(create.name());
    }

    private static Frame alreadyThere(CreateUser create) {
        return noticed(
                SqlState.DUPLICATE_OBJECT,
                "role \"" + create.name() + "\" already exists, skipping");
    }

    private static Frame noticed(String state, String message) {
        return new Result(List.of(), List.of(), 0, List.of(new Notice(state, message)));
    }
}
