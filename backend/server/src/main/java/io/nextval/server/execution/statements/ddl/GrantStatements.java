package io.nextval.server.execution.statements.ddl;

import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.GrantOnSchemaCommand;
import io.nextval.server.command.GrantOnSchemasCommand;
import io.nextval.server.command.GrantOnSequenceCommand;
import io.nextval.server.command.value.GrantChange;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.execution.context.PlanningContext;
import io.nextval.server.execution.context.Schemas;
import io.nextval.server.execution.statements.reply.AnswerMessages;
import io.nextval.server.execution.statements.reply.Outcome;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.Grant;
import io.nextval.sql.statement.Privilege;
import io.nextval.wire.Frame;
import io.nextval.wire.Notice;
import io.nextval.wire.Result;
import io.nextval.wire.Ticket;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Plans GRANT and REVOKE. On one sequence it is a command of the sequence's group, on several a
 * task; schemas belong to the catalog. Stateless.
 */
final class GrantStatements {

    /** Every user has USAGE on every schema, so that privilege is not stored. */
    private static final Frame NOTHING_TO_GRANT =
            new Result(
                    List.of(),
                    List.of(),
                    0,
                    List.of(
                            new Notice(
                                    SqlState.WARNING,
                                    "USAGE on a schema has no effect: every user has it")));

    private GrantStatements() {}

    /**
     * @param sessionSchema the schema of unqualified names
     * @throws SqlException 42704 unknown user, 3F000 or 42P01 unknown schema, 42501 a schema of the
     *     system
     */
    static Outcome outcome(
            Grant grant,
            Ticket ticket,
            String sessionSchema,
            CommandPlanner.Planned planned,
            PlanningContext context)
            throws SqlException {
        List<Long> users = context.users().ids(grant.grantees(), Privileges.PUBLIC);
        int privileges = bits(grant.privileges());
        if (grant.target() instanceof Grant.Sequences sequences) {
            GrantChange change = new GrantChange(grant.revoke(), privileges, users);
            return sequences.names().size() == 1
                    ? one(sequences.names().get(0), change, ticket, sessionSchema, planned, context)
                    : several(sequences.names(), change, ticket, sessionSchema, planned, context);
        } else if (grant.target() instanceof Grant.AllSequences all) {
            GrantChange change = new GrantChange(grant.revoke(), privileges, users);
            for (String schema : all.schemas()) {
                context.schemas().require(schema);
            }
            return planned.proposed(
                    new BeginTaskCommand(ticket, new Task.GrantInSchemas(all.schemas(), change)));
        }
        List<String> schemas = ((Grant.Schemas) grant.target()).names();
        for (String schema : schemas) {
            context.schemas().require(schema);
        }
        int ofSchemas = privileges & Privileges.ON_SCHEMA;
        if (ofSchemas == 0) {
            return new Outcome.Answered(NOTHING_TO_GRANT);
        }
        return planned.proposed(
                schemas.size() == 1
                        ? new GrantOnSchemaCommand(
                                ticket, schemas.get(0), grant.revoke(), ofSchemas, users)
                        : new GrantOnSchemasCommand(
                                ticket,
                                schemas,
                                new GrantChange(grant.revoke(), ofSchemas, users)));
    }

    private static Outcome one(
            QualifiedName name,
            GrantChange change,
            Ticket ticket,
            String sessionSchema,
            CommandPlanner.Planned planned,
            PlanningContext context)
            throws SqlException {
        return planned.proposed(
                new GrantOnSequenceCommand(
                        ticket,
                        context.schemas().of(name, sessionSchema, Schemas.Use.ALTER).name(),
                        name.name(),
                        change.revoke(),
                        change.privileges(),
                        change.userIds()),
                AnswerMessages.of(name, sessionSchema));
    }

    private static Outcome several(
            List<QualifiedName> names,
            GrantChange change,
            Ticket ticket,
            String sessionSchema,
            CommandPlanner.Planned planned,
            PlanningContext context)
            throws SqlException {
        List<Target> targets = new ArrayList<>(names.size());
        for (QualifiedName name : names) {
            String schema = context.schemas().of(name, sessionSchema, Schemas.Use.ALTER).name();
            targets.add(new Target(schema, name.name()));
        }
        return planned.proposed(
                new BeginTaskCommand(ticket, new Task.GrantOnSequences(targets, change)),
                AnswerMessages.of(names, sessionSchema));
    }

    private static int bits(Set<Privilege> privileges) {
        int bits = 0;
        for (Privilege privilege : privileges) {
            bits |=
                    switch (privilege) {
                        case USAGE -> Privileges.USAGE;
                        case SELECT -> Privileges.SELECT;
                        case UPDATE -> Privileges.UPDATE;
                        case CREATE -> Privileges.CREATE;
                    };
        }
        return bits;
    }
}
