package io.nextval.server.query.operator;

import io.nextval.jdbc.functions.time.SessionClock;
import io.nextval.jdbc.functions.time.TimeCasts;
import io.nextval.jdbc.functions.value.ArrayTexts;
import io.nextval.jdbc.functions.value.Texts;
import io.nextval.server.query.value.Budget;

import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The rows that {@code string_agg} or {@code array_agg} puts together for one group. */
final class Collected {
    private final SqlKind kind;
    private final List<Integer> arguments;
    private final @Nullable Comparator<@Nullable Object[]> order;
    private final List<@Nullable Object[]> rows = new ArrayList<>();

    /**
     * @param arguments columns of the value and of what separates it from the one before
     * @param order null for none
     */
    Collected(
            SqlKind kind, List<Integer> arguments, @Nullable Comparator<@Nullable Object[]> order) {
        this.kind = kind;
        this.arguments = arguments;
        this.order = order;
    }

    static boolean isOne(SqlKind kind) {
        return kind == SqlKind.LISTAGG || kind == SqlKind.ARRAY_AGG;
    }

    void add(@Nullable Object[] row, Budget budget) {
        if (kind == SqlKind.ARRAY_AGG || row[arguments.get(0)] != null) {
            budget.hold(row);
            rows.add(row);
        }
    }

    @Nullable Object result(SessionClock clock) {
        if (rows.isEmpty()) {
            return null;
        }
        if (order != null) {
            rows.sort(order);
        }
        int value = arguments.get(0);
        if (kind == SqlKind.ARRAY_AGG) {
            return ArrayTexts.of(
                    rows.stream().map(row -> TimeCasts.shown(row[value], clock)).toArray());
        }
        StringBuilder text = new StringBuilder();
        for (@Nullable Object[] row : rows) {
            Object separator = arguments.size() > 1 ? row[arguments.get(1)] : null;
            text.append(text.isEmpty() || separator == null ? "" : separator);
            text.append(TimeCasts.shown(row[value], clock));
            Texts.checkLength(text.length());
        }
        return text.toString();
    }
}
