package io.nextval.jdbc.functions.time;

import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.jdbc.functions.value.ValueOrder;
import io.nextval.wire.IntervalValue;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The operators and functions of dates, and the choice among those of one name. Thread-safe. */
public final class TimeRoutines {
    /** In the place of a type: a string constant or NULL. */
    public static final String UNKNOWN = "unknown";

    /** In the place of a type: a parameter. */
    public static final String PARAMETER = "?";

    /** A cast to interval; with two arguments the second names the fields, as in {@code hour}. */
    public static final String TO_INTERVAL = "::interval";

    /** They take any number of arguments, and ignore NULL. */
    static final Set<String> EXTREMES = Set.of("greatest", "least");

    private static final Map<String, List<TimeRoutine>> BY_NAME = new TreeMap<>();
    private static final Map<String, TimeRoutine> BY_SIGNATURE = new HashMap<>();

    // Of several routines that fit equally well, the first one is taken.
    static {
        addOperators();
        addFunctions();
        EXTREMES.forEach(name -> BY_NAME.put(name, List.of()));
    }

    private TimeRoutines() {}

    private static void addOperators() {
        add("+", "date int8", "date", a -> a.date(0).plusDays(a.integer(1)));
        add(
                "+",
                "timestamptz interval",
                "timestamptz",
                a -> TimeArithmetic.plus(a.instant(0), a.interval(1), a.clock()));
        add(
                "+",
                "timestamp interval",
                "timestamp",
                a -> TimeArithmetic.plus(a.timestamp(0), a.interval(1)));
        add("+", "int8 date", "date", a -> a.date(1).plusDays(a.integer(0)));
        add(
                "+",
                "interval timestamptz",
                "timestamptz",
                a -> TimeArithmetic.plus(a.instant(1), a.interval(0), a.clock()));
        add(
                "+",
                "interval timestamp",
                "timestamp",
                a -> TimeArithmetic.plus(a.timestamp(1), a.interval(0)));
        add(
                "+",
                "interval interval",
                "interval",
                a -> TimeArithmetic.plus(a.interval(0), a.interval(1)));
        add("-", "date int8", "date", a -> a.date(0).minusDays(a.integer(1)));
        add(
                "-",
                "timestamptz interval",
                "timestamptz",
                a ->
                        TimeArithmetic.plus(
                                a.instant(0), TimeArithmetic.negate(a.interval(1)), a.clock()));
        add(
                "-",
                "timestamp interval",
                "timestamp",
                a -> TimeArithmetic.plus(a.timestamp(0), TimeArithmetic.negate(a.interval(1))));
        add("-", "date date", "int4", a -> ChronoUnit.DAYS.between(a.date(1), a.date(0)));
        add(
                "-",
                "timestamptz timestamptz",
                "interval",
                a -> TimeArithmetic.minus(a.instant(0), a.instant(1)));
        add(
                "-",
                "timestamp timestamp",
                "interval",
                a -> TimeArithmetic.minus(a.timestamp(0), a.timestamp(1)));
        add(
                "-",
                "interval interval",
                "interval",
                a -> TimeArithmetic.plus(a.interval(0), TimeArithmetic.negate(a.interval(1))));
        add("-", "interval", "interval", a -> TimeArithmetic.negate(a.interval(0)));
        add(
                "*",
                "interval float8",
                "interval",
                a -> TimeArithmetic.times(a.interval(0), a.real(1)));
        add(
                "*",
                "float8 interval",
                "interval",
                a -> TimeArithmetic.times(a.interval(1), a.real(0)));
        add(
                "/",
                "interval float8",
                "interval",
                a -> TimeArithmetic.divided(a.interval(0), a.real(1)));
        add(TO_INTERVAL, "interval", "interval", a -> a.interval(0));
        add(TO_INTERVAL, "text", "interval", a -> IntervalReader.read(a.text(0), ""));
        add(TO_INTERVAL, "text text", "interval", a -> IntervalReader.read(a.text(0), a.text(1)));
    }

    private static void addFunctions() {
        add(
                "date_trunc",
                "text timestamptz",
                "timestamptz",
                a -> Truncation.of(a.text(0), a.instant(1), a.clock().zone()));
        add(
                "date_trunc",
                "text timestamptz text",
                "timestamptz",
                a -> Truncation.of(a.text(0), a.instant(1), Zones.of(a.text(2))));
        // A date becomes a timestamptz here, as in PostgreSQL.
        add(
                "date_trunc",
                "text date",
                "timestamptz",
                a ->
                        Truncation.of(
                                a.text(0),
                                a.clock().instant(a.date(1).atStartOfDay()),
                                a.clock().zone()));
        add(
                "date_trunc",
                "text timestamp",
                "timestamp",
                a -> Truncation.of(a.text(0), a.timestamp(1)));
        add(
                "date_trunc",
                "text interval",
                "interval",
                a -> Truncation.of(TimeField.of(a.text(0), TypeNames.INTERVAL), a.interval(1)));
        for (String type : List.of("timestamptz", "timestamp", "interval")) {
            add("extract", "text " + type, "numeric", TimeRoutines::field);
            add("date_part", "text " + type, "float8", a -> field(a).doubleValue());
            add(
                    "to_char",
                    type + " text",
                    "text",
                    a -> TimeFormat.format(a.values().get(0), a.text(1), a.clock()));
        }
        add("extract", "text date", "numeric", TimeRoutines::field);
        add(
                "to_char",
                "date text",
                "text",
                a ->
                        TimeFormat.format(
                                a.clock().instant(a.date(0).atStartOfDay()), a.text(1), a.clock()));
        for (String zone : List.of("text", "interval")) {
            add(
                    "timezone",
                    zone + " timestamptz",
                    "timestamp",
                    a -> LocalDateTime.ofInstant(a.instant(1), zone(a)));
            add(
                    "timezone",
                    zone + " date",
                    "timestamp",
                    a ->
                            LocalDateTime.ofInstant(
                                    a.clock().instant(a.date(1).atStartOfDay()), zone(a)));
            add(
                    "timezone",
                    zone + " timestamp",
                    "timestamptz",
                    a -> Zones.instant(a.timestamp(1), zone(a)));
        }
        for (String type : List.of("date", "timestamptz", "timestamp", "text")) {
            add(
                    "date",
                    type,
                    "date",
                    a -> TimeCasts.cast(a.values().get(0), TypeNames.DATE, a.clock()));
        }
        add(
                "make_date",
                "int8 int8 int8",
                "date",
                a ->
                        TimestampReader.date(
                                a.integer(0),
                                a.integer(1),
                                a.integer(2),
                                a.integer(0) + "-" + a.integer(1) + "-" + a.integer(2)));
        add("to_timestamp", "float8", "timestamptz", a -> TimeArithmetic.ofEpoch(a.real(0)));
    }

