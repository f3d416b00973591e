package io.nextval.server.execution.statements;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.command.Command;
import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.endpoint.binary.ClientInfo;
import io.nextval.server.execution.context.Actors;
import io.nextval.server.execution.context.PlanningContext;
import io.nextval.server.execution.context.Schemas;
import io.nextval.server.execution.context.Users;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.execution.errors.NearestNames;
import io.nextval.server.execution.expressions.ArgumentEvaluator;
import io.nextval.server.execution.expressions.ComputedArguments;
import io.nextval.server.execution.statements.ddl.ClusterStatements;
import io.nextval.server.execution.statements.ddl.CommandPlanner;
import io.nextval.server.execution.statements.ddl.CreateSequenceBatch;
import io.nextval.server.execution.statements.ddl.DatabaseLabels;
import io.nextval.server.execution.statements.ddl.DropWarnings;
import io.nextval.server.execution.statements.ddl.FormatChecks;
import io.nextval.server.execution.statements.ddl.OptimizerStatement;
import io.nextval.server.execution.statements.ddl.RenameStatement;
import io.nextval.server.execution.statements.ddl.StatementAudit;
import io.nextval.server.execution.statements.ddl.UserStatements;
import io.nextval.server.execution.statements.reply.AnswerMessages;
import io.nextval.server.execution.statements.reply.Outcome;
import io.nextval.server.execution.statements.reply.Outcome.Answered;
import io.nextval.server.execution.statements.reply.Outcome.Later;
import io.nextval.server.execution.statements.reply.Outcome.Noted;
import io.nextval.server.execution.statements.reply.Outcome.Proposed;
import io.nextval.server.execution.statements.select.AccountStatements;
import io.nextval.server.execution.statements.select.ComputedNames;
import io.nextval.server.execution.statements.select.CounterStatements;
import io.nextval.server.execution.statements.select.ForwardSetvalStatement;
import io.nextval.server.execution.statements.select.NumberForStatement;
import io.nextval.server.execution.statements.select.ReferenceCheck;
import io.nextval.server.query.run.Actor;
import io.nextval.server.query.run.SessionInfo;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.SchemaInfo;
import io.nextval.server.state.view.UserInfo;
import io.nextval.server.status.ClusterStatusCollector;
import io.nextval.sql.Reading;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.statement.AccountCall;
import io.nextval.sql.statement.AddOptimizer;
import io.nextval.sql.statement.CommentOnSequence;
import io.nextval.sql.statement.CounterCall;
import io.nextval.sql.statement.Explain;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.ForwardSetval;
import io.nextval.sql.statement.RenameSequence;
import io.nextval.sql.statement.Select;
import io.nextval.sql.statement.ShowCounters;
import io.nextval.sql.statement.ShowKeys;
import io.nextval.sql.statement.Statement;
import io.nextval.sql.statement.UseSequence;
import io.nextval.wire.Compile;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Notice;
import io.nextval.wire.NumberFor;
import io.nextval.wire.Program;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Ticket;
import io.nextval.wire.program.NameArgument;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Parses SQL text, then compiles it for the driver or routes it to the class that executes it.
 * Called on the parser threads; never blocks.
 */
public final class StatementRouter implements AutoCloseable {
    private static final Failure NO_TICKET =
            FailureFrames.of(SqlState.PROTOCOL_VIOLATION, "a command requires a request id");

    private final ClusterView view;
    private final Executor parsers;
    private final Actors actors;
    private final StatementCache cache = new StatementCache();
    private final QueryLimiter queries;
    private final UserStatements users;
    private final ClusterStatements cluster;
    private final AccountStatements accounts;
    private final ReferenceCheck references;
    private final BacktickNames backticks;
    private final NumberForStatement keys;
    private final CounterStatements counters;
    private final ForwardSetvalStatement forward;
    private final OptimizerStatement optimizers;
    private final KeyParts parts;
    private final CounterParts counterParts;
    private final DropWarnings drops;
    private final FormatChecks formats;
    private final IdentifyStatement identities;

