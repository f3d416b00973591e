package io.nextval.server.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.soak.faults.FaultKind;
import io.nextval.server.soak.testbed.LeaderEvent;
import io.nextval.server.soak.testbed.NodeLogs;
import io.nextval.server.soak.testbed.ReplicaStates;
import io.nextval.server.soak.testbed.Tally;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.server.soak.wire.Terms;
import io.nextval.server.soak.workloads.Load;
import io.nextval.server.soak.workloads.Session;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.Fault;
import io.nextval.testkit.history.HealthySpan;
import io.nextval.testkit.history.History;
import io.nextval.testkit.history.HistoryChecker;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Operation;
import io.nextval.testkit.history.Outcome;
import io.nextval.testkit.history.Report;
import io.nextval.testkit.history.SequenceRule;
import io.nextval.testkit.history.Violation;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The result of running all workloads and a schedule of faults on one cluster.
 *
 * @param size of the cluster at its start
 * @param answersPerSecond from the first second of the round on
 * @param fired the faults that have fired, for each episode
 * @param silences the longest first
 * @param unprovokedElections when a leader changed without a fault or a handover that explains it
 */
record Round(
        int size,
        long beginNanos,
        List<Integer> answersPerSecond,
        List<HealthySpan> healthy,
        List<Schedule.Event> events,
        List<Set<FaultKind>> fired,
        Tally moves,
        Tally renames,
        List<Explainer.Explained> silences,
        LostValues lost,
        List<Instant> unprovokedElections,
        Report report) {
    /** More than any cluster of the harness has. */
    private static final int GROUPS_MAX = 16;

    /**
     * Injects faults; stops early if the cluster does not recover.
     *
     * @param always faults that are in effect throughout, beside those of the deck
     * @param episodes runs the episodes of the schedule
     */
    static Round run(
            Testbed bed,
            Deck deck,
            List<FaultKind> always,
            Consumer<Schedule> episodes,
            long seed,
            Random seeds)
            throws SQLException {
        bed.start();
        assertThat(bed.logs().events())
                .as("the lines that the explanations need")
                .hasAtLeastOneElementOfType(LeaderEvent.Elected.class);
        int size = bed.quorum().size();
        List<UUID> groups =
                IntStream.range(0, GROUPS_MAX)
                        .mapToObj(
                                group -> ReplicaStates.raftId(bed.cluster().nodes().get(0), group))
                        .toList();
        List<Load> loads = Load.all();
        List<SequenceRule> rules = new ArrayList<>();
        List<String> busy = new ArrayList<>();
        for (Load load : loads) {
            List<SequenceRule> created = load.create(bed);
            rules.addAll(created);
            if (load.keepsItsSequencesBusy()) {
                created.forEach(rule -> busy.add(rule.sequence()));
            }
        }
        HistoryRecorder recorder = new HistoryRecorder(seed, rules);
        bed.recordIn(recorder);
        Schedule schedule = new Schedule(bed, deck, recorder, busy);
        List<Workload.Client> clients = new ArrayList<>();
        loads.forEach(load -> clients.addAll(load.clients(bed, recorder, seeds)));
        List<Violation> observed = new ArrayList<>();
        long begin = System.nanoTime();
        try (Workload workload = new Workload("client", clients, schedule::pauseNanos, recorder)) {
            try {
                schedule.begin(always, new Random(seeds.nextLong()));
                episodes.accept(schedule);
                schedule.end();
                workload.stop();
                observed.addAll(verify(loads, new Session(bed.url(), recorder, seed)));
                observed.addAll(ReplicaStates.compare(bed.cluster()));
            } catch (IOException | RuntimeException | AssertionError e) {
                e.printStackTrace(System.out);
                bed.dumpThreads();
                observed.add(new Violation(Violation.Kind.NO_RECOVERY, e.toString(), List.of()));
            }
            observed.addAll(bed.wire().violations());
            observed.addAll(bed.observed());
            for (String line : bed.alarms().unexpected()) {
                observed.add(new Violation(Violation.Kind.DIVERGED, line, List.of()));
            }
            for (String exception : workload.exceptions()) {
                observed.add(new Violation(Violation.Kind.WRONG_ANSWER, exception, List.of()));
            }
            History recorded = recorder.history();
            List<HealthySpan> healthy = bed.quorum().spans();
            List<HealthySpan> due = new ArrayList<>(healthy);
            due.addAll(bed.quorum().narrowSpans());
            LeaderFailures failures = failures(bed, schedule, groups, size);
            History history =
                    new History(
                            seed,
                            rules,
                            recorded.operations(),
                            proofs(bed, size),
                            due,
                            recorded.positions(),
                            failures.evidence());
            Instant origin = Instant.now().minusNanos(System.nanoTime());
            Report report = HistoryChecker.check(history, Schedule::silenceMax, observed);
            Explainer explainer =
                    new Explainer(
                            bed.logs().events(),
                            schedule.events(),
                            bed.slotMoves().history(),
                            origin);
            return new Round(
                    size,
                    begin,
                    perSecond(history, begin),
                    healthy,
                    schedule.events(),
                    schedule.fired(),
                    bed.slotMoves().tally(),
                    bed.renamed().tally().plus(bed.renamedOrdered().tally()),
                    explainer.explain(report.silences()),
                    LostValues.of(schedule.periods(), report.gaps()),
                    failures.unprovoked().stream()
                            .filter(nanos -> size > 2 && nanos > begin)
                            .map(origin::plusNanos)
                            .toList(),
                    report);
        }
    }

    /**
     * A cluster that begins with fewer than three nodes has a sole voter, whose terms only its log
     * shows.
     */
    private static LeaderFailures failures(
            Testbed bed, Schedule schedule, List<UUID> groups, int size) {
        LeaderFailures failures =
                new LeaderFailures(
                        schedule.periods(), schedule.events(), bed.slotMoves().history());
        for (int group = 1; group < groups.size(); group++) {
            for (Terms.Succession each :
                    size > 2
                            ? bed.wire().successions(groups.get(group))
                            : bed.logs().successions(group)) {
                failures.add(group, each, size > 2 ? Duration.ZERO : NodeLogs.PRECISION);
            }
        }
        return failures;
    }

    /** A round proves nothing about blocks if the log has answered every draw. */
    private static List<Fault> proofs(Testbed bed, int size) {
        int confirmations = Math.toIntExact(bed.wire().checkedConfirmations());
        return size > 2 && !Testbed.isMixed()
                ? List.of(new Fault("term check", confirmations, "confirmed on the wire"))
                : List.of();
    }

    private static List<Violation> verify(List<Load> loads, Session session) {
        List<Violation> violations = new ArrayList<>();
        try (session) {
            for (Load load : loads) {
                try {
                    load.verify(session);
                } catch (SQLException | AssertionError e) {
                    violations.add(
                            new Violation(Violation.Kind.WRONG_ANSWER, e.toString(), List.of()));
                }
            }
        }
        return violations;
    }

    private static List<Integer> perSecond(History history, long begin) {
        int[] counts = new int[1 + (int) TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begin)];
        for (Operation operation : history.operations()) {
            if (operation.outcome() == Outcome.DEFINITE) {
                counts[(int) TimeUnit.NANOSECONDS.toSeconds(operation.returnNanos() - begin)]++;
            }
        }
        return Arrays.stream(counts).boxed().toList();
    }
}
