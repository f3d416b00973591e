package io.nextval.server.cli.service;

import java.util.Map;
import java.util.StringJoiner;

/** Writes metrics in the text format of Prometheus. One thread. */
public final class MetricPage {
    private final StringBuilder page = new StringBuilder();

    /**
     * Adds a metric, which is a counter if its name ends in {@code _total}.
     *
     * @param samples by their {@link #labels}
     */
    public void add(String name, String help, Map<String, ? extends Number> samples) {
        page.append("# HELP " + name + ' ' + help + '\n');
        page.append("# TYPE " + name + (name.endsWith("_total") ? " counter\n" : " gauge\n"));
        samples.forEach((labels, sample) -> page.append(name + labels + ' ' + sample + '\n'));
    }

    /** Returns the labels of a sample, from names and values in turns. */
    public static String labels(String... namesAndValues) {
        StringJoiner labels = new StringJoiner(",", "{", "}");
        for (int i = 0; i < namesAndValues.length; i += 2) {
            labels.add(namesAndValues[i] + '=' + quoted(namesAndValues[i + 1]));
        }
        return labels.toString();
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }

    @Override
    public String toString() {
        return page.toString();
    }
}
