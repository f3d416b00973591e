package io.nextval.server.execution.statements.ddl;

import io.nextval.server.endpoint.binary.ClientInfo;
import io.nextval.server.endpoint.binary.Replies;
import io.nextval.server.execution.context.Schemas;
import io.nextval.server.execution.statements.reply.ObservedReplies;
import io.nextval.server.execution.statements.reply.OutcomeListener;
import io.nextval.server.instruments.AuditLog;
import io.nextval.server.instruments.Events;
import io.nextval.server.state.value.Answer;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AddOptimizer;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.AlterSequenceOwner;
import io.nextval.sql.statement.AlterSequenceQuota;
import io.nextval.sql.statement.AlterUser;
import io.nextval.sql.statement.CommentOnSequence;
import io.nextval.sql.statement.CreateSchema;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.CreateUser;
import io.nextval.sql.statement.DropSchema;
import io.nextval.sql.statement.DropSequence;
import io.nextval.sql.statement.DropUser;
import io.nextval.sql.statement.ForDatabase;
import io.nextval.sql.statement.Grant;
import io.nextval.sql.statement.GrantMonitor;
import io.nextval.sql.statement.RenameSequence;
import io.nextval.sql.statement.Statement;
import io.nextval.sql.statement.UserReference;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Notice;
import io.nextval.wire.Result;
import io.nextval.wire.Retry;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes a command to the audit log once its outcome is known, before the client is answered, and
 * adds notices to the answer. It holds names and the options of a sequence, never a password, a key
 * or an account. Immutable.
 *
 * @param object the action and its object
 * @param change what an ALTER SEQUENCE sets, unless the object says it. Only the audit log has it,
 *     because every user sees the events
 * @param notices are added to the answer
 */
