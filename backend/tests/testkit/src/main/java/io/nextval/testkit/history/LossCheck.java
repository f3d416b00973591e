package io.nextval.testkit.history;

import io.nextval.testkit.history.Failures.LeaderChange;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * The gaps of an ordered sequence: a failed leader loses at most one block, a lost reply loses its
 * own values, and nothing else loses any.
 *
 * <p>Values are taken in order. So a gap arose after every smaller value was asked for, and before
 * any greater one arrived. Each cause has a time span too, and explains only gaps whose spans meet
 * it. Both ends of a gap's span grow with its position. Therefore the gaps can be explained if and
 * only if this succeeds: take them in rising order, and charge each to the causes that end first
 * (Glover's matching in convex bipartite graphs).
 */
final class LossCheck {
    /** Something that may have lost values between two times. */
    private static final class Cause {
        final long fromNanos;
        final long untilNanos;
        long values;

        Cause(long fromNanos, long untilNanos, long values) {
            this.fromNanos = fromNanos;
            this.untilNanos = untilNanos;
            this.values = values;
        }
    }

    private final SequenceRule rule;
    private final Failures failures;
    private final List<LeaderChange> changes;
    private final Findings findings;
    private final PriorityQueue<Cause> coming =
            new PriorityQueue<>(Comparator.comparingLong(cause -> cause.fromNanos));
    private final PriorityQueue<Cause> begun =
            new PriorityQueue<>(Comparator.comparingLong(cause -> cause.untilNanos));

    LossCheck(SequenceRule rule, Failures failures, Findings findings) {
        this.rule = rule;
        this.failures = failures;
        this.findings = findings;
        this.changes =
                failures.changes().stream()
                        .filter(change -> change.sequences().test(rule.sequence()))
                        .toList();
    }

    /**
     * Takes answered requests sorted by first position, and unanswered ones in any order. Returns
     * all gaps, explained or not.
     */
    List<Gap> run(List<Request> sorted, List<Operation> unanswered, Skips skips) {
        for (LeaderChange change : changes) {
            if (change.failed()) {
                coming.add(new Cause(change.fromNanos(), change.untilNanos(), rule.block()));
            }
        }
        sorted.forEach(request -> addLostReplies(request.operation()));
        unanswered.forEach(this::addLostReplies);

        List<Gap> gaps = new ArrayList<>();
        int[] firstAnswers = GapCheck.firstAnswersFromEachOn(sorted);
        long expected = 0;
        long askedNanos = Long.MIN_VALUE;
        for (int i = 0; i < sorted.size(); i++) {
            Request above = sorted.get(i);
            long size = above.firstPosition() - expected;
            long lost = size > 0 ? skips.unexplained(expected, above.firstPosition() - 1) : 0;
            if (lost > 0) {
                long seenNanos = sorted.get(firstAnswers[i]).answerNanos();
                gaps.add(new Gap(rule.sequence(), lost, seenNanos));
                long explained = charge(lost, askedNanos, seenNanos);
                if (explained < lost) {
                    findings.add(
                            Violation.Kind.GAP,
                            "%s of %s is missing: failed leaders and lost replies explain only %d of %d lost values"
                                    .formatted(
                                            new Range(rule.value(expected), size, rule.increment()),
                                            rule.sequence(),
                                            explained,
                                            lost),
                            sorted.get(Math.max(0, i - 1)).operation(),
                            above.operation());
                }
            }
            expected = Math.max(expected, above.lastPosition() + 1);
            askedNanos = Math.max(askedNanos, above.invokeNanos());
        }
        return gaps;
    }

    /**
     * A client that retries hides its lost replies. It loses one only if the leader changes during
     * the call, or if it gives up on a silent node, which may execute the attempt much later. A key
     * is stored with its number, so all its attempts take one value, which a retry returns.
     */
    private void addLostReplies(Operation call) {
        int late = call.outcome() == Outcome.UNKNOWN ? 1 : 0;
        long interrupted = 0;
        if (call.ticket() == null && failures.retryAfter().isPresent()) {
            interrupted = changes.stream().filter(change -> overlaps(change, call)).count();
            if (call.returnNanos() - call.invokeNanos() >= failures.retryAfter().get().toNanos()) {
                late++;
                interrupted = Math.max(0, interrupted - 1);
            }
        }
        long count = call.values().count();
        if (late > 0) {
            long until =
                    call.ticket() == null
                            ? failures.drainedNanos().applyAsLong(call.returnNanos())
                            : Long.MAX_VALUE;
            coming.add(new Cause(call.invokeNanos(), until, late * count));
        }
        if (interrupted > 0) {
            coming.add(new Cause(call.invokeNanos(), call.returnNanos(), interrupted * count));
        }
    }

    private static boolean overlaps(LeaderChange change, Operation call) {
        return change.fromNanos() <= call.returnNanos()
                && change.untilNanos() >= call.invokeNanos();
    }

    /** Uses up causes for the values that were lost in this span, and returns for how many. */
    private long charge(long lost, long fromNanos, long untilNanos) {
        while (!coming.isEmpty() && coming.element().fromNanos <= untilNanos) {
            begun.add(coming.remove());
        }
        long explained = 0;
        while (explained < lost && !begun.isEmpty()) {
            Cause cause = begun.element();
            if (cause.untilNanos < fromNanos || cause.values == 0) {
                begun.remove();
            } else {
                long taken = Math.min(cause.values, lost - explained);
                cause.values -= taken;
                explained += taken;
            }
        }
        return explained;
    }
}
