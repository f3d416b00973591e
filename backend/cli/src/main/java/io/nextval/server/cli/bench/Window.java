package io.nextval.server.cli.bench;

import org.HdrHistogram.Histogram;

/**
 * The measurements of one time interval, or the sum of several.
 *
 * @param values the count of numbers issued
 * @param nanos the duration
 * @param latencies the latency of each call in nanoseconds
 */
public record Window(long values, long nanos, Histogram latencies) {
    private static final int DIGITS = 3;

    /** A window with no calls and no duration. */
    public static final Window EMPTY = new Window(0, 0, new Histogram(DIGITS));

    /** The throughput in numbers per second. */
    public double rate() {
        return nanos == 0 ? 0 : values * 1e9 / nanos;
    }

    /** The latency at a percentile, in milliseconds. */
    public double millis(double percentile) {
        return latencies.getValueAtPercentile(percentile) / 1e6;
    }

    public double maxMillis() {
        return latencies.getMaxValue() / 1e6;
    }

    /** Returns the sum of both windows. */
    public Window plus(Window other) {
        Histogram sum = new Histogram(DIGITS);
        sum.add(latencies);
        sum.add(other.latencies);
        return new Window(values + other.values, nanos + other.nanos, sum);
    }
}
