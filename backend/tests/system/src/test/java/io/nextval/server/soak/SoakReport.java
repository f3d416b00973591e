package io.nextval.server.soak;

import io.nextval.server.soak.Explainer.Explained;
import io.nextval.server.soak.faults.FaultKind;
import io.nextval.server.soak.testbed.Equipment;
import io.nextval.server.soak.testbed.Scale;
import io.nextval.server.soak.testbed.Tally;
import io.nextval.server.soak.workloads.ForwardedLoad;
import io.nextval.server.soak.workloads.Load;
import io.nextval.testkit.history.Outcome;
import io.nextval.testkit.history.Report;
import io.nextval.testkit.history.Silence;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The verdict of a run and its evidence. {@link #toString} is human-readable.
 *
 * @param always the faults that were in effect throughout; each must have fired in every round
 * @param named what the run has asked for; each must have fired in some episode
 */
record SoakReport(
        long seed,
        Scale scale,
        Equipment equipment,
        List<FaultKind> always,
        List<Situation> named,
        List<Round> rounds) {
    /** A kind of fault that missed this often, and never fired, is broken. */
    static final int MISSES_MAX = 3;

    Report.Verdict verdict() {
        List<Report.Verdict> verdicts = rounds.stream().map(r -> r.report().verdict()).toList();
        if (verdicts.contains(Report.Verdict.BROKEN)) {
            return Report.Verdict.BROKEN;
        }
        boolean proven =
                !verdicts.contains(Report.Verdict.UNKNOWN)
                        && missing().isEmpty()
                        && always.stream().allMatch(kind -> count(kind, true) == rounds.size())
                        && Stream.of(FaultKind.values()).anyMatch(kind -> count(kind, true) > 0)
                        && Stream.of(FaultKind.values())
                                .noneMatch(
                                        kind ->
                                                count(kind, true) == 0
                                                        && count(kind, false) >= MISSES_MAX);
        return proven ? Report.Verdict.HELD : Report.Verdict.UNKNOWN;
    }

    private List<Situation> missing() {
        List<Set<FaultKind>> fired = rounds.stream().flatMap(r -> r.fired().stream()).toList();
        return named.stream()
                .filter(each -> fired.stream().noneMatch(all -> all.containsAll(each.faults())))
                .toList();
    }

    /** How often a kind was injected and fired, or did not. */
    long count(FaultKind kind, boolean fired) {
        return rounds.stream()
                .flatMap(round -> round.events().stream())
                .filter(event -> event.kind() == kind && event.evidence().isPresent() == fired)
                .count();
    }

    /** Why a kind has not fired, or how often it missed; empty if there is nothing to say. */
    String remark(FaultKind kind) {
        if (!equipment.includes(kind.needs())) {
            return "left out: needs " + kind.needs().description();
        } else if (count(kind, false) > 0) {
            return count(kind, false) + " more without evidence, not counted";
        }
        if (always.contains(kind)) {
            return "in effect during the whole run";
        }
        if (count(kind, true) > 0) {
            return "";
        }
        return kind.isHeavy()
                ? "not reached in this run; by default it needs one of %d minutes"
                        .formatted(RandomFaultSoak.HEAVY_RUN_MIN.toMinutes())
                : "not reached in this run";
    }

    private static boolean isOrdinary(String sequence) {
        return Schedule.silenceMax(sequence).equals(Schedule.SILENCE_MAX);
    }

    /**
     * Explains the longest silence, the longest among the sequences with the ordinary bound, and
     * each one that exceeds its bound.
     */
    String explanations() {
        List<Explained> all =
                rounds.stream()
                        .flatMap(round -> round.silences().stream())
                        .sorted(
                                Comparator.comparing((Explained each) -> each.silence().waited())
                                        .reversed())
                        .toList();
        return Stream.of(
                        all.stream().limit(1),
                        all.stream().filter(each -> isOrdinary(each.silence().sequence())).limit(1),
                        all.stream().filter(each -> exceedsItsBound(each.silence())))
                .flatMap(some -> some)
                .distinct()
                .map(Explained::text)
                .collect(Collectors.joining("\n", "the longest silences:\n", "\n"));
    }

    private static boolean exceedsItsBound(Silence silence) {
        return silence.waited().compareTo(Schedule.silenceMax(silence.sequence())) > 0;
    }

    String headline() {
        return "verdict %s, seed %d: %d s under faults, %d answers, longest silence %.1f s (bound %d s), of the renamed sequences %.1f s (bound %d s), of DDL %.1f s (bound %d s)"
                        .formatted(
                                verdict(),
                                seed,
                                rounds.stream()
                                        .mapToInt(round -> round.answersPerSecond().size())
                                        .sum(),
                                rounds.stream()
                                        .mapToLong(r -> r.report().count(Outcome.DEFINITE))
                                        .sum(),
                                longestSeconds(SoakReport::isOrdinary),
                                Schedule.SILENCE_MAX.toSeconds(),
                                longestSeconds(
                                        Set.of(Load.RENAMED, Load.RENAMED_ORDERED)::contains),
                                Schedule.RENAMED_SILENCE_MAX.toSeconds(),
                                longestSeconds(Load.DDL::equals),
                                Schedule.DDL_SILENCE_MAX.toSeconds())
                + forwarded()
                + "; sized for "
                + scale
                + (missing().isEmpty() ? "" : "; named, but never fired: " + missing());
    }

    private String forwarded() {
        double longest = longestSeconds(sequence -> sequence.startsWith(ForwardedLoad.PREFIX));
        return longest == 0
                ? ""
                : ", of forwarded clients %.1f s (bound %d s)"
                        .formatted(longest, Schedule.FORWARDED_SILENCE_MAX.toSeconds());
    }

    private double longestSeconds(Predicate<String> sequences) {
        return rounds.stream()
                .flatMap(round -> round.report().silences().stream())
                .filter(silence -> sequences.test(silence.sequence()))
                .mapToDouble(silence -> silence.waited().toMillis() / 1e3)
                .max()
                .orElse(0);
    }

    String transfers() {
        return "slot moves: %s; renames: %s"
                .formatted(
                        rounds.stream().map(Round::moves).reduce(Tally.NONE, Tally::plus),
                        rounds.stream().map(Round::renames).reduce(Tally.NONE, Tally::plus));
    }

    LostValues lost() {
        return rounds.stream().map(Round::lost).reduce(new LostValues(List.of()), LostValues::plus);
    }

    /** Tells a gap that a starved leader has left from one that an orderly change has left. */
    String elections() {
        List<Instant> times =
                rounds.stream()
                        .flatMap(round -> round.unprovokedElections().stream())
                        .map(time -> time.truncatedTo(ChronoUnit.MILLIS))
                        .toList();
        return "elections without a fault or a handover: " + (times.isEmpty() ? "none" : times);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(headline()).append('\n');
        text.append(explanations()).append(transfers()).append('\n');
        for (FaultKind kind : FaultKind.values()) {
            text.append(
                            "  %-22s %3d  %s"
                                    .formatted(kind.label(), count(kind, true), remark(kind))
                                    .stripTrailing())
                    .append('\n');
        }
        text.append(lost()).append(elections()).append('\n');
        rounds.forEach(
                round ->
                        text.append("cluster of ")
                                .append(round.size())
                                .append(": ")
                                .append(round.report()));
        return text.toString();
    }
}
