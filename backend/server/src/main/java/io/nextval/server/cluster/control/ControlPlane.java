package io.nextval.server.cluster.control;

import static java.util.Objects.requireNonNull;

import io.nextval.server.cluster.bootstrap.SequencerGroups;
import io.nextval.server.cluster.clock.ClusterClock;
import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.cluster.health.ClusterHealth;
import io.nextval.server.cluster.health.Heartbeat;
import io.nextval.server.cluster.health.Timing;
import io.nextval.server.cluster.peers.PeerStatusExchange;
import io.nextval.server.cluster.planner.BootstrapRules;
import io.nextval.server.cluster.planner.Settings;
import io.nextval.server.cluster.planner.Step;
import io.nextval.server.command.value.Task;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.server.threads.Periodic;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Runs a node's {@link Controller} and its polls on one thread, which never blocks. Thread-safe.
 */
public final class ControlPlane implements Loop, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControlPlane.class);

    /** The pause while slots move, and while a single node bootstraps. */
    private static final long HURRIED_MILLIS = 15;

    private final RaftNode raft;
    private final RaftGroups groups;
    private final Controller controller;
    private final HeartbeatExchange heartbeats;
    private final ClusterClock clock;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("control-plane"));

    private long polledNanos = System.nanoTime() - Timing.HEARTBEAT;

    /**
     * @param starting this node's version and heap
     */
    public ControlPlane(
            RaftNode raft,
            RaftGroups groups,
            NodeIdentity identity,
            Heartbeat starting,
            PeerStatusExchange others) {
        this.raft = raft;
        this.groups = groups;
        Settings settings =
                new Settings(
                        identity.peerId(),
                        TimeUnit.MILLISECONDS.toNanos(
                                Long.getLong("nextval.raft.replaceVoterAfterMillis", 60_000)),
                        TimeUnit.SECONDS.toNanos(Long.getLong("nextval.raft.regroupSeconds", 30)),
                        !SequencerGroups.isConfigured());
        this.controller = new Controller(settings, starting, groups, this);
        this.clock = new ClusterClock(identity.id(), InstantSource.system(), System::nanoTime);
        raft.stampWith(clock::now);
        this.heartbeats = new HeartbeatExchange(others, identity.clusterId(), this, clock);
        Periodic.selfPaced(thread, "control plane", this::tick);
    }

    /** Its thread-safe methods show the health and the actions. */
    public Controller controller() {
        return controller;
    }

    /** The time on which the nodes agree, according to their heartbeats. */
    public ClusterClock clock() {
        return clock;
    }

    /** Returns the pause before the next tick, in milliseconds. */
    private long tick() {
        controller.tick();
        ClusterHealth health = requireNonNull(controller.health());
        raft.versions().update(health::olderThan);
        clock.observe(
                health.nodes().keySet(),
                health.groups().stream()
                        .map(group -> group.peers().voters().stream().map(PeerIds::node).toList())
                        .toList());
        if (nanos() - polledNanos >= Timing.HEARTBEAT) {
            polledNanos = nanos();
            heartbeats.poll(health, controller);
        }

        return isHurried(health) ? HURRIED_MILLIS : TimeUnit.NANOSECONDS.toMillis(Timing.TICK);
    }

    private boolean isHurried(ClusterHealth health) {
        GroupState catalog = raft.replicas().get(GroupState.CATALOG_GROUP).state();
        TaskInfo task = catalog.currentTask();
        boolean moving =
                (task != null && task.task() instanceof Task.MoveSlots)
                        || controller.actions().stream()
                                .anyMatch(action -> action.step() instanceof Step.BeginMove);
        return (moving && health.leads(health.catalog()))
                || (health.nodes().size() == 1
                        && raft.replicas().stream()
                                .anyMatch(
                                        replica ->
                                                BootstrapRules.awaitsSlots(
                                                        replica.state(), catalog.slots())));
    }

    /**
     * Transfers this node's leaderships before it stops, so that clients need not wait for an
     * election. Blocks for a few seconds at most; a group that is still led then holds an election.
     */
    public void handOver() {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        after(0, controller::stop);
        awaitIdle(done);
        done.completeOnTimeout(false, Timing.ANSWER + Timing.PATIENCE, TimeUnit.NANOSECONDS).join();
    }

    private void awaitIdle(CompletableFuture<Boolean> done) {
        after(
                TimeUnit.MILLISECONDS.toNanos(1),
                () -> {
                    if (!controller.isBusy()) {
                        done.complete(true);
                    } else if (!done.isDone()) {
                        awaitIdle(done);
                    }
                });
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public void after(long delayNanos, Runnable task) {
        try {
            var unused =
                    thread.schedule(
                            () -> Periodic.run(thread, "control plane", task),
                            delayNanos,
                            TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            LOG.trace("the node is closing", e);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        groups.close();
    }
}
