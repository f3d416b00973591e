package io.nextval.testkit.history;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Liveness: while a quorum is healthy, no sequence is silent for longer than the limit. Only the
 * time in which at least one operation on that sequence was pending counts.
 */
final class LivenessCheck {
    private final Operation[] byInvoke;
    private final long[] answers;
    private final long limitNanos;
    private final Findings findings;
    private final List<Silence> notable = new ArrayList<>();
    private @Nullable Silence longest;
    private long longestNanos;

    private LivenessCheck(List<Operation> operations, long limitNanos, Findings findings) {
        this.byInvoke = operations.toArray(new Operation[0]);
        Arrays.sort(byInvoke, Comparator.comparingLong(Operation::invokeNanos));
        this.answers =
                operations.stream()
                        .filter(operation -> operation.outcome() != Outcome.UNKNOWN)
                        .mapToLong(Operation::returnNanos)
                        .sorted()
                        .toArray();
        this.limitNanos = limitNanos;
        this.findings = findings;
    }

    /** Checks each sequence against its limit, and returns its notable silences, or its longest. */
    static List<Silence> run(
            History history, Function<String, Duration> limits, Findings findings) {
        Map<String, List<Operation>> bySequence =
                history.operations().stream()
                        .collect(
                                Collectors.groupingBy(
                                        Operation::sequence, TreeMap::new, Collectors.toList()));
        List<Silence> silences = new ArrayList<>();
        bySequence.forEach(
                (sequence, operations) -> {
                    LivenessCheck check =
                            new LivenessCheck(
                                    operations, limits.apply(sequence).toNanos(), findings);
                    history.healthy().stream()
                            .filter(span -> span.sequences().test(sequence))
                            .forEach(check::run);
                    silences.addAll(check.notable);
                    if (check.notable.isEmpty() && check.longest != null) {
                        silences.add(check.longest);
                    }
                });
        return silences;
    }

    private void run(HealthySpan span) {
        int found = Arrays.binarySearch(answers, span.fromNanos());
        int next = found < 0 ? -found - 1 : found;
        long silentSince = span.fromNanos();
        for (; next < answers.length && answers[next] <= span.untilNanos(); next++) {
            checkSilence(silentSince, answers[next]);
            silentSince = answers[next];
        }
        checkSilence(silentSince, span.untilNanos());
    }

    /** Scans the operations only for a silence that may be notable or the longest. */
    private void checkSilence(long from, long until) {
        long notableNanos = Math.min(limitNanos, Silence.NOTABLE.toNanos());
        if (until - from <= Math.min(notableNanos, longestNanos)) {
            return;
        }
        long waited = 0;
        long covered = from;
        Operation waiting = null;
        for (Operation operation : byInvoke) {
            if (operation.invokeNanos() >= until) {
                break;
            }
            long begin = Math.max(operation.invokeNanos(), covered);
            long end = Math.min(operation.returnNanos(), until);
            if (end > begin) {
                waited += end - begin;
                covered = end;
                waiting = waiting == null ? operation : waiting;
            }
        }
        if (waiting == null) {
            return;
        }
        Silence silence =
                new Silence(
                        waiting.sequence(),
                        Math.max(from, waiting.invokeNanos()),
                        covered,
                        Duration.ofNanos(waited));
        if (waited > longestNanos) {
            longestNanos = waited;
            longest = silence;
        }
        if (waited > notableNanos) {
            notable.add(silence);
        }
        if (waited > limitNanos) {
            findings.add(
                    Violation.Kind.LIVENESS,
                    "%s was silent for %.1f s from %s on, although a quorum was healthy"
                            .formatted(
                                    waiting.sequence(),
                                    waited / 1e9,
                                    Instant.now()
                                            .minusNanos(System.nanoTime() - silence.fromNanos())
                                            .truncatedTo(ChronoUnit.MILLIS)),
                    waiting);
        }
    }
}
