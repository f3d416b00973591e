package io.nextval.server.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.soak.faults.FaultKind;
import io.nextval.server.soak.faults.Injection;
import io.nextval.server.soak.testbed.Patience;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.server.soak.workloads.ForwardedLoad;
import io.nextval.server.soak.workloads.Load;
import io.nextval.testkit.history.HistoryRecorder;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Runs the episodes of a {@link Deck}: injects one or two faults, holds them, repairs them, and
 * waits until the cluster is whole again. Used by one thread, the test's.
 */
final class Schedule {
    /** The liveness bound: the longest silence of a sequence while a quorum is healthy. */
    static final Duration SILENCE_MAX = Duration.ofSeconds(10);

    /**
     * The bound for a DDL statement. One that spans groups queues behind moves and renames, and
     * then needs several commits in a row, each of which may meet an election.
     */
    static final Duration DDL_SILENCE_MAX = Duration.ofSeconds(30);

    /**
     * The bound for the sequence that is renamed, whose callers wait for the rename. Detecting a
     * lost leader takes up to 4 s. The election, the rename and the calls under both names then
     * take about 25 round trips, and one over slow links takes up to 0.4 s.
     */
    static final Duration RENAMED_SILENCE_MAX = Duration.ofSeconds(15);

    /**
     * The bound for clients with one address. Their node may fail while a leader does, and the
     * health check in front of it takes up to 4 s to notice.
     */
    static final Duration FORWARDED_SILENCE_MAX = Duration.ofSeconds(15);

    /** By then a fault has taken effect, so that later answers count. */
    private static final int EFFECT_MILLIS = 500;

    private static final int LONG_HOLD_MILLIS = 15_000;

    /** A light load leaves the processors to the nodes; a fault meets a burst of calls. */
    private static final long PAUSE_NANOS =
            TimeUnit.MILLISECONDS.toNanos(Long.getLong("faults.pauseMillis", 160));

    private static final long BURST_PAUSE_NANOS = 100_000;
    private static final long BURST_MILLIS = 150;

    /**
     * A fault on the time line.
     *
     * @param untilNanos when it was repaired
     * @param recoveredNanos when the nodes of its episode were back
     * @param evidence empty if it did not fire
     */
    record Event(
            FaultKind kind,
            String nodes,
            long fromNanos,
            long untilNanos,
            long recoveredNanos,
            Optional<String> evidence) {}

    /**
     * An episode on the time line. It begins where the previous one ends.
     *
     * @param untilNanos when the cluster was whole again, and had answered for every sequence
     */
    record Period(long untilNanos, List<Event> faults) {}

    private record Active(FaultKind kind, Injection injection, long fromNanos) {}

    private final Testbed bed;
    private final Deck deck;
    private final HistoryRecorder history;
    private final List<String> busySequences;
    private final List<Event> events = new ArrayList<>();
    private final List<Set<FaultKind>> fired = new ArrayList<>();
    private final List<Period> periods = new ArrayList<>();
    private final List<Active> constant = new ArrayList<>();
    private volatile long burstUntilNanos = System.nanoTime();

    Schedule(Testbed bed, Deck deck, HistoryRecorder history, List<String> busySequences) {
        this.bed = bed;
        this.deck = deck;
        this.history = history;
        this.busySequences = busySequences;
    }

    static Duration silenceMax(String sequence) {
        return switch (sequence) {
            case Load.DDL -> DDL_SILENCE_MAX;
            case Load.RENAMED, Load.RENAMED_ORDERED -> RENAMED_SILENCE_MAX;
            default ->
                    sequence.startsWith(ForwardedLoad.PREFIX) ? FORWARDED_SILENCE_MAX : SILENCE_MAX;
        };
    }

    /** The pause between two calls of a client. Thread-safe. */
    long pauseNanos() {
        return System.nanoTime() - burstUntilNanos < 0 ? BURST_PAUSE_NANOS : PAUSE_NANOS;
    }

    List<Event> events() {
        return List.copyOf(events);
    }

    /**
     * The liveness bound applies from the first answer of every sequence on.
     *
     * @param always faults that are in effect from now until the {@link #end}
     */
    void begin(List<FaultKind> always, Random random) {
        assertThat(awaitAnswers(Testbed.RECOVERY_LIMIT)).as("every sequence is answered").isTrue();
        bed.quorum().begin();
        for (FaultKind kind : always) {
            long from = System.nanoTime();
            constant.add(new Active(kind, kind.inject(bed, random).orElseThrow(), from));
        }
    }

    /**
     * Ends the faults that were always in effect, and waits until the groups have followed the
     * nodes.
     */
    void end() {
        long until = System.nanoTime();
        constant.forEach(fault -> fault.injection().repair().run());
        for (Active fault : constant) {
            events.add(
                    new Event(
                            fault.kind(),
                            fault.injection().nodes(),
                            fault.fromNanos(),
                            until,
                            until,
                            fault.injection().recovery().complete()));
        }
        bed.slotMoves().awaitFinished();
        bed.awaitWhole();
    }

    /** The faults that have fired, for each episode. */
    List<Set<FaultKind>> fired() {
        return List.copyOf(fired);
    }

