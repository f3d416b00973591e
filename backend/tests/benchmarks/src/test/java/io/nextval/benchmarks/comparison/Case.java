package io.nextval.benchmarks.comparison;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** A target under one load, with the turns that it has taken. */
final class Case {
    private final Load target;
    private final int callers;
    private final int counters;
    private final List<Target.Turn> turns = new ArrayList<>();

    /** What takes the turns. */
    interface Load {
        /** Returns nothing after a failure. */
        Optional<Target.Turn> turn(int callers, int counters, Duration length);

        boolean failed();
    }

    Case(Load target, int callers, int counters) {
        this.target = target;
        this.callers = callers;
        this.counters = counters;
    }

    /** Runs one turn of each case. Odd rounds run backward, which cancels a steady drift. */
    static void round(int round, List<Case> cases, Duration length) {
        for (int i = 0; i < cases.size(); i++) {
            Case next = cases.get(round % 2 == 0 ? i : cases.size() - 1 - i);
            next.target.turn(next.callers, next.counters, length).ifPresent(next.turns::add);
        }
    }

    /** Divides the time among the cases, and discards the results. */
    static void warmUp(List<Case> cases, Duration time) {
        round(0, cases, time.dividedBy(cases.size()));
        cases.forEach(each -> each.turns.clear());
    }

    /** The median throughput and the median of the turns' 99th percentiles, as a table cell. */
    String cell() {
        if (target.failed()) {
            return Page.FAILED;
        }
        double p99 = Page.median(values(Target.Turn::p99Millis));
        return Page.format(
                p99 < 10 ? "%,.0f · %.1f ms" : "%,.0f · %,.0f ms",
                Page.median(values(Target.Turn::rate)),
                p99);
    }

    /** The median throughput, as a table cell. */
    String rate() {
        return Page.cell("%,.0f", medianRate());
    }

    /** Returns NaN after a failure. */
    double medianRate() {
        return target.failed() ? Double.NaN : Page.median(values(Target.Turn::rate));
    }

    /** Divides each turn by the other case's turn of the same round, and returns a table cell. */
    String against(Case other, ToDoubleFunction<Target.Turn> figure) {
        if (target.failed() || other.target.failed()) {
            return Page.FAILED;
        }
        double[] ratios = values(figure);
        double[] divisors = other.values(figure);
        Arrays.setAll(ratios, i -> ratios[i] / divisors[i]);
        return Page.spread(ratios);
    }

    private double[] values(ToDoubleFunction<Target.Turn> figure) {
        return turns.stream().mapToDouble(figure).toArray();
    }
}
