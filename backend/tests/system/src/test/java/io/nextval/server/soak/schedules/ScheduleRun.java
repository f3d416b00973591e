package io.nextval.server.soak.schedules;

import io.nextval.server.cluster.membership.Layout;
import io.nextval.server.soak.testbed.Patience;
import io.nextval.server.soak.wire.Terms;
import io.nextval.server.soak.wire.Trigger;
import io.nextval.testkit.history.Failures;
import io.nextval.testkit.history.HistoryChecker;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Report;
import io.nextval.testkit.history.SequenceRule;
import io.nextval.testkit.history.Violation;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Runs one {@link Plan} on a new cluster, and judges it. Used by one thread. */
final class ScheduleRun {
    /** The most nodes that a plan can start. */
    static final int NODES_MAX = 6;

    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(40);

    /** Long enough for an election after a repair. */
    private static final Duration MESSAGE_LIMIT = Duration.ofMillis(900);

    private static final Duration REPORT_LIMIT = Duration.ofMillis(100);

    private static final int PROVOCATIONS_MAX = 3;

    /** How long before its message a handover may have begun to return the blocks. */
    private static final Duration HANDOVER = Duration.ofSeconds(1);

    /**
     * @param fired the points whose message came
     * @param trace what happened at them
     * @param checkedCommits how many commits had their quorum checked on the wire
     * @param checkedConfirmations how many confirmations of a term were checked there
     */
    record Outcome(
            Plan plan,
            List<Plan.Point> fired,
            List<String> trace,
            Report report,
            long checkedCommits,
            long checkedConfirmations) {
        @Override
        public String toString() {
            return "seed %d: %s with %d nodes, idle %s, tail %d, compacts %s%n  %s%n%s"
                    .formatted(
                            plan.seed(),
                            plan.operation(),
                            plan.nodes(),
                            plan.idle(),
                            plan.tail(),
                            plan.compacts(),
                            String.join("\n  ", trace),
                            report);
        }
    }

    private final Plan plan;
    private final Random random;
    private final LocalCluster cluster;
    private final Operator operator;
    private final WrongDirectories directories;
    private final HistoryRecorder history;
    private final List<ActiveFault> faults = new ArrayList<>();
    private final List<Plan.Point> fired = new ArrayList<>();
    private final List<Violation> violations = new ArrayList<>();

    private ScheduleRun(Plan plan, Path directory, List<Integer> ports) {
        this.plan = plan;
        random = new Random(plan.seed());
        List<String> nodes = IntStream.rangeClosed(1, plan.nodes()).mapToObj(i -> "n" + i).toList();
        int replicas = plan.nodes() == 5 && random.nextBoolean() ? 3 : 5;
        cluster =
                new LocalCluster(
                        directory,
                        ports.subList(0, Math.max(3, plan.nodes() + 1)),
                        new Layout(nodes, replicas, Set.of()),
                        WrongDirectories.occurIn(plan.operation()));
        directories = new WrongDirectories(cluster, plan.operation(), random);
        operator = new Operator(cluster, random);
        history =
                new HistoryRecorder(
                        plan.seed(),
                        List.of(
                                SequenceRule.ascending(Callers.SEQUENCE),
                                SequenceRule.ordered(
                                        OrderedCallers.SEQUENCE, OrderedCallers.CACHE)));
    }

    /**
     * @param ports {@link #NODES_MAX} free ones
     */
    static Outcome run(Plan plan, Path directory, List<Integer> ports) {
        return new ScheduleRun(plan, directory, ports).run();
    }

