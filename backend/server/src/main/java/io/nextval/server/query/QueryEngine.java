package io.nextval.server.query;

import io.nextval.jdbc.functions.time.SessionClock;
import io.nextval.jdbc.functions.time.TimeCasts;
import io.nextval.jdbc.functions.value.Texts;
import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.instruments.Events.Event;
import io.nextval.server.query.run.CatalogState;
import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.Operator;
import io.nextval.server.query.run.QueryData;
import io.nextval.server.query.run.QuerySource;
import io.nextval.server.query.run.SequenceChoice;
import io.nextval.server.query.run.SequenceRow;
import io.nextval.server.query.run.SessionInfo;
import io.nextval.server.query.value.Budget;
import io.nextval.server.query.value.NamedOid;
import io.nextval.server.query.value.QueryException;
import io.nextval.server.query.value.QueryLimits;
import io.nextval.server.query.value.SentBytes;
import io.nextval.server.query.view.CatalogView;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.status.ClusterReport;
import io.nextval.server.text.NearestName;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.Query;
import io.nextval.wire.Notice;
import io.nextval.wire.Result;
import io.nextval.wire.program.ResultColumn;

import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Plans and runs queries for {@link CatalogQueries}. The plan determines which data is needed, the
 * {@link QuerySource} fetches it, and the plan runs over it. Only the fetch waits, and it blocks no
 * thread.
 */
final class QueryEngine {
    /** Almost any name is close to one that is shorter than this. */
    private static final int HINTED_CHARS_MIN = 3;

    private final QuerySource source;
    private final Executor threads;
    private final InstantSource clock;
    private final PlanCache plans;

    /**
     * @param threads where plans are made and run
     * @param clock gives {@code now()}
     */
    QueryEngine(QuerySource source, PlanCache plans, Executor threads, InstantSource clock) {
        this.plans = plans;
        this.source = source;
        this.threads = threads;
        this.clock = clock;
    }

    PlanCache plans() {
        return plans;
    }