    private static BigDecimal field(TimeRoutine.Arguments a) {
        return Extraction.of(a.text(0), a.values().get(1), a.clock());
    }

    private static ZoneId zone(TimeRoutine.Arguments a) {
        return a.values().get(0) instanceof String name ? Zones.of(name) : Zones.of(a.interval(0));
    }

    private static void add(String name, String parameters, String result, TimeRoutine.Body body) {
        TimeRoutine routine =
                new TimeRoutine(name, List.of(parameters.split(" ", -1)), result, body);
        BY_NAME.computeIfAbsent(name, key -> new ArrayList<>()).add(routine);
        BY_SIGNATURE.put(routine.signature(), routine);
    }

    /** Returns the routine with this {@link TimeRoutine#signature}, or null. */
    public static @Nullable TimeRoutine withSignature(String signature) {
        return BY_SIGNATURE.get(signature);
    }

    /** Returns the names of all operators and functions. */
    public static Set<String> names() {
        return Collections.unmodifiableSet(BY_NAME.keySet());
    }

    /** Returns whether a name also has a meaning for numbers. */
    public static boolean isShared(String name) {
        return name.length() == 1 || name.equals("to_char") || EXTREMES.contains(name);
    }

    /**
     * Returns the routine that needs the fewest implicit casts, or null if none takes these types.
     *
     * <p>A string constant beside an operator prefers the type of the other operand, as in
     * PostgreSQL. A parameter does not, because its client's type is not known here, and {@code
     * now() - ?} nearly always means an interval.
     */
    public static @Nullable TimeRoutine find(String name, List<String> types) {
        TimeRoutine best = null;
        int least = Integer.MAX_VALUE;
        for (TimeRoutine routine :
                EXTREMES.contains(name)
                        ? extremes(name, types.size())
                        : BY_NAME.getOrDefault(name, List.of())) {
            int cost = routine.parameters().size() == types.size() ? cost(routine, types) : -1;
            if (cost >= 0 && cost < least) {
                best = routine;
                least = cost;
            }
        }
        return best;
    }

    private static List<TimeRoutine> extremes(String name, int count) {
        Comparator<Object> ascending = ValueOrder::compare;
        Comparator<Object> order = name.equals("least") ? ascending.reversed() : ascending;
        // Of equal values the first one wins: intervals can be equal and look different.
        TimeRoutine.Body body =
                a ->
                        a.values().stream()
                                .reduce((x, y) -> order.compare(y, x) > 0 ? y : x)
                                .orElse(null);
        return Stream.of(
                        TypeNames.DATE,
                        TypeNames.TIMESTAMP,
                        TypeNames.TIMESTAMPTZ,
                        TypeNames.INTERVAL)
                .map(type -> new TimeRoutine(name, Collections.nCopies(count, type), type, body))
                .toList();
    }

    /** Returns -1 if an argument has no implicit cast to its parameter's type. */
    private static int cost(TimeRoutine routine, List<String> types) {
        int cost = 0;
        for (int i = 0; i < types.size(); i++) {
            String type = types.get(i);
            String wanted = routine.parameters().get(i);
            if (type.equals(UNKNOWN)) {
                cost += routine.name().length() == 1 && !types.contains(wanted) ? 1 : 0;
            } else if (TypeNames.isImplicit(type, wanted)) {
                // Only the widening of a date or timestamp has a cost.
                cost += 2 * (TypeNames.WIDENING.indexOf(wanted) - TypeNames.WIDENING.indexOf(type));
            } else if (!type.equals(PARAMETER)) {
                return -1;
            }
        }
        return cost;
    }

    /** Adds an interval to the sum of those before it. */
    public static IntervalValue sum(IntervalValue sum, IntervalValue next) {
        try {
            return TimeArithmetic.plus(sum, next);
        } catch (ArithmeticException e) {
            ValueException overflow = TimeErrors.outOfRange(TypeNames.INTERVAL);
            overflow.addSuppressed(e);
            throw overflow;
        }
    }

    /** Returns the average of intervals with this sum. */
    public static IntervalValue average(IntervalValue sum, long count) {
        return TimeArithmetic.divided(sum, (double) count);
    }
}
