package io.nextval.server.query;

import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.server.config.HeapPlan;
import io.nextval.server.config.SqlCache;
import io.nextval.server.query.operator.PlanBuilder;
import io.nextval.server.query.plan.FromNames;
import io.nextval.server.query.plan.LogicalPlan;
import io.nextval.server.query.plan.NameStart;
import io.nextval.server.query.plan.Planner;
import io.nextval.server.query.run.Operator;
import io.nextval.server.query.value.Offsets;
import io.nextval.server.query.value.PlanDeadline;
import io.nextval.server.query.value.QueryException;
import io.nextval.server.query.value.QueryLimits;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.Query;

import org.apache.calcite.rel.RelNode;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/** Caches recent plans by the session's schema and the query's text. Thread-safe. */
final class PlanCache {
    private static final Logger LOG = LoggerFactory.getLogger(PlanCache.class);

    /** Makes plans; throws as {@link #plan} does. */
    interface Maker {
        PlannedQuery make(Query query, String schema) throws SqlException;
    }

    private record Key(String schema, String text) {}

    private final SqlCache<Key, PlannedQuery> plans =
            new SqlCache<>(QueryLimits.PLANS_MAX, HeapPlan.OF_JVM, key -> key.text().length());

    private final Maker maker;

    PlanCache() {
        this(PlanDeadline::processorNanos);
    }

    /**
     * @param nanoTime the clock by which planning must end
     */
    PlanCache(LongSupplier nanoTime) {
        this((query, schema) -> planned(query, schema, nanoTime));
    }

    PlanCache(Maker maker) {
        this.maker = maker;
    }

    /** Returns the plan of a query if it is kept, else null. */
    @Nullable PlannedQuery known(Query query, String schema) {
        return plans.get(new Key(schema, query.text()));
    }

    /**
     * Returns the plan of a query.
     *
     * @throws SqlException if the text is invalid
     * @throws QueryException for invalid names or types, 54001 too complex, XX000 any failure of
     *     planning
     */
    PlannedQuery plan(Query query, String schema) throws SqlException {
        PlannedQuery known = known(query, schema);
        if (known != null) {
            return known;
        }
        PlannedQuery made = make(query, schema);
        if (query.text().length() <= QueryLimits.PLAN_TEXT_CHARS_MAX) {
            plans.put(new Key(schema, query.text()), made);
        }
        return made;
    }

    private static PlannedQuery planned(Query query, String schema, LongSupplier nanoTime)
            throws SqlException {
        try {
            LogicalPlan plan = logical(query, schema, nanoTime);
            RelNode rel = plan.rel();
            PlanBuilder builder = new PlanBuilder(rel.getCluster().getRexBuilder());
            Operator operator = builder.build(rel, Set.of());
            return new PlannedQuery(operator, plan.columns(), plan.parameters(), builder.scans());
        } catch (StackOverflowError e) {
            throw tooComplex();
        }
    }

    /** Turns every failure into an error of this query, so that its client gets a reply. */
    private PlannedQuery make(Query query, String schema) throws SqlException {
        try {
            return maker.make(query, schema);
        } catch (ValueException e) {
            throw QueryException.of(e);
        } catch (RuntimeException | Error e) {
            LOG.error("a query cannot be planned", e);
            throw new QueryException(
                    SqlState.INTERNAL_ERROR,
                    "the query cannot be planned: " + e.getClass().getName());
        }
    }

    /** Returns the logical plan of a query, not kept; views that do not exist are refused first. */
    static LogicalPlan logical(Query query, String schema) throws SqlException {
        return logical(query, schema, PlanDeadline::processorNanos);
    }

    private static LogicalPlan logical(Query query, String schema, LongSupplier nanoTime)
            throws SqlException {
        try {
            SqlNode tree = Parser.queryTree(query);
            FromNames.of(tree, schema);
            try {
                return Planner.plan(
                        tree, schema, new PlanDeadline(QueryLimits.PLAN_MILLIS_MAX, nanoTime));
            } catch (QueryException e) {
                throw NameStart.moved(e, Parser.queryTree(query));
            }
        } catch (StackOverflowError e) {
            throw tooComplex();
        }
    }

    /** Returns the names that may be sequences, each with its place in the text. */
    static Map<QualifiedName, SqlParserPos> sequenceNames(Query query, String schema)
            throws SqlException {
        return FromNames.of(Parser.queryTree(query), schema);
    }

    int size() {
        return plans.size();
    }

    private static QueryException tooComplex() {
        return new QueryException(
                SqlState.TOO_COMPLEX, "the statement is too deeply nested to be planned");
    }

    /** Returns a position as a 1-based offset, 0 for none. */
    static int offset(Query query, @Nullable SqlParserPos place) {
        return place == null || place.getLineNum() == 0
                ? 0
                : Offsets.of(query.text(), place.getLineNum(), place.getColumnNum()) + 1;
    }
}
