package io.nextval.server.cluster;

import io.nextval.server.cluster.bootstrap.NodeRegistration;
import io.nextval.server.cluster.consistency.SequenceChecks;
import io.nextval.server.cluster.directory.SnapshotScheduler;
import io.nextval.server.cluster.health.Timing;
import io.nextval.server.cluster.membership.NodeTracker;
import io.nextval.server.cluster.planner.BootstrapRules;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.server.threads.Periodic;
import io.nextval.server.threads.WakingTask;
import io.nextval.wire.SlotRun;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Runs the periodic jobs of a node that may block, and that change neither leaders nor voters.
 * {@link NodeGroups} starts it once the groups are open. The jobs run on three threads, so that a
 * snapshot or an unreachable peer does not delay what is urgent.
 */
final class MaintenanceLoop implements AutoCloseable {
    /** The period while a single node bootstraps, which has no peer to wait for. */
    private static final long SINGLE_NODE_PERIOD_MILLIS = 10;

    /** The period once the node has started: none of the jobs is urgent then. */
    private static final long STARTED_PERIOD_MILLIS = 1_000;

    private final RaftNode raft;
    private final NodeTracker nodes;
    private final WakingTask tracking;

    /** A shared pool would wake a second thread for each run, to wait for the next. */
    private final List<ScheduledExecutorService> threads = new ArrayList<>();

    /**
     * @param warmsUp whether to take warm-up snapshots, see {@link SnapshotScheduler}
     * @param onWarm runs after the warm-up
     */
    MaintenanceLoop(
            RaftNode raft,
            NodeTracker nodes,
            NodeRegistration registration,
            BootstrapStatus bootstrap,
            boolean warmsUp,
            Runnable onWarm) {
        this.raft = raft;
        this.nodes = nodes;
        SequenceChecks checks = new SequenceChecks(raft);
        SnapshotScheduler snapshots =
                new SnapshotScheduler(raft, this::bootstrapped, warmsUp, onWarm);
        long period = TimeUnit.NANOSECONDS.toMillis(Timing.TICK);
        tracking = new WakingTask(newThread(), "node tracking", period, this::trackNodes);
        raft.replicas().get(0).wakes(tracking);
        tracking.start();
        Periodic.withDelay(
                newThread(),
                "group checks",
                0,
                period,
                () -> {
                    nodes.stopIfGroupFailed();
                    raft.testFollowersIfOverdue();
                });
        Periodic.selfPaced(
                newThread(),
                "maintenance",
                () -> {
                    registration.tick();
                    bootstrap.tick();
                    checks.tick();
                    snapshots.tick();
                    if (snapshots.isWarm() && registration.isCurrent() && bootstrapped()) {
                        return STARTED_PERIOD_MILLIS;
                    }
                    boolean single = raft.replicas().get(0).members().size() == 1;
                    return single && !bootstrapped() ? SINGLE_NODE_PERIOD_MILLIS : period;
                });
    }

    private ScheduledExecutorService newThread() {
        ScheduledExecutorService thread =
                Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("maintenance"));
        threads.add(thread);
        return thread;
    }

    private void trackNodes() {
        if (nodes.tick()) {
            tracking.wake();
        }
    }

    /** Whether the slot map exists, and every group that this node leads has adopted its slots. */
    private boolean bootstrapped() {
        List<SlotRun> slots = raft.replicas().get(0).state().slots();
        return !slots.isEmpty()
                && raft.replicas().stream()
                        .noneMatch(
                                replica ->
                                        replica.leading()
                                                && BootstrapRules.awaitsSlots(
                                                        replica.state(), slots));
    }

    @Override
    public void close() {
        threads.forEach(ScheduledExecutorService::shutdownNow);
    }
}
