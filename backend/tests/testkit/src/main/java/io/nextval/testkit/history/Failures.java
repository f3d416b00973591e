package io.nextval.testkit.history;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;

/**
 * The evidence of a run that may explain the gaps of its ordered sequences. Times are {@link
 * System#nanoTime}.
 *
 * @param retryAfter how long a call lasts at least if its client has given up on a silent node and
 *     retried; empty if the history has each attempt as an operation of its own
 * @param drainedNanos for the time at which a call has ended, the time by which the attempts that
 *     its client abandoned were executed or discarded
 */
public record Failures(
        List<LeaderChange> changes, Optional<Duration> retryAfter, LongUnaryOperator drainedNanos) {
    /** Only the calls without an answer may leave gaps. */
    public static final Failures NONE =
            new Failures(List.of(), Optional.empty(), ended -> Long.MAX_VALUE);

    public Failures {
        changes = List.copyOf(changes);
    }

    /**
     * The end of a leader's term, at some moment between two times.
     *
     * @param failed false if the leader had to return its blocks, as in a transfer
     * @param sequences those that the leader may have served
     */
    public record LeaderChange(
            long fromNanos, long untilNanos, boolean failed, Predicate<String> sequences) {}
}
