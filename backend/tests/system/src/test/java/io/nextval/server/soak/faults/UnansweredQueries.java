package io.nextval.server.soak.faults;

import io.nextval.testkit.history.HealthySpan;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The catalog queries on which the driver gave up. Several outages in a row can outlast its retry
 * timeout, which is no fault of the cluster. Thread-safe.
 */
final class UnansweredQueries {
    /** The driver's default for {@code retryTimeout}, less a margin for rounding. */
    private static final Duration WAIT_MIN = Duration.ofSeconds(59);

    private static final Duration HEALTHY_MAX = Duration.ofSeconds(10);

    private record Query(long fromNanos, long untilNanos, SQLException error) {
        long overlapNanos(HealthySpan span) {
            return Math.max(
                    0,
                    Math.min(untilNanos, span.untilNanos())
                            - Math.max(fromNanos, span.fromNanos()));
        }
    }

    private final Queue<Query> queries = new ConcurrentLinkedQueue<>();

    void add(long fromNanos, long untilNanos, SQLException error) {
        queries.add(new Query(fromNanos, untilNanos, error));
    }

    /** Throws if a query failed early, or if a healthy quorum had time to answer it. */
    void assertCausedByOutages(List<HealthySpan> spans) {
        for (Query query : queries) {
            long waited = query.untilNanos() - query.fromNanos();
            long healthy = spans.stream().mapToLong(query::overlapNanos).sum();
            String outcome =
                    "a catalog query failed after %d ms, of which a quorum was healthy for %d ms"
                            .formatted(waited / 1_000_000, healthy / 1_000_000);
            if (waited < WAIT_MIN.toNanos() || healthy > HEALTHY_MAX.toNanos()) {
                throw new IllegalStateException(outcome, query.error());
            }
            System.out.println(outcome);
        }
    }
}