public record StatementAudit(
        AuditLog.Event event, String object, String change, ClientInfo client, List<Notice> notices)
        implements OutcomeListener {

    public static StatementAudit of(Statement statement, String sessionSchema, ClientInfo client) {
        AuditLog.Event event =
                statement instanceof Grant
                                || statement instanceof GrantMonitor
                                || statement instanceof AlterSequenceOwner
                        ? AuditLog.Event.GRANT
                        : UserStatements.takes(statement)
                                ? AuditLog.Event.USER
                                : AuditLog.Event.DDL;
        return new StatementAudit(
                event,
                object(statement, sessionSchema),
                change(statement),
                client,
                UserStatements.notices(statement));
    }

    private static String change(Statement statement) {
        if (statement instanceof ForDatabase of) {
            return change(of.statement());
        } else if (statement instanceof AlterSequence alter
                && !alter.options().numbering().secret().isNone()) {
            SequenceOptions others = alter.options().withoutSecrets();
            return (others.equals(SequenceOptions.NONE) && alter.restart() == null
                            ? ""
                            : change(
                                            new AlterSequence(
                                                    alter.name(),
                                                    alter.ifExists(),
                                                    others,
                                                    alter.restart()))
                                    + " ")
                    + "SECRET";
        }
        QualifiedName name =
                statement instanceof AlterSequence alter
                        ? alter.name()
                        : statement instanceof AlterSequenceQuota quota
                                ? quota.name()
                                : statement instanceof AdvanceCounters advance
                                        ? advance.name()
                                        : null;
        return name == null
                ? ""
                : statement
                        .toSql()
                        .replaceFirst(
                                "^ALTER SEQUENCE (IF EXISTS )?" + Pattern.quote(name.toSql()) + " ",
                                "");
    }

    private static String object(Statement statement, String schema) {
        if (statement instanceof ForDatabase of) {
            return object(of.statement(), schema) + " FOR DATABASE " + of.database();
        }
        if (statement instanceof CreateSequence create) {
            return "CREATE SEQUENCE " + name(create.name(), schema);
        } else if (statement instanceof AlterSequence alter) {
            return "ALTER SEQUENCE " + name(alter.name(), schema);
        } else if (statement instanceof RenameSequence rename) {
            return "ALTER SEQUENCE " + name(rename.name(), schema) + ' ' + rename.clause();
        } else if (statement instanceof DropSequence drop) {
            return "DROP SEQUENCE " + names(drop.names(), schema);
        } else if (statement instanceof CommentOnSequence comment) {
            return "COMMENT ON SEQUENCE " + name(comment.name(), schema);
        } else if (statement instanceof AddOptimizer add) {
            return "ALTER SEQUENCE " + name(add.name(), schema) + " ADD OPTIMIZER";
        } else if (statement instanceof AddKeys add) {
            return "ALTER SEQUENCE " + name(add.name(), schema) + " ADD KEYS";
        } else if (statement instanceof AddAccounts add) {
            return "ALTER SEQUENCE " + name(add.name(), schema) + " ADD ACCOUNTS";
        } else if (statement instanceof AlterSequenceQuota quota) {
            return "ALTER SEQUENCE " + name(quota.name(), schema) + " QUOTA";
        } else if (statement instanceof AlterCounters alter) {
            return "ALTER SEQUENCE " + name(alter.name(), schema) + ' ' + alter.clause();
        } else if (statement instanceof AdvanceCounters advance) {
            return "ALTER SEQUENCE " + name(advance.name(), schema) + " ADVANCE COUNTERS";
        } else if (statement instanceof CreateSchema create) {
            return "CREATE SCHEMA " + create.name();
        } else if (statement instanceof DropSchema drop) {
            return "DROP SCHEMA " + String.join(", ", drop.names());
        } else if (statement instanceof CreateUser create) {
            boolean superuser = Boolean.TRUE.equals(create.options().superuser());
            return "CREATE USER " + create.name() + (superuser ? " SUPERUSER" : "");
        } else if (statement instanceof GrantMonitor) {
            return statement.toSql();
        } else if (statement instanceof AlterUser alter) {
            return "ALTER USER " + user(alter.user()) + changes(alter);
        } else if (statement instanceof DropUser drop) {
            return "DROP USER " + String.join(", ", drop.names());
        } else if (statement instanceof AlterSequenceOwner alter) {
            return "ALTER SEQUENCE "
                    + name(alter.name(), schema)
                    + " OWNER TO "
                    + user(alter.owner());
        } else if (statement instanceof Grant grant) {
            return grant(grant, schema);
        } else if (ClusterStatements.takes(statement)) {
            return statement.toSql();
        }
        return statement.getClass().getSimpleName();
    }

    private static String changes(AlterUser alter) {
        Boolean superuser = alter.options().superuser();
        String attribute = superuser == null ? "" : superuser ? " SUPERUSER" : " NOSUPERUSER";
        return attribute + (alter.options().password() == null ? "" : " PASSWORD");
    }

    private static String grant(Grant grant, String schema) {
        String privileges =
                grant.privileges().stream().map(Enum::name).collect(Collectors.joining(", "));
        String target;
        if (grant.target() instanceof Grant.Sequences sequences) {
            target = "SEQUENCE " + names(sequences.names(), schema);
        } else if (grant.target() instanceof Grant.AllSequences all) {
            target = "ALL SEQUENCES IN SCHEMA " + String.join(", ", all.schemas());
        } else {
            target = "SCHEMA " + String.join(", ", ((Grant.Schemas) grant.target()).names());
        }
        String users =
                grant.grantees().stream()
                        .map(StatementAudit::user)
                        .collect(Collectors.joining(", "));
        return (grant.revoke() ? "REVOKE " : "GRANT ")
                + privileges
                + " ON "
                + target
                + (grant.revoke() ? " FROM " : " TO ")
                + users;
    }

    private static String user(UserReference user) {
        return user.kind() == UserReference.Kind.NAMED ? user.name() : user.kind().name();
    }

    private static String names(List<QualifiedName> names, String schema) {
        return names.stream().map(n -> name(n, schema)).collect(Collectors.joining(", "));
    }

    private static String name(QualifiedName name, String schema) {
        return Schemas.nameOf(name, schema) + '.' + name.name();
    }

    /** Wraps the replies, so that the outcome is audited. */
    @Override
    public Replies on(Replies replies, Events events) {
        return new ObservedReplies(replies, frame -> noted(frame, events));
    }

    /** Records that the command succeeded. */
    void done(Events events) {
        write(AuditLog.OK, events);
    }

    /** A redirect or an unknown outcome is not audited: the client will retry. */
    private Frame noted(Frame frame, Events events) {
        if (frame instanceof Failure failure) {
            if (failure.retry() != Retry.UNKNOWN) {
                write(failure.sqlState(), events);
            }
        } else if (frame instanceof Result result) {
            write(outcome(result), events);
            if (!notices.isEmpty()) {
                List<Notice> all = new ArrayList<>(notices);
                all.addAll(result.notices());
                return new Result(result.columns(), result.rows(), result.updateCount(), all);
            }
        }
        return frame;
    }

    /**
     * If the command was skipped because other databases use the sequence, its warning is the
     * outcome.
     */
    private static String outcome(Result result) {
        return result.notices().stream()
                .map(Notice::sqlState)
                .filter(Answer.KEPT::equals)
                .findFirst()
                .orElse(AuditLog.OK);
    }

    private void write(String outcome, Events events) {
        String user = client.sessionUser().loggedIn() ? client.user() : "";
        if (change.isEmpty()) {
            AuditLog.write(event, user, client.address(), object, outcome);
        } else {
            AuditLog.alter(user, client.address(), object, outcome, change);
        }
        if (event == AuditLog.Event.DDL && outcome.equals(AuditLog.OK)) {
            events.statement(object, user);
        }
    }
}
