package io.nextval.server.query.operator;

import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.NumberChoice;
import io.nextval.server.query.run.NumberRange;
import io.nextval.server.query.run.Operator.Scalar;
import io.nextval.server.query.run.SequenceChoice;
import io.nextval.server.query.view.CatalogView;
import io.nextval.server.state.view.Account;

import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A query's conditions on {@code nextval.numbers}, so that the scan produces only the needed rows
 * out of millions: the counters, bounds on the first and the last number, the open status, a code,
 * a key, and a LIMIT by number or by time. The operators apply all of them again, so this filter
 * may pass extra rows.
 */
final class NumberConditions {
    private static final CatalogView VIEW = CatalogView.NUMBERS;
    private static final int NUMBER = VIEW.column("number");
    private static final int LAST = VIEW.column("last_number");
    private static final int STATE = VIEW.column("state");
    private static final int CODE = VIEW.column("code");
    private static final int KEY = VIEW.column("key");
    private static final int DRAWN = VIEW.column("drawn_at");

    static final Set<SqlKind> BOUNDS =
            EnumSet.of(
                    SqlKind.EQUALS,
                    SqlKind.LESS_THAN,
                    SqlKind.LESS_THAN_OR_EQUAL,
                    SqlKind.GREATER_THAN,
                    SqlKind.GREATER_THAN_OR_EQUAL);

    /** A comparison of the first or the last number with a value. */
    private record Bound(int column, SqlKind kind, Scalar value) {}

    /** Which rows come first, and how many are wanted. */
    private record First(
            boolean descending, boolean byTime, @Nullable Scalar offset, @Nullable Scalar limit) {}

    private final CounterConditions counters;
    private final List<Bound> bounds = new ArrayList<>();
    private final List<Scalar> states = new ArrayList<>();
    private final List<Scalar> codes = new ArrayList<>();
    private final List<Scalar> keys = new ArrayList<>();
    private final @Nullable First first;

    /**
     * @param sort a LIMIT of the rows that fulfil the conditions, null if there is none
     */
    NumberConditions(
            List<RexNode> conditions, @Nullable Sort sort, RexBuilder rex, Scalars scalars) {
        counters = new CounterConditions(VIEW, conditions, rex, scalars);
        boolean complete = true;
        for (RexNode condition : counters.others()) {
            complete &= isTaken(condition, scalars);
        }
        first = complete && sort != null ? first(sort, scalars) : null;
    }

    private boolean isTaken(RexNode condition, Scalars scalars) {
        if (!(condition instanceof RexCall call) || call.getOperands().size() != 2) {
            return false;
        }
        RexNode left = call.getOperands().get(0);
        RexNode right = call.getOperands().get(1);
        if (isKnown(left)) {
            return isTaken(call.getKind().reverse(), right, scalars.build(left));
        }
        return isKnown(right) && isTaken(call.getKind(), left, scalars.build(right));
    }

    private static boolean isKnown(RexNode node) {
        RexNode value = RexUtil.removeCast(node);
        return value instanceof RexLiteral || value instanceof RexDynamicParam;
    }

    private boolean isTaken(SqlKind kind, RexNode column, Scalar value) {
        if (!(column instanceof RexInputRef ref)) {
            return false;
        } else if (ref.getIndex() == STATE && kind == SqlKind.EQUALS) {
            return states.add(value);
        } else if ((ref.getIndex() == CODE || ref.getIndex() == KEY) && kind == SqlKind.EQUALS) {
            (ref.getIndex() == CODE ? codes : keys).add(value);
            return false; // a limit would count rows with other texts
        }
        return (ref.getIndex() == NUMBER || ref.getIndex() == LAST)
                && BOUNDS.contains(kind)
                && bounds.add(new Bound(ref.getIndex(), kind, value));
    }

    /** Numbers are unique within a counter, so later items of ORDER BY cannot reorder its rows. */
    private @Nullable First first(Sort sort, Scalars scalars) {
        for (RelFieldCollation field : sort.getCollation().getFieldCollations()) {
            int column = NameConditions.source(sort.getInput(), field.getFieldIndex());
            if (column == NUMBER
                    || column == LAST
                    || (column == DRAWN && sort.getCollation().getFieldCollations().size() == 1)) {
                return new First(
                        field.getDirection().isDescending(),
                        column == DRAWN,
                        sort.offset == null ? null : scalars.build(sort.offset),
                        sort.fetch == null ? null : scalars.build(sort.fetch));
            } else if (!counters.isOfCounter(column)) {
                return null;
            }
        }
        return null;
    }

    SequenceChoice names(Execution run) {
        return counters.names(run);
    }

    NumberChoice choice(Execution run) {
        NumberRange numbers = NumberRange.ALL;
        NumberRange lastNumbers = NumberRange.ALL;
        boolean exact = true;
        for (Bound bound : bounds) {
            if (!(bound.value.value(run, new @Nullable Object[0]) instanceof Long value)) {
                exact = false; // a fraction, or NULL
            } else if (bound.column == NUMBER) {
                numbers = narrowed(numbers, bound.kind, value);
            } else {
                lastNumbers = narrowed(lastNumbers, bound.kind, value);
            }
        }
        boolean open = false;
        boolean summarized = false;
        for (Scalar state : states) {
            Object word = state.value(run, new @Nullable Object[0]);
            boolean isOpen = Account.State.OPEN.word().equals(word);
            summarized |= Account.State.SUMMARIZED.word().equals(word);
            open |= isOpen;
            exact &= isOpen;
        }
        long most = Long.MAX_VALUE;
        if (first != null && exact) {
            long skipped = Operators.offset(run, first.offset);
            long wanted = Operators.limit(run, first.limit);
            most = wanted > Long.MAX_VALUE - skipped ? Long.MAX_VALUE : skipped + wanted;
        }
        return new NumberChoice(
                counters.filter(run),
                numbers,
                lastNumbers,
                open,
                summarized,
                most,
                first != null && first.descending,
                first != null && first.byTime,
                text(codes, run),
                text(keys, run));
    }

    private static @Nullable String text(List<Scalar> values, Execution run) {
        return !values.isEmpty()
                        && values.get(0).value(run, new @Nullable Object[0]) instanceof String text
                ? text
                : null;
    }

    private static NumberRange narrowed(NumberRange range, SqlKind kind, long value) {
        return switch (kind) {
            case GREATER_THAN ->
                    value == Long.MAX_VALUE
                            ? NumberRange.NONE
                            : range.within(value + 1, Long.MAX_VALUE);
            case LESS_THAN ->
                    value == Long.MIN_VALUE
                            ? NumberRange.NONE
                            : range.within(Long.MIN_VALUE, value - 1);
            case GREATER_THAN_OR_EQUAL -> range.within(value, Long.MAX_VALUE);
            case LESS_THAN_OR_EQUAL -> range.within(Long.MIN_VALUE, value);
            default -> range.within(value, value);
        };
    }
}