    /**
     * Creates a router.
     *
     * @param parsers continues a statement that waited for the catalog
     */
    public StatementRouter(
            ClusterView view,
            ClusterStatusCollector clusterStatus,
            NearestNames names,
            Executor parsers) {
        this.view = view;
        this.parsers = parsers;
        this.actors = new Actors(view);
        this.queries = new QueryLimiter(view, clusterStatus);
        this.references = new ReferenceCheck(view, names);
        this.backticks = new BacktickNames(view, parsers);
        this.users = new UserStatements(view);
        this.keys = new NumberForStatement(view);
        this.counters = new CounterStatements(view);
        this.forward = new ForwardSetvalStatement(view);
        this.optimizers = new OptimizerStatement(view);
        this.parts = new KeyParts(view);
        this.counterParts = new CounterParts(view, parsers);
        this.drops = new DropWarnings(view, parsers);
        this.formats = new FormatChecks(view);
        this.identities = new IdentifyStatement(view);
        this.cluster = new ClusterStatements(view);
        this.accounts = new AccountStatements(view);
    }

    private interface Attempt {
        Outcome with(PlanningContext context) throws SqlException;
    }

    public void warmUp() {
        queries.warmUp();
    }

    /** How many statements were parsed because they were not in the cache. */
    public long parses() {
        return cache.parses();
    }

    /** Compiles a statement. */
    public Outcome compile(Compile request, ClientInfo client) {
        try {
            Reading reading = cache.parse(request.sql());
            return backticks.meant(
                    reading,
                    request.schema(),
                    meant -> compile(meant, reading.notices(), request, client));
        } catch (SqlException e) {
            return new Answered(FailureFrames.of(e));
        }
    }

    private Outcome compile(
            Statement statement, List<String> notices, Compile request, ClientInfo client) {
        try {
            if (ClusterStatements.isExplained(statement)) {
                return new Answered(ClusterStatements.program(statement));
            } else if (ProgramPlanner.isQuery(statement)) {
                return later(queries.program(statement, session(request.schema(), client)));
            }
        } catch (SqlException e) {
            return new Answered(FailureFrames.of(e));
        }
        Map<Integer, String> names = new HashMap<>();
        for (NameArgument name : request.names()) {
            names.put(name.parameter(), name.text());
        }
        return attempt(
                client.sessionUser(),
                context -> compiled(statement, notices, request, names, context));
    }

    /** The driver answers CURRVAL itself, so the privilege for it is checked here. */
    private Outcome compiled(
            Statement statement,
            List<String> notices,
            Compile request,
            Map<Integer, String> names,
            PlanningContext context)
            throws SqlException {
        Program plain = ProgramPlanner.plan(statement, request.schema(), names, context.schemas());
        Program program =
                plain.with(
                        notices.stream().map(text -> new Notice(SqlState.WARNING, text)).toList());
        return context.actor().unlimited()
                ? new Answered(program)
                : later(references.readable(program, context.actor()));
    }

    /** Runs a query, or returns the log command for a statement. */
    public Outcome execute(Execute request, ClientInfo client) {
        if (request.sql().equals(Execute.EACH)) {
            return each(request, client);
        } else if (request.sql().equals(Execute.IDENTIFY)) {
            return identities.execute(request);
        }
        try {
            Reading reading = cache.parse(request.sql());
            return backticks.meant(
                    reading, request.schema(), meant -> execute(meant, request, client));
        } catch (SqlException e) {
            return new Answered(FailureFrames.of(e));
        }
    }

    /**
     * As {@link #execute}, for a cached statement that draws by key or from a counter; otherwise
     * null. Called on event loops, which preserves the order of the requests of a connection.
     */
    public @Nullable Outcome numberFor(Execute request, ClientInfo client) {
        Reading reading = cache.known(request.sql());
        Statement statement = reading == null ? null : reading.statement();
        if (statement instanceof CounterCall call
                && reading != null
                && reading.folded() == null
                && !call.function().onlyReads()) {
            return reading.computed()
                    ? execute(call, request, client)
                    : counters.execute(call, request, client);
        }
        Expression.NumberFor number = NumberForStatement.in(statement);
        return number != null
                        && statement instanceof Select select
                        && reading != null
                        && reading.folded() == null
                ? keys.execute(select, number, request, client)
                : null;
    }

