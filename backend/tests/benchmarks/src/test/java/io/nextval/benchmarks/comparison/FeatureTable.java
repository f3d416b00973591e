package io.nextval.benchmarks.comparison;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The rows of the section {@code features}: which of them to measure, and their cells. */
final class FeatureTable {
    /** How many times larger the large input is. */
    static final int GROWTH = 10;

    /** From this slowdown, the difference between the two inputs is more than noise. */
    private static final double SLOWDOWN_MARKED = 1.5;

    private static final String FEATURES =
            "feature | small input | unit | per second | with ten times the input | slowdown";
    private static final String RATIOS = "comparison | first | second | ratio";

    private final Pattern selection = Pattern.compile(System.getProperty("bench.rows", ""));
    private final Page page;
    private final List<String> features = new ArrayList<>();
    private final List<String> ratios = new ArrayList<>();

    /** What a row measures: an input such as 100 "sequences", and the unit of its rates. */
    record Row(String name, int small, String input, String unit) {}

    FeatureTable(Page page) {
        this.page = page;
    }

    boolean selects(String name) {
        return selection.matcher(name).find();
    }

    /** Takes the units per second with each input, which are NaN after a failure. */
    void put(Row row, double small, double large) throws IOException {
        put(row, Page.cell("%,.0f", small), Page.cell("%,.0f", large), small / large);
    }

    /** Takes the seconds for each whole input, which are NaN after a failure. */
    void putTimes(Row row, double small, double large) throws IOException {
        put(
                row,
                timed(row.small(), small),
                timed(row.small() * GROWTH, large),
                large / small / GROWTH);
    }

    private static String timed(int size, double seconds) {
        return Double.isNaN(seconds)
                ? Page.FAILED
                : Page.format("%,.0f · %.1f s", size / seconds, seconds);
    }

    private void put(Row row, String small, String large, double slowdown) throws IOException {
        String format = slowdown >= SLOWDOWN_MARKED ? "**%.2f, grows**" : "%.2f";
        features.add(
                page.put(
                        "features",
                        FEATURES,
                        row.name(),
                        Page.format("%,d %s", row.small(), row.input()),
                        row.unit(),
                        small,
                        large,
                        Page.cell(format, slowdown)));
    }

    void putRatio(String name, Case first, Case second) throws IOException {
        ratios.add(
                page.put(
                        "interfaces",
                        RATIOS,
                        name,
                        first.rate(),
                        second.rate(),
                        first.against(second, Target.Turn::rate)));
    }

    /** Prints the rows of this run as Markdown. */
    void print() {
        if (features.isEmpty() && ratios.isEmpty()) {
            throw new IllegalStateException("no row that matches " + selection + " was measured");
        }
        System.out.println("\n" + Page.table(FEATURES, features));
        System.out.println(Page.table(RATIOS, ratios));
    }
}
