package io.nextval.jdbc.functions.value;

import io.nextval.wire.IntervalValue;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Comparator;

/** The order of values. Text is ordered by code points, whatever the locale. Stateless. */
public final class ValueOrder {
    private ValueOrder() {}

    /** Compares two values of one kind; numbers of different types compare as numbers. */
    public static int compare(Object left, Object right) {
        if (left instanceof Long a && right instanceof Long b) {
            return Long.compare(a, b);
        }
        if (left instanceof String a && right instanceof String b) {
            return compareText(a, b);
        }
        if (left instanceof Boolean a && right instanceof Boolean b) {
            return Boolean.compare(a, b);
        }
        if (left instanceof Instant a && right instanceof Instant b) {
            return a.compareTo(b);
        }
        if (left instanceof LocalDateTime a && right instanceof LocalDateTime b) {
            return a.compareTo(b);
        }
        if (left instanceof LocalDate a && right instanceof LocalDate b) {
            return a.compareTo(b);
        }
        if (left instanceof IntervalValue a && right instanceof IntervalValue b) {
            return a.compareTo(b);
        }
        if (left instanceof Double || right instanceof Double) {
            return Double.compare(
                    ((Number) left).doubleValue() + 0.0, ((Number) right).doubleValue() + 0.0);
        }
        return ValueCasts.decimal(left).compareTo(ValueCasts.decimal(right));
    }

    /** Returns whether a comparison such as {@code <=} holds for a result of {@link #compare}. */
    public static boolean holds(String operator, int order) {
        return switch (operator) {
            case "=" -> order == 0;
            case "<>" -> order != 0;
            case "<" -> order < 0;
            case "<=" -> order <= 0;
            case ">" -> order > 0;
            default -> order >= 0;
        };
    }

    /** Returns the greatest value (sign 1) or the least (sign -1), and ignores NULL. */
    public static @Nullable Object extreme(
            @Nullable Object[] values, int sign, Comparator<Object> order) {
        Object best = null;
        for (Object value : values) {
            if (value != null && (best == null || sign * order.compare(value, best) > 0)) {
                best = value;
            }
        }
        return best;
    }

    private static int compareText(String a, String b) {
        int length = Math.min(a.length(), b.length());
        for (int i = 0; i < length; i++) {
            char x = a.charAt(i);
            char y = b.charAt(i);
            if (x != y) {
                boolean surrogates = Character.isSurrogate(x) && Character.isSurrogate(y);
                if (surrogates || !(Character.isSurrogate(x) || Character.isSurrogate(y))) {
                    return Character.compare(x, y);
                }
                return Character.isSurrogate(x) ? 1 : -1;
            }
        }
        return Integer.compare(a.length(), b.length());
    }
}
