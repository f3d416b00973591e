/**
 * Exports a node's metrics to Prometheus. {@code Metric} defines them and is the source of the
 * table in {@code docs/reference/metrics.md}; {@code MetricsPage} serves {@code /metrics}.
 *
 * <p>The threads that do the work record the values in {@code instruments}. This package only reads
 * them and formats them with the official client library. No other package uses that library, and
 * it is not loaded before the first scrape.
 */
@NullMarked
package io.nextval.server.prometheus;

import org.jspecify.annotations.NullMarked;