    /** The episodes until now, including one that has failed. */
    List<Period> periods() {
        return List.copyOf(periods);
    }

    /** Runs random episodes until the time is over. */
    void runFor(Duration time) {
        long begin = System.nanoTime();
        do {
            run(deck.deal());
        } while (System.nanoTime() - begin < time.toNanos());
    }

    /** Runs the situations in order, with as many victims as the quorum allows. */
    void runEach(List<Situation> situations) {
        bed.victims().hitAsManyAsTheQuorumAllows();
        situations.forEach(this::runUntilFired);
    }

    /** Repeats a situation until all its faults have fired together, within a limit. */
    void runUntilFired(Situation situation) {
        for (int attempt = 0; attempt < SoakReport.MISSES_MAX; attempt++) {
            if (run(deck.deal(situation)).containsAll(situation.faults())) {
                break;
            }
        }
    }

    private Set<FaultKind> run(Deck.Episode episode) {
        int first = events.size();
        try {
            return injectAndRepair(episode);
        } finally {
            periods.add(
                    new Period(
                            System.nanoTime(), List.copyOf(events.subList(first, events.size()))));
        }
    }

    /**
     * Returns the faults that have fired. Throws if a node ends without a cause, or the cluster
     * does not recover.
     */
    private Set<FaultKind> injectAndRepair(Deck.Episode episode) {
        List<Active> active = new ArrayList<>();
        Map<FaultKind, Long> repaired = new EnumMap<>(FaultKind.class);
        Map<FaultKind, String> evidence = new EnumMap<>(FaultKind.class);
        try {
            for (Deck.Card card : episode.cards()) {
                inject(card).ifPresent(active::add);
            }
            hold(episode);
            if (episode.lastRepairedFirst()) {
                Collections.reverse(active);
            }
            // Its repair waits for the mark, and the moves and renames must go on until then.
            active.sort(Comparator.comparing(fault -> !corrupts(fault)));
            for (Active fault : active) {
                Patience.hold(repaired.isEmpty() ? 0 : episode.repairGapMillis());
                log("repairs", fault);
                fault.injection().repair().run();
                repaired.put(fault.kind(), System.nanoTime());
            }
            active.sort(
                    Comparator.comparing(
                            Active::kind,
                            Comparator.comparing(FaultKind::transfers)
                                    .thenComparing(FaultKind::changesMembers)));
            for (Active fault : active) {
                fault.injection()
                        .recovery()
                        .complete()
                        .ifPresent(proof -> evidence.put(fault.kind(), proof));
            }
        } finally {
            for (Active fault : active) {
                long until = repaired.getOrDefault(fault.kind(), System.nanoTime());
                events.add(
                        new Event(
                                fault.kind(),
                                fault.injection().nodes(),
                                fault.fromNanos(),
                                until,
                                System.nanoTime(),
                                Optional.ofNullable(evidence.get(fault.kind()))));
            }
        }
        bed.awaitWhole();
        assertThat(awaitAnswers(Testbed.RECOVERY_LIMIT))
                .as("every sequence is answered again")
                .isTrue();
        fired.add(Set.copyOf(evidence.keySet()));
        return evidence.keySet();
    }

    private static boolean corrupts(Active fault) {
        return fault.kind() == FaultKind.CORRUPTED_REPLICA;
    }

    /** A fault that cannot begin is left out, and no other takes its place. */
    private Optional<Active> inject(Deck.Card card) {
        Patience.hold(card.delayMillis());
        burstUntilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(2 * BURST_MILLIS);
        Patience.hold(BURST_MILLIS);
        FaultKind kind = card.kind();
        long from = System.nanoTime();
        // The size differs from the deck's after a join or a removal was left out.
        Optional<Injection> injection =
                deck.fits(kind, bed.quorum().size())
                        ? kind.inject(bed, new Random(card.seed()))
                        : Optional.empty();
        Optional<Active> fault = injection.map(each -> new Active(kind, each, from));
        fault.ifPresentOrElse(
                each -> log("injected", each),
                () -> System.out.println("left out " + kind.label() + ": it does not apply now"));
        return fault;
    }

    /** While there is a quorum, the fault is not repaired early to help meet the liveness bound. */
    private void hold(Deck.Episode episode) {
        long begin = System.nanoTime();
        int millis = episode.holdMillis();
        if (bed.quorum().spare() >= 0) {
            millis += episode.longer() ? LONG_HOLD_MILLIS : 0;
            Patience.hold(EFFECT_MILLIS);
            awaitAnswers(DDL_SILENCE_MAX.plusSeconds(2));
        }
        Patience.hold(millis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
    }

    private boolean awaitAnswers(Duration limit) {
        long since = System.nanoTime();
        return Patience.within(
                limit,
                () -> busySequences.stream().allMatch(name -> history.answeredSince(name, since)));
    }

    private void log(String what, Active fault) {
        System.out.printf(
                "%s %s %s: %s (%d nodes, %s)%n",
                Instant.now().truncatedTo(ChronoUnit.MILLIS),
                what,
                fault.kind().label(),
                fault.injection().nodes(),
                bed.quorum().size(),
                bed.quorum().spare() >= 0 ? "quorum" : "no quorum");
    }
}