    private Outcome run() {
        try (cluster) {
            cluster.layout().nodes().forEach(id -> cluster.node(id).start());
            Callers callers = new Callers(cluster, history);
            try (callers;
                    OrderedCallers ordered = new OrderedCallers(cluster, history, callers)) {
                ordered.start();
                expect("the first layout", cluster::hasConverged);
                directories.prepare();
                Runnable cause = operator.prepare(plan);
                callers.pause(plan.idle());
                injectFaults(cause);
                Layout last = cluster.layout();
                last.nodes().forEach(id -> cluster.node(id).start());
                directories.afterFaults();
                callers.pause(false);
                cluster.aimAt(new Layout(last.nodes(), last.replicas(), Set.of()));
                if (plan.operation() == Plan.Operation.GROWTH) {
                    expect("the grown layout", cluster::hasConverged);
                    directories.afterGrowth();
                }
                long repaired = System.nanoTime();
                expect(
                        "the layout, and a number",
                        () ->
                                cluster.hasConverged()
                                        && history.answeredSince(Callers.SEQUENCE, repaired)
                                        && history.answeredSince(
                                                OrderedCallers.SEQUENCE, repaired));
            }
            expect("equal replicas", cluster::replicasAreEqual);
            cluster.reportLogs();
        } catch (RuntimeException | AssertionError e) {
            violations.add(new Violation(Violation.Kind.NO_RECOVERY, e.toString(), List.of()));
        }
        cluster.failures()
                .forEach(
                        failure ->
                                violations.add(
                                        new Violation(
                                                Violation.Kind.NO_RECOVERY, failure, List.of())));
        violations.addAll(0, cluster.wire().violations());
        Report report =
                HistoryChecker.check(
                        history.history().with(failures()), sequence -> RECOVERY_LIMIT, violations);
        return new Outcome(
                plan,
                fired,
                faults.stream().map(ActiveFault::toString).toList(),
                report,
                cluster.wire().checkedCommits(),
                cluster.wire().checkedConfirmations());
    }

    /** A leader that hands over must return its block, unless a fault disturbs the handover. */
    private Failures failures() {
        List<Failures.LeaderChange> changes = new ArrayList<>();
        for (Terms.Succession each : cluster.wire().successions(cluster.raftId())) {
            boolean failed =
                    each.handoverNanos().isEmpty()
                            || faults.stream()
                                    .anyMatch(
                                            fault ->
                                                    fault.overlaps(
                                                            each.handoverNanos().getAsLong()
                                                                    - HANDOVER.toNanos(),
                                                            each.nanos()));
            changes.add(new Failures.LeaderChange(each.nanos(), each.nanos(), failed, any -> true));
        }
        return new Failures(changes, Optional.empty(), ended -> Long.MAX_VALUE);
    }

    private void expect(String what, BooleanSupplier condition) {
        if (!Patience.within(RECOVERY_LIMIT, condition)) {
            throw new AssertionError("waited in vain for " + what + ": " + cluster);
        }
    }

    private void injectFaults(Runnable first) {
        Runnable cause = first;
        Plan.Point previous = null;
        try {
            for (Plan.Point point : plan.points()) {
                ActiveFault fault = new ActiveFault(cluster, point, random.nextLong());
                Trigger trigger =
                        new Trigger(point.message(), point.n(), point.delivered(), fault::cut);
                cluster.wire().arm(trigger);
                long term = cluster.leader().map(leader -> leader.replica().term()).orElse(0L);
                cause.run();
                cause = () -> {};
                if (previous == null && plan.operation() == Plan.Operation.ISOLATION) {
                    Patience.within(
                            MESSAGE_LIMIT,
                            () ->
                                    cluster.leader()
                                            .filter(leader -> leader.replica().term() > term)
                                            .isPresent());
                }
                boolean overlapping =
                        previous != null
                                && trigger.await(Duration.ofMillis(previous.holdMillis()))
                                && previous.overlaps();
                // A paused node cannot be stopped, so no fault overlaps with a kill.
                if (!overlapping || point.fault().name().startsWith("KILL")) {
                    repair();
                }
                for (int i = 0; !trigger.await(MESSAGE_LIMIT) && i < PROVOCATIONS_MAX; i++) {
                    operator.provoke(point.message());
                }
                previous = trigger.cancel() ? point : null;
                if (previous != null) {
                    faults.add(fault);
                    fired.add(point);
                    operator.writeTail(plan.tail());
                    if (!overlapping) {
                        directories.duringFault();
                    }
                    fault.strike();
                }
            }
            Patience.hold(previous == null ? 0 : previous.holdMillis());
        } finally {
            repair();
        }
    }

    private void repair() {
        // A compaction or a restart would remove the evidence. A paused node reports after the
        // repair.
        Future<Boolean> reported =
                Patience.inBackground(
                        () -> {
                            cluster.reportLogs();
                            return true;
                        });

        if (plan.compacts()) {
            Patience.within(REPORT_LIMIT, reported::isDone);
            operator.compact();
        }
        operator.repair();
        faults.forEach(ActiveFault::repair);
        Patience.result(reported);
    }
}
