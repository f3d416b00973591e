package io.nextval.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The generated tables of the benchmark page. A table named x stands between the comments "x" and
 * "end of x". Each row is saved at once and replaces the row with the same first cell, so a section
 * that fails or is not selected leaves the other rows as they are.
 */
record Page(Path file) {
    static final String FAILED = "failed";

    /** Returns the row. */
    String put(String table, String header, String... cells) throws IOException {
        String text = Files.readString(file);
        String marker = "<!-- " + table + " -->\n";
        int start = text.indexOf(marker) + marker.length();
        int end = text.indexOf("<!-- end of " + table + " -->");
        if (start < marker.length() || end < start) {
            throw new IOException(file + " has no markers for the table " + table);
        }
        Map<String, String> rows = new LinkedHashMap<>();
        text.substring(start, end).lines().skip(2).forEach(row -> rows.put(firstCell(row), row));
        String row = "| " + String.join(" | ", cells) + " |";
        rows.put(firstCell(row), row);
        String body = table(header, rows.values());
        Files.writeString(file, text.substring(0, start) + body + text.substring(end));
        System.out.println(table + " " + row);
        return row;
    }

    static String table(String header, Collection<String> rows) {
        String line = "|---".repeat(header.split("\\|", -1).length);
        return "| " + header + " |\n" + line + "|\n" + String.join("\n", rows) + "\n";
    }

    void ratio(String name, String measured) throws IOException {
        put("ratios", "throughput of | ratio", name, measured);
    }

    private static String firstCell(String row) {
        return row.substring(0, row.indexOf('|', 1));
    }

    /** The median of the ratios, followed by the lowest and the highest. */
    static String spread(double[] ratios) {
        double[] sorted = Arrays.stream(ratios).sorted().toArray();
        return format("%.2f (%.2f to %.2f)", median(sorted), sorted[0], sorted[sorted.length - 1]);
    }

    /** Formats a figure, which is NaN after a failure. */
    static String cell(String format, double value) {
        return Double.isNaN(value) ? FAILED : format(format, value);
    }

    static double median(double[] values) {
        double[] sorted = Arrays.stream(values).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
    static String format(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
