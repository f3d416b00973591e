package io.nextval.testkit.history;

import java.util.function.Predicate;

/**
 * A time in which a majority was up and could reach each other, so that progress is due.
 *
 * @param sequences by name, those whose groups had such a majority
 */
public record HealthySpan(long fromNanos, long untilNanos, Predicate<String> sequences) {
    /** A time in which all groups had one. */
    public HealthySpan(long fromNanos, long untilNanos) {
        this(fromNanos, untilNanos, sequence -> true);
    }
}
