package io.nextval.server.prometheus;

import io.nextval.server.instruments.DurationHistogram;
import io.nextval.server.instruments.SizeHistogram;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Accumulates the samples of one scrape as snapshots of the Prometheus client library. Not
 * thread-safe.
 */
final class MetricFamilies {
    private static final double NANOS = 1e9;

    /** The exported bucket bounds. Each must also be a bound of {@link DurationHistogram}. */
    private static final double[] SECONDS = {
        0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5,
        10
    };

    private final Map<Metric, List<CounterDataPointSnapshot>> counters =
            new EnumMap<>(Metric.class);
    private final Map<Metric, List<GaugeDataPointSnapshot>> gauges = new EnumMap<>(Metric.class);
    private final Map<Metric, List<HistogramDataPointSnapshot>> histograms =
            new EnumMap<>(Metric.class);
    private final Map<Metric, List<InfoDataPointSnapshot>> infos = new EnumMap<>(Metric.class);

    private static <T> void add(Map<Metric, List<T>> to, Metric metric, T point) {
        to.computeIfAbsent(metric, first -> new ArrayList<>()).add(point);
    }

    private static Labels labels(Metric metric, String... values) {
        return Labels.of(metric.labels(), List.of(values));
    }

    void info(Metric metric, String... labels) {
        add(infos, metric, new InfoDataPointSnapshot(labels(metric, labels)));
    }

    void count(Metric metric, long value, String... labels) {
        add(counters, metric, new CounterDataPointSnapshot(value, labels(metric, labels), null, 0));
    }

    void gauge(Metric metric, double value, String... labels) {
        add(gauges, metric, new GaugeDataPointSnapshot(value, labels(metric, labels), null));
    }

    /** Prometheus stores doubles, so values above 2^53 lose precision. */
    void gauge(Metric metric, long value, String... labels) {
        gauge(metric, (double) value, labels);
    }

    void gauge(Metric metric, boolean value, String... labels) {
        gauge(metric, value ? 1L : 0L, labels);
    }

    /** Adds one histogram that is the sum of the given ones. */
    void durations(Metric metric, Collection<DurationHistogram> all, String... labels) {
        long[] bounds = DurationHistogram.boundsNanos();
        long[] counts = new long[SECONDS.length + 1];
        long sum = 0;
        for (DurationHistogram histogram : all) {
            long[] fine = histogram.counts();
            int bucket = 0;
            for (int i = 0; i < fine.length; i++) {
                while (bucket < SECONDS.length
                        && (i == bounds.length
                                || bounds[i] > Math.round(SECONDS[bucket] * NANOS))) {
                    bucket++;
                }
                counts[bucket] += fine[i];
            }
            sum += histogram.sumNanos();
        }
        histogram(metric, SECONDS, counts, sum / NANOS, labels);
    }

    void sizes(Metric metric, SizeHistogram sizeHistogram, String... labels) {
        long[] bounds = SizeHistogram.bounds();
        double[] upper = new double[bounds.length];
        for (int i = 0; i < upper.length; i++) {
            upper[i] = bounds[i];
        }
        histogram(metric, upper, sizeHistogram.counts(), (double) sizeHistogram.sum(), labels);
    }

    private void histogram(
            Metric metric, double[] bounds, long[] counts, double sum, String... labels) {
        ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
        for (int i = 0; i < counts.length; i++) {
            buckets.bucket(i < bounds.length ? bounds[i] : Double.POSITIVE_INFINITY, counts[i]);
        }
        add(
                histograms,
                metric,
                HistogramDataPointSnapshot.builder()
                        .classicHistogramBuckets(buckets.build())
                        .sum(sum)
                        .labels(labels(metric, labels))
                        .build());
    }

    List<MetricSnapshot> snapshots() {
        List<MetricSnapshot> all = new ArrayList<>();
        infos.forEach((metric, points) -> all.add(new InfoSnapshot(metadata(metric), points)));
        counters.forEach(
                (metric, points) -> all.add(new CounterSnapshot(metadata(metric), points)));
        gauges.forEach((metric, points) -> all.add(new GaugeSnapshot(metadata(metric), points)));
        histograms.forEach(
                (metric, points) -> all.add(new HistogramSnapshot(metadata(metric), points)));
        return all;
    }

    /** Strips the type's suffix from the name, because the library appends it. */
    private static MetricMetadata metadata(Metric metric) {
        String name = metric.exposedName().replaceFirst("_(total|info)$", "");
        return new MetricMetadata(name, metric.help().replace("`", ""));
    }
}
