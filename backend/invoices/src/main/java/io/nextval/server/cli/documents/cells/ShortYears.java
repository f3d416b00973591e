package io.nextval.server.cli.documents.cells;

import org.jspecify.annotations.Nullable;

import java.time.Year;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the dates of one column whose years have two digits, such as Excel's 3/17/26. One thread.
 *
 * <p>Such a cell has up to three readings: 10/11/12 may begin with the day, the month or the year.
 * The cells with the same separator are taken to have the same order. An order is ruled out if one
 * of them is no date in that order. It is also ruled out if a row's code fits the date in another
 * order but not in this one, and no row shows the opposite.
 */
final class ShortYears {
    private static final Pattern PARTS =
            Pattern.compile("(\\d\\d?)([-/. ]) ?(\\d\\d?|\\p{L}{3,})\\2 ?(\\d\\d?)");

    /** The century is the one that puts the year at most so many years into the future. */
    private static final int YEARS_AHEAD_MAX = 20;

    private final int latestYear = Year.now(ZoneOffset.UTC).getValue() + YEARS_AHEAD_MAX;
    private final Map<String, Evidence> bySeparator = new HashMap<>();

    /** The groups of {@link #PARTS} that have the year, the month and the day. */
    private enum Order {
        DAY_FIRST(4, 3, 1),
        MONTH_FIRST(4, 1, 3),
        YEAR_FIRST(1, 3, 4);

        private final int year;
        private final int month;
        private final int day;

        Order(int year, int month, int day) {
            this.year = year;
            this.month = month;
            this.day = day;
        }
    }

    /** A row whose code fits its date in one order, but not in another. */
    private record Preference(Order fitting, Order other) {}

    private static final class Evidence {
        final Set<Order> possible = EnumSet.allOf(Order.class);
        final Set<Preference> preferences = new HashSet<>();

        boolean allows(Order order) {
            return possible.contains(order)
                    && possible.stream().noneMatch(other -> beats(other, order));
        }

        private boolean beats(Order one, Order other) {
            return preferences.contains(new Preference(one, other))
                    && !preferences.contains(new Preference(other, one));
        }
    }

    /**
     * Learns from a date without a time. Call it for all cells first.
     *
     * @param fitsCode whether the row's code is one of a given day
     */
    void observe(String text, IntPredicate fitsCode) {
        Matcher parts = PARTS.matcher(text);
        Map<Order, Integer> readings = parts.matches() ? readings(parts) : Map.of();
        if (readings.isEmpty()) {
            return;
        }
        Evidence evidence = evidence(parts);
        evidence.possible.retainAll(readings.keySet());
        Set<Order> fitting = EnumSet.noneOf(Order.class);
        readings.forEach(
                (order, day) -> {
                    if (evidence.possible.size() > 1 && fitsCode.test(day)) {
                        fitting.add(order);
                    }
                });
        for (Order order : fitting) {
            readings.keySet().stream()
                    .filter(other -> !fitting.contains(other))
                    .forEach(other -> evidence.preferences.add(new Preference(order, other)));
        }
    }

    /** The days that a text may mean; empty if it is no date with a year of two digits. */
    SortedSet<Integer> days(String text) {
        SortedSet<Integer> days = new TreeSet<>();
        Matcher parts = PARTS.matcher(text);
        if (parts.matches()) {
            Map<Order, Integer> readings = readings(parts);
            readings.entrySet().stream()
                    .filter(reading -> evidence(parts).allows(reading.getKey()))
                    .forEach(reading -> days.add(reading.getValue()));
            if (days.isEmpty()) {
                days.addAll(readings.values()); // the rows contradict each other
            }
        }
        return days;
    }

    /** A month's name says nothing about the order of the dates that have only digits. */
    private Evidence evidence(Matcher parts) {
        return bySeparator.computeIfAbsent(
                parts.group(2) + (hasDigits(parts.group(3)) ? "" : "name"), any -> new Evidence());
    }

    private Map<Order, Integer> readings(Matcher parts) {
        Map<Order, Integer> readings = new EnumMap<>(Order.class);
        for (Order order : Order.values()) {
            Integer day = day(parts, order);
            if (day != null) {
                readings.put(order, day);
            }
        }
        return readings;
    }

    private @Nullable Integer day(Matcher parts, Order order) {
        String year = parts.group(order.year);
        if (year.length() < 2 || !hasDigits(parts.group(order.day))) {
            return null;
        }
        int full = latestYear - Math.floorMod(latestYear - Integer.parseInt(year), 100);
        return Dates.day(Integer.toString(full), parts.group(order.month), parts.group(order.day));
    }

    private static boolean hasDigits(String part) {
        return Character.isDigit(part.charAt(0));
    }
}
