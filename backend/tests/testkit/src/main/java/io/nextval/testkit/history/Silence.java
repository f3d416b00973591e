package io.nextval.testkit.history;

import java.time.Duration;

/**
 * A time in which a sequence gave no answer, although a quorum was healthy.
 *
 * @param waited the part of that time in which at least one call was pending
 */
public record Silence(String sequence, long fromNanos, long untilNanos, Duration waited) {
    /** A report has every silence that is longer, which an ordinary failover is not. */
    public static final Duration NOTABLE = Duration.ofSeconds(3);

    public boolean overlaps(Silence other) {
        return fromNanos - other.untilNanos < 0 && other.fromNanos - untilNanos < 0;
    }
}
