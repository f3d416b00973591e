package io.nextval.server.cli.number;

import io.nextval.server.cli.service.MetricPage;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;
import java.util.function.ToDoubleFunction;

/**
 * The metrics of {@code nextval number}. Those of documents have the names that the driver's meters
 * have in Prometheus, so one alert serves both.
 */
enum NumberMetric {
    NUMBERING_UP(
            "1 if the table's last search, draw and settling have succeeded",
            Math::min,
            status -> status.isUp() ? 1 : 0),
    NUMBERING_LISTENING(
            "1 if a connection waits for PostgreSQL's notifications",
            Math::min,
            status -> status.isListening() ? 1 : 0),
    DOCUMENTS_ANNOUNCED_TOTAL(
            "Numbered documents that this process has announced",
            Double::sum,
            TableStatus::announced),
    DOCUMENTS_WAITING(
            "Committed documents without a number",
            Double::sum,
            status -> status.summary().waiting()),
    DOCUMENTS_REFUSED(
            "Waiting documents that cannot be numbered as they are",
            Double::sum,
            status -> status.summary().refused()),
    DOCUMENTS_HELD(
            "Waiting documents that disagree with their accounts",
            Double::sum,
            status -> status.summary().held()),
    DOCUMENTS_UNANNOUNCED(
            "Numbered documents that wait for their announcement",
            Double::sum,
            status -> status.summary().unannounced()),
    DOCUMENTS_MISSING(
            "Open numbers that were drawn for rows of the table, which will not get them",
            Double::sum,
            status -> status.summary().missing()),
    DOCUMENTS_OLDEST_SECONDS(
            "How long the oldest document has been waiting",
            Math::max,
            status -> status.summary().oldestSeconds()),
    STALL_NUMBER(
            "The open number at which the readers of an event log wait, or 0",
            Math::max,
            status -> status.stall() == null ? 0 : status.stall().number()),
    STALL_SECONDS(
            "How long the number at which the readers wait has been open, or 0",
            Math::max,
            status -> status.stall() == null ? 0 : status.stall().seconds());

    private final String help;

    /** Combines tables whose labels are equal, because their URLs differ only in properties. */
    @SuppressWarnings("ImmutableEnumChecker")
    private final DoubleBinaryOperator merge;

    @SuppressWarnings("ImmutableEnumChecker")
    private final ToDoubleFunction<TableStatus> value;

    NumberMetric(String help, DoubleBinaryOperator merge, ToDoubleFunction<TableStatus> value) {
        this.help = help;
        this.merge = merge;
        this.value = value;
    }

    String exposedName() {
        return "nextval_" + name().toLowerCase(Locale.ROOT);
    }

    private boolean isOfBacklog() {
        return name().startsWith("DOCUMENTS_") && this != DOCUMENTS_ANNOUNCED_TOTAL;
    }

    /**
     * Returns all metrics in the text format of Prometheus. While a table is down, its backlog may
     * be unknown, so the page does not say that it is empty.
     */
    static String page(List<TableStatus> tables) {
        MetricPage page = new MetricPage();
        for (NumberMetric metric : values()) {
            Map<String, Double> samples = new LinkedHashMap<>();
            for (TableStatus table : tables) {
                double sample = metric.value.applyAsDouble(table);
                if (table.isUp() || sample > 0 || !metric.isOfBacklog()) {
                    samples.merge(metric.labels(table), sample, metric.merge::applyAsDouble);
                }
            }
            page.add(metric.exposedName(), metric.help, samples);
        }
        return page.toString();
    }

    private String labels(TableStatus status) {
        Stall stall = name().startsWith("STALL_") ? status.stall() : null;
        List<String> labels = new ArrayList<>();
        labels.addAll(List.of("database", status.table().database().shown()));
        labels.addAll(List.of("table", status.table().name()));
        labels.addAll(List.of("sequence", status.table().sequenceName().readable()));
        if (stall != null) {
            labels.addAll(List.of("cause", stall.diagnosis().cause().label()));
        }
        return MetricPage.labels(labels.toArray(String[]::new));
    }
}
