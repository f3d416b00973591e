package io.nextval.jdbc.rows;

import io.nextval.jdbc.functions.value.ArrayTexts;
import io.nextval.jdbc.functions.value.ValueCasts;
import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.jdbc.functions.value.ValueOrder;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** The state of one aggregate: {@code min}, {@code max}, {@code count} or {@code array_agg}. */
final class Accumulator {
    private static final String ARRAY = "array_agg";
    private static final long ROWS_MAX = 10_000_000;

    /** An array of this many bigints stays within the longest text. */
    private static final long ARRAY_ROWS_MAX = 49_000;

    private final String function;
    private final List<@Nullable Object> elements = new ArrayList<>();
    private @Nullable Object best;
    private long count;

    Accumulator(String function) {
        this.function = function;
    }

    /** Throws 54000 for more rows than the function takes. */
    static void checkRows(String function, long rows) {
        long most = function.equals(ARRAY) ? ARRAY_ROWS_MAX : ROWS_MAX;
        if (rows > most) {
            throw new ValueException(
                    ValueException.PROGRAM_LIMIT,
                    function + " over " + rows + " rows exceeds the limit of " + most,
                    "draw fewer numbers in each statement");
        }
    }

    /** Adds a row's value; returns how many characters that adds to an array. */
    int add(@Nullable Object value) {
        if (function.equals(ARRAY)) {
            elements.add(value);
            return value == null ? 1 : ValueCasts.text(value).length() + 1;
        } else if (value != null) {
            count++;
            int sign = function.equals("min") ? -1 : 1;
            if (best == null
                    || (!function.equals("count") && sign * ValueOrder.compare(value, best) >= 0)) {
                best = value;
            }
        }
        return 0;
    }

    @Nullable Object result() {
        return switch (function) {
            case "min", "max" -> best;
            case "count" -> count;
            case ARRAY -> elements.isEmpty() ? null : ArrayTexts.of(elements.toArray());
            default -> throw ValueException.notSupported("the aggregate " + function);
        };
    }
}
