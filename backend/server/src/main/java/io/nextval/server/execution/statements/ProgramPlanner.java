package io.nextval.server.execution.statements;

import io.nextval.server.execution.context.Schemas;
import io.nextval.server.execution.session.SessionChecks;
import io.nextval.server.execution.session.SessionPlanner;
import io.nextval.server.execution.statements.ddl.ClusterStatements;
import io.nextval.server.execution.statements.ddl.CommandPlanner;
import io.nextval.server.execution.statements.ddl.UserStatements;
import io.nextval.server.execution.statements.reply.QueryProgram;
import io.nextval.server.execution.statements.select.AccountStatements;
import io.nextval.server.execution.statements.select.ComputedNames;
import io.nextval.server.execution.statements.select.CounterStatements;
import io.nextval.server.execution.statements.select.ForwardSetvalStatement;
import io.nextval.server.execution.statements.select.SelectPlanner;
import io.nextval.server.query.view.PgSettings;
import io.nextval.server.state.value.Slots;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AccountCall;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AddOptimizer;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.AlterSequenceOwner;
import io.nextval.sql.statement.AlterSequenceQuota;
import io.nextval.sql.statement.CommentOnSequence;
import io.nextval.sql.statement.CounterCall;
import io.nextval.sql.statement.CreateSchema;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.CreateUser;
import io.nextval.sql.statement.DropSchema;
import io.nextval.sql.statement.DropSequence;
import io.nextval.sql.statement.DropUser;
import io.nextval.sql.statement.Explain;
import io.nextval.sql.statement.ForDatabase;
import io.nextval.sql.statement.ForwardSetval;
import io.nextval.sql.statement.Grant;
import io.nextval.sql.statement.GrantMonitor;
import io.nextval.sql.statement.Query;
import io.nextval.sql.statement.RenameSequence;
import io.nextval.sql.statement.Select;
import io.nextval.sql.statement.Session;
import io.nextval.sql.statement.SetConfig;
import io.nextval.sql.statement.Show;
import io.nextval.sql.statement.ShowCounters;
import io.nextval.sql.statement.ShowKeys;
import io.nextval.sql.statement.ShowVariable;
import io.nextval.sql.statement.Statement;
import io.nextval.sql.statement.UseSequence;
import io.nextval.wire.Program;
import io.nextval.wire.SequenceRef;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ProgramKind;
import io.nextval.wire.program.RowSource;
import io.nextval.wire.program.SessionVariable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Makes the program of a statement: what its driver does to run it. A program stays right for ever,
 * because it holds names and slots, not ids. Stateless.
 */
final class ProgramPlanner {
    /** Variables that PostgreSQL shows in another case than the others. */
    private static final Map<String, String> LABELS =
            Map.of(
                    "datestyle", "DateStyle",
                    "intervalstyle", "IntervalStyle",
                    "timezone", "TimeZone");

    private ProgramPlanner() {}

    /** True if the engine of the catalog runs the statement, so that it also tells the columns. */
    static boolean isQuery(Statement statement) {
        return statement instanceof Query
                || statement instanceof Show
                || statement instanceof Explain;
    }

    /**
     * The program of a statement that is not a query.
     *
     * @param sessionSchema the schema of unqualified names
     * @param names values of parameters that name a sequence, by their 1-based index
     * @throws SqlException what is wrong with the statement, as far as that is known before it runs
     */
    static Program plan(
            Statement statement, String sessionSchema, Map<Integer, String> names, Schemas schemas)
            throws SqlException {
        return ComputedNames.plan(
                statement, names, plain -> withPlainNames(plain, sessionSchema, names, schemas));
    }

