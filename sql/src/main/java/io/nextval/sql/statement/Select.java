package io.nextval.sql.statement;

import java.util.ArrayList;
import java.util.List;

/**
 * {@code SELECT item, … [FROM generate_series(a, b)]}, or a SELECT from one such subquery.
 *
 * @param items the columns of the result, at least one
 * @param rows how many rows there are before any aggregate
 * @param parameterCount number of {@code ?} in the statement
 * @param subquery the columns of the subquery or sequence function in FROM, which each row
 *     evaluates before the items; empty if there is none
 */
public record Select(
        List<SelectItem> items, RowSource rows, int parameterCount, List<SelectItem> subquery)
        implements Statement {
    public Select {
        items = List.copyOf(items);
        subquery = List.copyOf(subquery);
    }

    /** A SELECT without a subquery. */
    public Select(List<SelectItem> items, RowSource rows, int parameterCount) {
        this(items, rows, parameterCount, List.of());
    }

    /** Returns every expression of a row, in the order of evaluation. */
    public List<Expression> nodes() {
        List<Expression> nodes = new ArrayList<>();
        subquery.forEach(item -> nodes.addAll(item.expression().nodes()));
        items.forEach(item -> nodes.addAll(item.expression().nodes()));
        return nodes;
    }

    /** Returns whether all rows are aggregated into one. */
    public boolean aggregates() {
        return nodes().stream()
                .anyMatch(node -> node instanceof Expression.Call call && call.isAggregate());
    }
}
