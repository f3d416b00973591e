package io.nextval.testkit.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Decides whether a recorded history keeps the guarantees. O(n log n) in the number of operations:
 * a million take a few seconds. It never rejects a history that a correct cluster can produce; what
 * it cannot see is an order between operations that overlap in time.
 */
public final class HistoryChecker {
    private static final Duration SILENCE_MAX = Duration.ofSeconds(60);

    private final History history;
    private final Findings findings = new Findings();
    private final Map<String, Map<Long, Epoch>> sequences = new LinkedHashMap<>();
    private final List<Gap> gaps = new ArrayList<>();

    private HistoryChecker(History history) {
        this.history = history;
    }

    /** Checks everything. */
    public static Report check(History history) {
        return check(history, sequence -> SILENCE_MAX, List.of());
    }

    /**
     * Checks everything, with tighter liveness bounds.
     *
     * @param silenceMax the bound for each sequence, by its name
     * @param observed violations that no history shows, such as replicas that differ
     */
    public static Report check(
            History history, Function<String, Duration> silenceMax, List<Violation> observed) {
        HistoryChecker checker = new HistoryChecker(history);
        observed.forEach(violation -> checker.findings.add(violation.kind(), violation.text()));
        return checker.run(silenceMax);
    }

    private Report run(Function<String, Duration> silenceMax) {
        for (SequenceRule rule : history.rules()) {
            sequences
                    .computeIfAbsent(rule.sequence(), name -> new HashMap<>())
                    .put(rule.epoch(), new Epoch(rule));
        }
        new Tickets(findings).fold(history.operations()).forEach(this::sort);
        sequences.forEach(this::checkSequence);
        List<Silence> silences = LivenessCheck.run(history, silenceMax, findings);
        return new Report(
                history.seed(),
                outcomes(),
                findings.counts(),
                findings.kept(),
                history.faults(),
                silences,
                gaps);
    }

    private void sort(Operation operation) {
        Epoch epoch = sequences.getOrDefault(operation.sequence(), Map.of()).get(operation.epoch());
        if (epoch == null) {
            findings.add(Violation.Kind.STRAY, "no such sequence or epoch", operation);
        } else if (operation.outcome() == Outcome.UNKNOWN) {
            epoch.unanswered.add(operation);
        } else if (operation.outcome() == Outcome.DEFINITE) {
            addAnswered(epoch, operation);
        }
    }

    private void addAnswered(Epoch epoch, Operation operation) {
        Range values = operation.values();
        long first = epoch.rule.position(values.first());
        long last = epoch.rule.position(values.last());
        if (first < 0 || last < first || last - first != values.count() - 1) {
            findings.add(
                    Violation.Kind.STRAY, values + " cannot come from " + epoch.rule, operation);
            return;
        }
        epoch.answered.add(
                new Request(
                        operation,
                        operation.invokeNanos(),
                        operation.returnNanos(),
                        operation.epoch(),
                        first,
                        last));
    }

    private void checkSequence(String sequence, Map<Long, Epoch> epochs) {
        List<Request> inOrder = new ArrayList<>();
        for (Epoch epoch : epochs.values()) {
            epoch.answered.sort(Comparator.comparingLong(Request::firstPosition));
            UniqueCheck.run(epoch.rule, epoch.answered, findings);
            if (epoch.rule.inOrder()) {
                checkGapsAndPositions(epoch);
                inOrder.addAll(epoch.answered);
            }
        }
        OrderCheck.run(sequence, inOrder, findings);
    }

    private void checkGapsAndPositions(Epoch epoch) {
        SequenceRule rule = epoch.rule;
        List<Position> positions =
                history.positions().stream()
                        .filter(
                                each ->
                                        rule.epoch() == 0
                                                && each.sequence().equals(rule.sequence()))
                        .toList();
        PositionCheck.run(rule, epoch.answered, positions, findings);
        Skips skips = new Skips(rule, positions);
        if (rule.block() == 0) {
            new GapCheck(rule, epoch.answered, epoch.unanswered, findings).run(skips);
        } else {
            gaps.addAll(
                    new LossCheck(rule, history.failures(), findings)
                            .run(epoch.answered, epoch.unanswered, skips));
        }
    }

    private Map<Outcome, Long> outcomes() {
        Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);
        for (Operation operation : history.operations()) {
            counts.merge(operation.outcome(), 1L, Long::sum);
        }
        return counts;
    }

    /** The requests of one epoch of one sequence. */
    private static final class Epoch {
        private final SequenceRule rule;
        private final List<Request> answered = new ArrayList<>();
        private final List<Operation> unanswered = new ArrayList<>();

        Epoch(SequenceRule rule) {
            this.rule = rule;
        }
    }
}