    private static Program withPlainNames(
            Statement statement, String sessionSchema, Map<Integer, String> names, Schemas schemas)
            throws SqlException {
        if (statement instanceof ForwardSetval set) {
            return ForwardSetvalStatement.plan(set, sessionSchema, schemas);
        } else if (statement instanceof Select select) {
            return SelectPlanner.plan(select, sessionSchema, names, schemas);
        } else if (statement instanceof AccountCall call) {
            return AccountStatements.program(call, sessionSchema, names, schemas);
        } else if (statement instanceof CounterCall call) {
            return CounterStatements.program(call, sessionSchema, names, schemas);
        } else if (statement instanceof AlterCounters alter) {
            return alter("ALTER SEQUENCE", alter.name(), false, sessionSchema, schemas);
        } else if (statement instanceof AdvanceCounters advance) {
            return alter("ALTER SEQUENCE", advance.name(), false, sessionSchema, schemas);
        } else if (statement instanceof CreateSequence create) {
            create.options().resolve();
            String schema = schemas.of(create.name(), sessionSchema, Schemas.Use.CREATE).name();
            return command("CREATE SEQUENCE", Slots.of(schema, create.name().name()), List.of());
        } else if (statement instanceof AlterSequence alter) {
            return alter("ALTER SEQUENCE", alter.name(), alter.ifExists(), sessionSchema, schemas);
        } else if (statement instanceof RenameSequence rename) {
            return rename(rename, sessionSchema, schemas);
        } else if (statement instanceof CommentOnSequence comment) {
            return alter("COMMENT", comment.name(), false, sessionSchema, schemas);
        } else if (statement instanceof AddOptimizer add) {
            // With the tag ALTER SEQUENCE, the wrapping driver would add FOR DATABASE.
            return alter("ADD OPTIMIZER", add.name(), false, sessionSchema, schemas);
        } else if (statement instanceof AddKeys add) {
            return alter("ALTER SEQUENCE", add.name(), true, sessionSchema, schemas);
        } else if (statement instanceof AddAccounts add) {
            return alter("ALTER SEQUENCE", add.name(), false, sessionSchema, schemas);
        } else if (statement instanceof AlterSequenceQuota quota) {
            return alter("ALTER SEQUENCE", quota.name(), false, sessionSchema, schemas);
        } else if (statement instanceof ShowCounters show) {
            return QueryProgram.of(show, CounterParts.COLUMNS, List.of());
        } else if (statement instanceof ShowKeys show) {
            return QueryProgram.of(show, KeyParts.COLUMNS, List.of());
        } else if (statement instanceof DropSequence drop) {
            return drop(drop, sessionSchema, schemas);
        } else if (statement instanceof ForDatabase of) {
            return plan(of.statement(), sessionSchema, names, schemas);
        } else if (statement instanceof UseSequence use) {
            return alter("USE SEQUENCE", use.name(), false, sessionSchema, schemas);
        } else if (statement instanceof CreateSchema create) {
            Schemas.checkNew(create.name());
            return command("CREATE SCHEMA", Program.CATALOG_SLOT, List.of());
        } else if (statement instanceof DropSchema drop) {
            for (String name : drop.names()) {
                Schemas.checkDroppable(name);
            }
            return command("DROP SCHEMA", Program.CATALOG_SLOT, List.of());
        } else if (UserStatements.takes(statement)) {
            return user(statement, sessionSchema, schemas);
        } else if (ClusterStatements.takes(statement)) {
            return command("ALTER CLUSTER", Program.CATALOG_SLOT, List.of());
        } else if (statement instanceof Session session) {
            return SessionPlanner.plan(session);
        } else if (statement instanceof SetConfig set) {
            return SessionPlanner.plan(set);
        } else if (statement instanceof ShowVariable show) {
            return show(show.name());
        }
        throw new IllegalStateException("no program for " + statement.getClass().getSimpleName());
    }

    private static Program alter(
            String tag, QualifiedName name, boolean ifExists, String sessionSchema, Schemas schemas)
            throws SqlException {
        String schema =
                CommandPlanner.schema(name, ifExists, sessionSchema, schemas, Schemas.Use.ALTER);
        return command(tag, Slots.of(schema, name.name()), List.of());
    }