    QuerySource source() {
        return source;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // thenCompose hands the inner one on
    CompletableFuture<Result> run(
            Query query, List<@Nullable Object> parameters, SessionInfo session) {
        return CompletableFuture.supplyAsync(() -> prepare(query, parameters, session), threads)
                .thenCompose(prepared -> prepared);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // thenCompose hands the inner one on
    private CompletableFuture<Result> prepare(
            Query query, List<@Nullable Object> parameters, SessionInfo session) {
        PlannedQuery plan;
        try {
            plan = plans.plan(query, session.schema());
        } catch (QueryException e) {
            return missingFirst(query, session, e).thenCompose(CompletableFuture::failedFuture);
        } catch (SqlException e) {
            return CompletableFuture.failedFuture(e);
        }
        try {
            List<@Nullable Object> typed =
                    plan.typed(parameters, new SessionClock(session.zone(), now()));
            Execution before = run(typed, session, QueryData.EMPTY);
            Set<QualifiedName> names = plan.sequences(before);
            SequenceChoice choice = names == null ? plan.choice(before) : SequenceChoice.ALL;
            Set<Integer> old = new ConcurrentSkipListSet<>();
            QuerySource from = plan.lists() ? source.orLastKnown(old::add, threads) : source;
            return read(from, plan, names, choice, plan.counters(from, before))
                    .thenApply(data -> execute(query, plan, typed, session, data))
                    .thenCompose(rows -> rows)
                    .thenApply(result -> old.isEmpty() ? result : withWarning(result, old));
        } catch (ValueException e) {
            return CompletableFuture.failedFuture(
                    QueryException.of(e).toSqlException(query.text()));
        }
    }

    private static Result withWarning(Result result, Set<Integer> old) {
        String warning =
                "the result may be stale: no leader in group "
                        + String.join(", ", old.stream().map(String::valueOf).toList())
                        + "; check that a majority of the nodes is running";
        return new Result(
                result.columns(),
                result.rows(),
                result.updateCount(),
                List.of(new Notice(SqlState.MAY_BE_OLD, warning)));
    }

    private Execution run(List<@Nullable Object> parameters, SessionInfo session, QueryData data) {
        return new Execution(
                parameters,
                session,
                data,
                new Budget(QueryLimits.RUN_MILLIS_MAX, QueryLimits.HELD_BYTES_MAX),
                now());
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MICROS);
    }

    private record Observed(ClusterReport report, List<Event> events) {}

    private CompletableFuture<QueryData> read(
            QuerySource source,
            PlannedQuery plan,
            @Nullable Set<QualifiedName> names,
            SequenceChoice choice,
            CompletableFuture<Supplier<List<CounterList>>> numbers) {
        CompletableFuture<Supplier<List<SequenceRow>>> sequences =
                names == null
                        ? (plan.readsDump() ? source.chosenForDump(choice) : source.chosen(choice))
                        : names.isEmpty()
                                ? CompletableFuture.completedFuture(List::of)
                                : source.sequences(names).thenApply(rows -> () -> rows);
        CompletableFuture<CatalogState> catalog =
                plan.readsCatalog()
                        ? source.catalogState()
                        : CompletableFuture.completedFuture(CatalogState.EMPTY);
        CompletableFuture<Observed> observed =
                plan.readsReport()
                        ? source.report().thenCombine(source.events(), Observed::new)
                        : CompletableFuture.completedFuture(
                                new Observed(ClusterReport.EMPTY, List.of()));
        // Rows are built last, on the thread that runs the query, so waiting queries hold none.
        return CompletableFuture.allOf(sequences, catalog, numbers, observed)
                .thenApplyAsync(
                        all ->
                                data(source, sequences.join().get(), catalog.join())
                                        .with(numbers.join().get())
                                        .with(observed.join().report, observed.join().events),
                        threads);
    }

    private CompletableFuture<Result> execute(
            Query query,
            PlannedQuery plan,
            List<@Nullable Object> parameters,
            SessionInfo session,
            QueryData data) {
        for (QualifiedName name : plan.sequenceTables()) {
            SequenceRow row = data.sequence(name);
            if (row == null) {
                return missing(query, session, name).thenCompose(CompletableFuture::failedFuture);
            } else if (!session.actor().may(Privileges.SELECT, row.info())) {
                return CompletableFuture.failedFuture(denied(name));
            }
        }
        try {
            Execution run = run(parameters, session, data);
            return CompletableFuture.completedFuture(
                    new Result(plan.columns(), rows(plan, run), -1, List.of()));
        } catch (ValueException problem) {
            QueryException e = QueryException.of(problem);
            QualifiedName missing = e.missing();
            if (missing != null) {
                return missing(missing, session, 0).thenCompose(CompletableFuture::failedFuture);
            }
            return CompletableFuture.failedFuture(e.toSqlException(query.text()));
        } catch (StackOverflowError e) {
            return CompletableFuture.failedFuture(
                    new SqlException(
                            SqlState.TOO_COMPLEX,
                            "the statement is too deeply nested to be run",
                            "",
                            "",
                            0));
        }
    }

    private static SqlException denied(QualifiedName name) {
        return new SqlException(
                SqlState.INSUFFICIENT_PRIVILEGE,
                "permission denied for sequence " + name.name(),
                "",
                "",
                0);
    }

    private static List<List<@Nullable Object>> rows(PlannedQuery plan, Execution run) {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        long bytes = 0;
        Operator.Cursor cursor = plan.operator().open(run);
        for (@Nullable Object @Nullable [] row = cursor.next(); row != null; row = cursor.next()) {
            run.budget().step();
            bytes += SentBytes.of(row);
            if (rows.size() == QueryLimits.ROWS_MAX) {
                throw tooLarge(QueryLimits.ROWS_MAX + " rows");
            }
            if (bytes > QueryLimits.RESULT_BYTES_MAX) {
                throw tooLarge((QueryLimits.RESULT_BYTES_MAX >> 20) + " MB");
            }
            List<@Nullable Object> values = new ArrayList<>(row.length);
            for (Object value : row) {
                values.add(sent(value, plan.columns().get(values.size()), run));
            }
            rows.add(values);
        }
        return rows;
    }

    /** Dates, timestamps without a zone and intervals travel as texts, which every driver reads. */
    private static @Nullable Object sent(
            @Nullable Object value, ResultColumn column, Execution run) {
        if (value instanceof NamedOid named) {
            return column.typeName().equals("text") ? named.name() : (Object) named.oid();
        }
        return value instanceof Instant ? value : TimeCasts.shown(value, run.clock());
    }

    private static QueryException tooLarge(String limit) {
        return new QueryException(
                SqlState.PROGRAM_LIMIT,
                "the result has more than " + limit,
                "use WHERE or LIMIT and OFFSET to read it in parts");
    }

    /** An unknown name in FROM is reported before any other error. */
    CompletableFuture<SqlException> missingFirst(
            Query query, SessionInfo session, QueryException problem) {
        SqlException otherwise = problem.toSqlException(query.text());
        otherwise.initCause(problem);
        Set<QualifiedName> names;
        try {
            names = PlanCache.sequenceNames(query, session.schema()).keySet();
        } catch (SqlException e) {
            return CompletableFuture.completedFuture(e);
        } catch (QueryException known) {
            return CompletableFuture.completedFuture(otherwise);
        }
        if (names.isEmpty()) {
            return CompletableFuture.completedFuture(otherwise);
        }
        return source.sequences(new HashSet<>(names))
                .thenCompose(
                        rows -> {
                            for (QualifiedName name : names) {
                                if (rows.stream().noneMatch(row -> is(row, name))) {
                                    return missing(query, session, name);
                                }
                            }
                            return CompletableFuture.completedFuture(otherwise);
                        })
                .exceptionally(unavailable -> otherwise);
    }

    static boolean is(SequenceRow row, QualifiedName name) {
        return row.name().equals(name.name()) && row.schema().equals(name.schema());
    }

    private CompletableFuture<SqlException> missing(
            Query query, SessionInfo session, QualifiedName name) {
        try {
            Map<QualifiedName, SqlParserPos> places =
                    PlanCache.sequenceNames(query, session.schema());
            return missing(name, session, PlanCache.offset(query, places.get(name)));
        } catch (SqlException e) {
            return CompletableFuture.completedFuture(e);
        }
    }

    /** The error for a sequence that is not there, with the name that was probably meant. */
    CompletableFuture<SqlException> missing(QualifiedName name, SessionInfo session, int position) {
        return source.chosen(SequenceChoice.ALL)
                .thenApplyAsync(Supplier::get, threads)
                .handle((rows, problem) -> rows == null ? List.<SequenceRow>of() : rows)
                .thenApply(rows -> missing(name, session, rows, position));
    }

    /** Combines the rows with this node's local view of the cluster. */
    QueryData hints(List<SequenceRow> rows) {
        return data(source, rows, CatalogState.EMPTY);
    }

    private static QueryData data(
            QuerySource source, List<SequenceRow> rows, CatalogState catalog) {
        return new QueryData(
                rows,
                catalog,
                source.nodes(),
                source.groups(),
                source.moves(),
                source.settings(),
                ClusterReport.EMPTY,
                List.of(),
                List.of());
    }

    static SqlException missing(
            QualifiedName name, SessionInfo session, List<SequenceRow> rows, int position) {
        boolean inSession = session.schema().equals(name.schema());
        String shown = inSession ? name.name() : name.schema() + "." + name.name();
        List<String> known = CatalogView.names();
        for (CatalogView view : CatalogView.values()) {
            if (view.schema().equals(CatalogView.PG_SEQUENCES.schema())) {
                known.add(view.viewName());
            }
        }
        for (SequenceRow row : rows) {
            known.add(
                    row.schema().equals(session.schema())
                            ? row.name()
                            : row.schema() + "." + row.name());
        }
        String hint =
                viewNamed(name.name())
                        .or(
                                () ->
                                        name.name().length() < HINTED_CHARS_MIN
                                                ? Optional.empty()
                                                : NearestName.of(shown, known))
                        .map(
                                near ->
                                        near.equalsIgnoreCase(name.name())
                                                ? SimilarName.hint(
                                                        new QualifiedName(null, near), name.name())
                                                : "did you mean " + near + "?")
                        .orElse("");
        return new SqlException(
                SqlState.UNDEFINED_TABLE,
                "relation \"" + Texts.shorten(shown) + "\" does not exist",
                "",
                hint,
                position);
    }

    private static Optional<String> viewNamed(String name) {
        for (CatalogView view : CatalogView.values()) {
            if (view.viewName().equals(name)) {
                return Optional.of(view.schema() + "." + name);
            }
        }
        return Optional.empty();
    }
}
