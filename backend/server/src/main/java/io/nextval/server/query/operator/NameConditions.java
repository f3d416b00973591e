package io.nextval.server.query.operator;

import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.Operator.Scalar;
import io.nextval.server.query.run.SequenceChoice;
import io.nextval.server.query.value.Values;
import io.nextval.server.query.view.CatalogView;
import io.nextval.server.state.value.SequenceName;

import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.type.SqlTypeFamily;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A query's conditions on the sequence names in a view, so that the scan reads only the needed
 * sequences: conditions on schema and name alone, and a LIMIT in their order. The operators apply
 * all of them again, so this filter may pass extra rows.
 */
final class NameConditions {
    /**
     * The rows that a query wants of a scan.
     *
     * @param order of the names
     */
    record First(Comparator<SequenceName> order, @Nullable Scalar offset, @Nullable Scalar limit) {}

    private final CatalogView view;
    private final int column;
    private final @Nullable Scalar condition;
    private final @Nullable First first;

    private NameConditions(
            CatalogView view, int column, @Nullable Scalar condition, @Nullable First first) {
        this.view = view;
        this.column = column;
        this.condition = condition;
        this.first = first;
    }

    /**
     * @param conditions all that the rows of the view must fulfil
     * @param first null if all rows are wanted
     */
    static NameConditions of(
            CatalogView view, List<RexNode> conditions, @Nullable First first, Scalars scalars) {
        int column = view.namesColumn();
        List<Scalar> ofNames = new ArrayList<>();
        for (RexNode condition : conditions) {
            if (column >= 0 && isOfNames(condition, column)) {
                ofNames.add(scalars.build(condition));
            }
        }
        boolean complete = column >= 0 && ofNames.size() == conditions.size();
        return new NameConditions(
                view,
                column,
                ofNames.isEmpty() ? null : Scalars.and(ofNames),
                complete ? first : null);
    }

    /** Whether the expression depends only on the name, and needs no lookup. */
    static boolean isOfNames(RexNode node, int column) {
        if (node instanceof RexInputRef ref) {
            return ref.getIndex() == column || ref.getIndex() == column + 1;
        } else if (node instanceof RexLiteral || node instanceof RexDynamicParam) {
            return true;
        }
        return node instanceof RexCall call
                && switch (call.getKind()) {
                    case AND,
                            OR,
                            NOT,
                            EQUALS,
                            NOT_EQUALS,
                            LESS_THAN,
                            LESS_THAN_OR_EQUAL,
                            GREATER_THAN,
                            GREATER_THAN_OR_EQUAL,
                            IS_NULL,
                            IS_NOT_NULL,
                            SEARCH,
                            LIKE ->
                            call.getOperands().stream().allMatch(o -> isOfNames(o, column));
                    case CAST -> isText(call) && isOfNames(call.operands.get(0), column);
                    default -> false;
                };
    }

    private static boolean isText(RexNode node) {
        return node.getType().getSqlTypeName().getFamily() == SqlTypeFamily.CHARACTER;
    }

    SequenceChoice choice(Execution run) {
        First wanted = view.showsAll() || run.session().actor().unlimited() ? first : null;
        if (condition == null && wanted == null) {
            return SequenceChoice.ALL;
        }
        long skipped = wanted == null ? 0 : Operators.offset(run, wanted.offset());
        long most = wanted == null ? Long.MAX_VALUE : Operators.limit(run, wanted.limit());
        @Nullable Object[] row = new @Nullable Object[column + 2];
        return new SequenceChoice(
                name -> {
                    row[column] = name.schema();
                    row[column + 1] = name.name();
                    return condition == null || Boolean.TRUE.equals(condition.value(run, row));
                },
                wanted == null ? SequenceName.BY_SCHEMA : wanted.order(),
                most > Long.MAX_VALUE - skipped ? Long.MAX_VALUE : skipped + most);
    }

    /**
     * Returns the scan below a LIMIT, if only row-by-row projections and one filter lie between
     * them; otherwise null.
     */
    static @Nullable TableScan scanOf(Sort sort) {
        RelNode rel = sort.getInput();
        while (rel instanceof Project project && Projection.isRowByRow(project)) {
            rel = project.getInput();
        }
        RelNode input = rel instanceof Filter filter ? filter.getInput() : rel;
        return sort.fetch != null && input instanceof TableScan scan ? scan : null;
    }

    /** The order of the names that a query sorts by; null if it sorts by something else. */
    static @Nullable Comparator<SequenceName> order(Sort sort, int column) {
        Comparator<SequenceName> order = null;
        boolean bySchema = false;
        boolean byName = false;
        for (RelFieldCollation field : sort.getCollation().getFieldCollations()) {
            int index = source(sort.getInput(), field.getFieldIndex()) - column;
            if (column < 0 || index < 0 || index > 1) {
                return null;
            }
            Comparator<SequenceName> next =
                    index == 0
                            ? (a, b) -> Values.compare(a.schema(), b.schema())
                            : (a, b) -> Values.compare(a.name(), b.name());
            Comparator<SequenceName> directed =
                    field.getDirection().isDescending() ? next.reversed() : next;
            order = order == null ? directed : order.thenComparing(directed);
            bySchema |= index == 0;
            byName |= index == 1;
            if (bySchema && byName) {
                return order;
            }
        }
        return order == null ? SequenceName.BY_SCHEMA : order.thenComparing(SequenceName.BY_SCHEMA);
    }

    /** The column of the scan that a column comes from; -1 if it is computed. */
    static int source(RelNode rel, int index) {
        int source = index;
        for (RelNode node = rel; node instanceof Project project; node = project.getInput()) {
            if (!(project.getProjects().get(source) instanceof RexInputRef ref)) {
                return -1;
            }
            source = ref.getIndex();
        }
        return source;
    }
}