    private static Program user(Statement statement, String sessionSchema, Schemas schemas)
            throws SqlException {
        if (statement instanceof AlterSequenceOwner alter) {
            return alter("ALTER SEQUENCE", alter.name(), alter.ifExists(), sessionSchema, schemas);
        } else if (statement instanceof Grant grant) {
            return grant(grant, sessionSchema, schemas);
        } else if (statement instanceof GrantMonitor grant) {
            return command(
                    grant.revoke() ? "REVOKE ROLE" : "GRANT ROLE", Program.CATALOG_SLOT, List.of());
        }
        String tag =
                statement instanceof CreateUser
                        ? "CREATE ROLE"
                        : statement instanceof DropUser ? "DROP ROLE" : "ALTER ROLE";
        return command(tag, Program.CATALOG_SLOT, List.of());
    }

    /** One sequence is a command of its group; several, and schemas, belong to the catalog. */
    private static Program grant(Grant grant, String sessionSchema, Schemas schemas)
            throws SqlException {
        String tag = grant.revoke() ? "REVOKE" : "GRANT";
        return grant.target() instanceof Grant.Sequences sequences && sequences.names().size() == 1
                ? alter(tag, sequences.names().get(0), false, sessionSchema, schemas)
                : command(tag, Program.CATALOG_SLOT, List.of());
    }

    /**
     * The program lists the old name, which a driver looks up in its search path, and then the new
     * one, so that the driver keeps its currval.
     */
    private static Program rename(RenameSequence rename, String sessionSchema, Schemas schemas)
            throws SqlException {
        CommandPlanner.schema(
                rename.name(), rename.ifExists(), sessionSchema, schemas, Schemas.Use.ALTER);
        List<SequenceRef> sequences = new ArrayList<>();
        for (QualifiedName name : List.of(rename.name(), rename.newName())) {
            String schema = Schemas.nameOf(name, sessionSchema);
            sequences.add(new SequenceRef(schema, name.name(), Slots.of(schema, name.name())));
        }
        return command("ALTER SEQUENCE", Program.CATALOG_SLOT, sequences);
    }

    private static Program drop(DropSequence drop, String sessionSchema, Schemas schemas)
            throws SqlException {
        List<SequenceRef> dropped = new ArrayList<>(drop.names().size());
        for (QualifiedName name : drop.names()) {
            String schema =
                    CommandPlanner.schema(
                            name, drop.ifExists(), sessionSchema, schemas, Schemas.Use.DROP);
            dropped.add(new SequenceRef(schema, name.name(), Slots.of(schema, name.name())));
        }
        int slot = dropped.size() == 1 ? dropped.get(0).slot() : Program.CATALOG_SLOT;
        return command("DROP SEQUENCE", slot, dropped);
    }

    private static Program command(String tag, int slot, List<SequenceRef> dropped) {
        return new Program(
                ProgramKind.COMMAND,
                tag,
                slot,
                List.of(),
                List.of(),
                List.of(),
                dropped,
                RowSource.SINGLE,
                List.of(),
                List.of());
    }

    /** SHOW ALL gives one row with a column for each variable: only the driver knows the values. */
    private static Program show(String name) throws SqlException {
        List<ProgramColumn> columns = new ArrayList<>();
        if (name.equals("all")) {
            for (SessionVariable variable : SessionVariable.values()) {
                columns.add(column(variable));
            }
        } else {
            String fixed = SessionVariable.of(name) == null ? PgSettings.fixed(name) : null;
            columns.add(
                    fixed == null
                            ? column(SessionChecks.known(name))
                            : new ProgramColumn(name, "text", new ColumnSource.Constant(fixed)));
        }
        return new Program(
                ProgramKind.ROWS,
                "SHOW",
                0,
                List.of(),
                List.of(),
                Collections.unmodifiableList(columns),
                List.of(),
                RowSource.SINGLE,
                List.of(),
                List.of());
    }

    private static ProgramColumn column(SessionVariable variable) {
        String name = variable.variable();
        return new ProgramColumn(
                LABELS.getOrDefault(name, name), "text", new ColumnSource.Session(name));
    }
}
