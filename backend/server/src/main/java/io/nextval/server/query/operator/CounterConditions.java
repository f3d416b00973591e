package io.nextval.server.query.operator;

import io.nextval.server.query.plan.FilterPushdown;
import io.nextval.server.query.run.CounterFilter;
import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.Operator.Scalar;
import io.nextval.server.query.run.SequenceChoice;
import io.nextval.server.query.view.CatalogView;
import io.nextval.server.query.view.SeriesRows;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.Days;

import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * The conditions of a query on sequence, series and period, in {@code nextval.series} or {@code
 * nextval.numbers}. They select whole counters, so the scan tests them before it reads any account.
 * The operators above the scan test them again.
 */
final class CounterConditions {
    private static final @Nullable Object[] NO_ROW = {};

    /** A comparison of {@code period_start} with a value that is the same for all rows. */
    private record Bound(SqlKind kind, Scalar value) {}

    private final int seriesColumn;
    private final int periodColumn;
    private final ImmutableBitSet columns;
    private final NameConditions names;
    private final List<Scalar> tests = new ArrayList<>();
    private final List<Scalar> series = new ArrayList<>();
    private final List<Bound> periods = new ArrayList<>();
    private final List<RexNode> others = new ArrayList<>();

    CounterConditions(CatalogView view, List<RexNode> conditions, RexBuilder rex, Scalars scalars) {
        seriesColumn = view.column("series");
        periodColumn = view.column("period_start");
        columns = ImmutableBitSet.of(0, 1, seriesColumn, periodColumn);
        List<RexNode> all = new ArrayList<>();
        for (RexNode condition : conditions) {
            all.addAll(RelOptUtil.conjunctions(RexUtil.expandSearch(rex, null, condition)));
        }
        names = NameConditions.of(view, all, null, scalars);
        for (RexNode condition : all) {
            if (!FilterPushdown.isMovable(condition)
                    || !columns.contains(RelOptUtil.InputFinder.bits(condition))) {
                others.add(condition);
            } else if (!NameConditions.isOfNames(condition, 0)) {
                tests.add(scalars.build(condition));
                if (condition instanceof RexCall call && call.isA(NumberConditions.BOUNDS)) {
                    noteComparison(
                            call.getKind(), call.operands.get(0), call.operands.get(1), scalars);
                    noteComparison(
                            call.getKind().reverse(),
                            call.operands.get(1),
                            call.operands.get(0),
                            scalars);
                }
            }
        }
    }

    private void noteComparison(SqlKind kind, RexNode column, RexNode value, Scalars scalars) {
        if (column instanceof RexInputRef ref && RelOptUtil.InputFinder.bits(value).isEmpty()) {
            if (ref.getIndex() == periodColumn) {
                periods.add(new Bound(kind, scalars.build(value)));
            } else if (ref.getIndex() == seriesColumn && kind == SqlKind.EQUALS) {
                series.add(scalars.build(value));
            }
        }
    }

    /** The conditions that need more than the counter. */
    List<RexNode> others() {
        return others;
    }

    /** Whether a column has the same value in all rows of a counter. */
    boolean isOfCounter(int column) {
        return column >= 0 && columns.get(column);
    }

    SequenceChoice names(Execution run) {
        return names.choice(run);
    }

    CounterFilter filter(Execution run) {
        String only = null;
        for (Scalar value : series) {
            only = value.value(run, NO_ROW) instanceof String text ? text : only;
        }
        int first = Days.NONE;
        int last = Days.MAX;
        for (Bound bound : periods) {
            // Strict bounds are read as inclusive ones; the test excludes the day itself.
            if (bound.value.value(run, NO_ROW) instanceof LocalDate date
                    && date.getYear() > 0
                    && date.getYear() < 10_000) {
                if (bound.kind != SqlKind.LESS_THAN && bound.kind != SqlKind.LESS_THAN_OR_EQUAL) {
                    first = Math.max(first, Days.of(date));
                }
                if (bound.kind != SqlKind.GREATER_THAN
                        && bound.kind != SqlKind.GREATER_THAN_OR_EQUAL) {
                    last = Math.min(last, Days.of(date));
                }
            }
        }
        return new CounterFilter(names(run).test(), only, first, last, test(run));
    }

    private BiPredicate<SequenceInfo, CounterInfo> test(Execution run) {
        if (tests.isEmpty()) {
            return (sequence, counter) -> true;
        }
        Scalar condition = Scalars.and(tests);
        @Nullable Object[] row = new @Nullable Object[columns.length()];
        return (sequence, counter) -> {
            row[0] = sequence.schema();
            row[1] = sequence.name();
            row[seriesColumn] = SeriesRows.series(counter);
            row[periodColumn] = SeriesRows.date(counter.periodStart());
            return Boolean.TRUE.equals(condition.value(run, row));
        };
    }
}