    /** Returns the log command for the number of a key. Called on event loops. */
    public Outcome numberFor(NumberFor request, ClientInfo client) {
        return keys.execute(request, client);
    }

    private Outcome each(Execute request, ClientInfo client) {
        Ticket ticket = request.ticket();
        if (ticket == null) {
            return new Answered(NO_TICKET);
        }
        CreateSequenceBatch asked = CreateSequenceBatch.of(request.parameters());
        Attempt attempt = context -> asked.outcome(request, ticket, context, client);
        return client.sessionUser().loggedIn()
                ? informed(client.sessionUser(), attempt)
                : attempt(client.sessionUser(), attempt);
    }

    private Outcome execute(Statement written, Execute request, ClientInfo client) {
        Expression.NumberFor number = NumberForStatement.in(written);
        if (number != null) {
            return keys.execute((Select) written, number, request, client);
        }
        try {
            Statement statement =
                    ComputedArguments.bound(
                            ComputedNames.bound(written, request, client, view.clock()),
                            request,
                            client,
                            view.clock());
            if (statement instanceof CounterCall call) {
                return counters.execute(call, request, client);
            } else if (statement instanceof ForwardSetval set) {
                ArgumentEvaluator arguments =
                        new ArgumentEvaluator(request, client, view.clock(), set.parameterCount());
                return attempt(
                        client.sessionUser(),
                        context -> forward.outcome(set, request, arguments, context));
            } else if (statement instanceof AddOptimizer add) {
                StatementAudit audit = StatementAudit.of(add, request.schema(), client);
                return attempt(
                        client.sessionUser(),
                        context -> optimizers.outcome(add, request, context, audit));
            } else if (statement instanceof AccountCall call) {
                return attempt(
                        client.sessionUser(), context -> accounts.outcome(call, request, context));
            } else if (statement instanceof ShowCounters show) {
                return later(
                        counterParts.read(show, request.schema(), actors.of(client.sessionUser())));
            } else if (statement instanceof ShowKeys show) {
                return later(parts.read(show.part(), actors.of(client.sessionUser())));
            } else if (statement instanceof UseSequence) {
                return command(statement, request, client.sessionUser());
            } else if (CommandPlanner.isCommand(statement)) {
                return new Noted(
                        command(statement, request, client.sessionUser()),
                        StatementAudit.of(statement, request.schema(), client));
            } else if (statement instanceof Select select && ReferenceCheck.ofSequences(select)) {
                return attempt(
                        client.sessionUser(),
                        context -> later(references.answer(select, request, context)));
            } else if (ClusterStatements.isExplained(statement)) {
                return informed(
                        client.sessionUser(),
                        context -> cluster.explain((Explain) statement, context));
            } else if (statement instanceof Select || ProgramPlanner.isQuery(statement)) {
                SessionInfo session = session(request.schema(), client).in(request.timeZone());
                return later(queries.run(statement, request.parameters(), session));
            }
            return new Answered(
                    FailureFrames.of(
                            SqlState.FEATURE_NOT_SUPPORTED,
                            "a session statement is run by the driver and cannot be sent for execution"));
        } catch (SqlException e) {
            return new Answered(FailureFrames.of(e));
        }
    }

    private Outcome command(Statement statement, Execute request, SessionUser sessionUser) {
        Ticket ticket = request.ticket();
        if (ticket == null) {
            return new Answered(NO_TICKET);
        }
        Attempt attempt = context -> command(statement, request, ticket, context);
        return sessionUser.loggedIn()
                        || UserStatements.takes(statement)
                        || ClusterStatements.takes(statement)
                        || statement instanceof RenameSequence
                ? informed(sessionUser, attempt)
                : attempt(sessionUser, attempt);
    }

