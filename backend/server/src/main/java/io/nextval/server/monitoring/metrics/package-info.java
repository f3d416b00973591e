/**
 * What a node shows to Prometheus at {@code /metrics}. {@code Metric} has a row for each figure,
 * and {@code docs/metrics.md} is made from it; {@code MetricsPage} answers.
 *
 * <p>The figures are counted and timed in {@code observe}, by the threads that do the work. Here
 * they are only read, and written in the formats of the official client library, which no class of
 * another package uses. None of it is loaded before somebody asks.
 */
@NullMarked
package io.nextval.server.monitoring.metrics;

import org.jspecify.annotations.NullMarked;