    private Outcome command(
            Statement statement, Execute request, Ticket ticket, PlanningContext context)
            throws SqlException {
        if (statement instanceof CommentOnSequence comment) {
            String schema =
                    context.schemas()
                            .of(comment.name(), request.schema(), Schemas.Use.ALTER)
                            .name();
            return optimizers.comment(
                    comment,
                    schema,
                    request.group(),
                    kept -> planned(kept, request, ticket, context));
        }
        return planned(statement, request, ticket, context);
    }

    private Outcome planned(
            Statement statement, Execute request, Ticket ticket, PlanningContext context)
            throws SqlException {
        // Whether the group owns the slot is for its own state to say, not for this node's map.
        int group = request.group();
        String schema = request.schema();
        try {
            if (ClusterStatements.takes(statement)) {
                return cluster.outcome(statement, ticket, group, context);
            } else if (statement instanceof RenameSequence rename) {
                return new RenameStatement(view, rename, schema).outcome(ticket, group, context);
            }
            if (UserStatements.takes(statement)) {
                return users.outcome(statement, ticket, group, schema, context);
            }
            CommandPlanner.checkClose(statement, view.clock());
            Command.Ticketed command =
                    DatabaseLabels.unlessOtherKind(
                            statement,
                            CommandPlanner.of(statement, ticket, schema, context),
                            view,
                            group);
            Proposed proposed =
                    new CommandPlanner.Planned(
                                    group, CommandPlanner.actor(statement, schema, context))
                            .proposed(
                                    DatabaseLabels.distrusted(command, view, group),
                                    AnswerMessages.of(statement, schema, context.schemas()));
            return formats.checked(drops.warned(optimizers.warned(proposed)));
        } catch (CommandFormatException e) {
            throw CommandPlanner.tooLarge(e);
        }
    }

    /**
     * Tries with this node's copy of the schemas. The copy may be stale, so the catalog is read
     * before a schema is reported missing: a session always sees its own changes.
     */
    private Outcome attempt(SessionUser sessionUser, Attempt attempt) {
        Actor actor;
        try {
            actor = actors.of(sessionUser);
        } catch (SqlException e) {
            return new Answered(FailureFrames.of(e));
        }
        PlanningContext context =
                new PlanningContext(new Schemas(view.schemas()), new Users(List.of(), actor));
        Outcome outcome = attempt(attempt, context);
        return context.schemas().missed() ? informed(sessionUser, attempt) : outcome;
    }

    /** Reads the catalog first, so that every earlier change is visible, including privileges. */
    private Outcome informed(SessionUser sessionUser, Attempt attempt) {
        GroupReplica catalog = view.replica(GroupState.CATALOG_GROUP);
        if (catalog == null) {
            return new Answered(new Redirect(RedirectReason.NOT_READY, 0, ""));
        }
        return new Later(
                catalog.read(CatalogNow::of)
                        .thenApplyAsync(now -> attempt(sessionUser, attempt, now), parsers));
    }

    private record CatalogNow(List<SchemaInfo> schemas, List<UserInfo> users) {
        static CatalogNow of(GroupState state) {
            return new CatalogNow(state.schemas(), state.users());
        }
    }

    private Outcome attempt(SessionUser sessionUser, Attempt attempt, CatalogNow now) {
        try {
            Users users = new Users(now.users(), actors.of(sessionUser, now.users()));
            return attempt(attempt, new PlanningContext(new Schemas(now.schemas()), users));
        } catch (SqlException e) {
            return new Answered(FailureFrames.of(e));
        }
    }

    private static Outcome attempt(Attempt attempt, PlanningContext context) {
        try {
            return attempt.with(context);
        } catch (SqlException e) {
            return new Answered(FailureFrames.of(e));
        }
    }

    private static Outcome later(CompletableFuture<Frame> frame) {
        return new Later(frame.thenApply(Answered::new));
    }

    private SessionInfo session(String schema, ClientInfo client) throws SqlException {
        String user = client.user().isEmpty() ? SessionInfo.DATABASE : client.user();
        return new SessionInfo(schema, user, SessionInfo.DATABASE, actors.of(client.sessionUser()));
    }

    @Override
    public void close() {
        queries.close();
        formats.close();
    }
}
