package io.nextval.server.cluster.simulation;

import static io.nextval.server.cluster.simulation.VirtualTime.MILLIS;
import static io.nextval.server.cluster.simulation.VirtualTime.SECONDS;

import static java.util.Objects.requireNonNull;

import io.nextval.server.cluster.control.Controller;
import io.nextval.server.cluster.control.LocalGroups;
import io.nextval.server.cluster.control.Loop;
import io.nextval.server.cluster.health.ClusterHealth;
import io.nextval.server.cluster.health.GroupHealth;
import io.nextval.server.cluster.health.Heartbeat;
import io.nextval.server.cluster.health.Observation;
import io.nextval.server.cluster.health.Timing;
import io.nextval.server.cluster.planner.Settings;
import io.nextval.server.cluster.transaction.TwoPhaseCommit;
import io.nextval.server.cluster.transaction.Waiter;
import io.nextval.server.command.AdmitNodeCommand;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.RecordNodeCommand;
import io.nextval.server.command.SetBudgetCommand;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.consensus.raft.GroupLog;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.KnownNode;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A node: its disk, its faults, and a process with the real {@link Controller} and {@link
 * TwoPhaseCommit}. A node of an older version runs the same code, but reports itself as that
 * version does.
 */
final class SimulatedNode {
    private static final long WARM_UP = 3 * SECONDS;

    final String id;
    final String peer;
    final String zone;
    final NodeRecord record;
    final int index;

    /** Whether it started with an older version. */
    final boolean everOlder;

    int version;
    boolean paused;
    boolean slowDisk;
    boolean diskHangs;

    /** Whether it hears its leaders, but does not keep up with their logs. */
    boolean lags;

    private final SimulatedCluster cluster;
    private final List<SimulatedReplica> replicas = new ArrayList<>();
    private final Set<String> firstPeers = new HashSet<>();
    private @Nullable ServerProcess process;

    SimulatedNode(SimulatedCluster cluster, String zone, int version, boolean joins) {
        this.cluster = cluster;
        this.index = cluster.nodes.size();
        this.id = "n" + (index + 1);
        this.zone = zone;
        this.version = version;
        this.everOlder = version < ClusterVersion.CURRENT;
        this.record = new NodeRecord(id, new UUID(0, index), id + ":1", id, 1, "");
        this.peer = joins ? PeerIds.joined(id, record.incarnation()) : id;
    }

    /** Creates the groups of the bootstrap, and remembers the nodes that exist. */
    void format(List<String> founders, int groups) {
        for (int group = 0; group < groups; group++) {
            replicas.add(new SimulatedReplica(cluster, this, cluster.groups.get(group), founders));
        }
        cluster.members().forEach(node -> firstPeers.add(node.id));
    }

    boolean isUp() {
        return process != null;
    }

    boolean runs() {
        return process != null && !paused;
    }

    boolean has(int group) {
        return group < replicas.size();
    }

    SimulatedReplica replica(int group) {
        return replicas.get(group);
    }

    Controller controller() {
        return requireNonNull(process, id).controller;
    }

    void start() {
        replicas.forEach(SimulatedReplica::restarted);
        process = new ServerProcess();
    }

    void kill() {
        process = null;
        paused = false;
        cluster.groups.stream()
                .filter(group -> group.leader == this)
                .forEach(group -> group.tick(0));
    }

    /** Stops as on SIGTERM, and then runs the task. */
    void shutDown(Runnable then) {
        ServerProcess stopping = process;
        if (stopping != null) {
            stopping.after(0, stopping.controller::stop);
            stopping.after(MILLIS, () -> stopping.exitWhenIdle(then));
        }
    }

    /** Runs a task in this process; later if it is paused, and never if it ends. */
    void after(long delayNanos, Runnable task) {
        if (process != null) {
            process.after(delayNanos, task);
        }
    }

    void tick(boolean polls) {
        if (process != null && !paused) {
            process.tick(polls);
        }
    }

    private final class ServerProcess implements LocalGroups, Loop, Waiter {
        private final long startNanos = cluster.time.nanos();
        private final Controller controller =
                new Controller(
                        new Settings(peer, cluster.replaceVoterNanos, 30 * SECONDS, true),
                        Heartbeat.starting(version, cluster.heapBytes),
                        this,
                        this);
        private final TwoPhaseCommit coordinator =
                new TwoPhaseCommit(
                        replicas, this, (group, entry, digest) -> {}, cluster.outcomes::put);
        private boolean coordinating;
        private Set<String> peers = Set.of();
        private @Nullable List<KnownNode> peersSource;

        void tick(boolean polls) {
            if (polls) {
                for (SimulatedNode other : cluster.nodes) {
                    if (peers.contains(other.id)
                            && other.runs()
                            && cluster.connects(SimulatedNode.this, other)
                            && (cluster.lostHeartbeats == 0
                                    || cluster.random.nextDouble() > cluster.lostHeartbeats)) {
                        controller.received(other.id, other.controller().heartbeat());
                    }
                }
            }
            controller.tick();
            register();
            if (replica(0).state().currentTask() != null) {
                taskStarted();
            }
        }

        /** Stands in for the registration of this node, and for the memory budget. */
        private void register() {
            GroupState catalog = replica(0).state();
            ClusterHealth health = requireNonNull(controller.health());
            KnownNode known = null;
            for (KnownNode node : catalog.knownNodes()) {
                known = node.record().id().equals(id) ? node : known;
            }
            if (known == null && peer.equals(id)) {
                var unused = replica(0).submit(new RecordNodeCommand(record));
            } else if ((known == null || !known.zone().equals(zone))
                    && (known == null || health.olderThan(ClusterVersion.SECOND).isEmpty())) {
                var unused = replica(0).submit(new AdmitNodeCommand(record, zone));
            }
            for (GroupHealth group : health.groups()) {
                if (!group.contents().budgeted()
                        && health.leads(group)
                        && health.olderThan(ClusterVersion.V0_2).isEmpty()) {
                    var unused =
                            replica(group.number())
                                    .submit(
                                            new SetBudgetCommand(
                                                    cluster.heapBytes, 1 << 26, 1 << 20, 1 << 27));
                }
            }
        }

        void exitWhenIdle(Runnable then) {
            if (controller.isBusy()) {
                after(50 * MILLIS, () -> exitWhenIdle(then));
            } else {
                kill();
                then.run();
            }
        }

        @Override
        public Observation observe() {
            GroupState catalog = replica(0).state();
            if (!catalog.knownNodes().equals(peersSource) || catalog.slots().isEmpty()) {
                peers = new HashSet<>(catalog.slots().isEmpty() ? firstPeers : Set.of());
                catalog.nodes().forEach(node -> peers.add(node.id()));
                peers.remove(id);
                peersSource = catalog.slots().isEmpty() ? null : catalog.knownNodes();
            }
            List<Observation.Replica> seen = new ArrayList<>(replicas.size());
            replicas.forEach(replica -> seen.add(replica.observe()));
            return new Observation(
                    peers,
                    slowDisk || diskHangs,
                    diskHangs,
                    false,
                    nanos() - startNanos >= WARM_UP,
                    cluster.demand.processors(SimulatedNode.this),
                    replicas.size(),
                    seen);
        }

        @Override
        public GroupLog log(int group) {
            return replica(group);
        }

        @Override
        public CompletableFuture<Boolean> transfer(int group, String target) {
            return cluster.groups.get(group).transfer(SimulatedNode.this, cluster.node(target));
        }

        @Override
        public CompletableFuture<?> change(int group, GroupPeers before, GroupPeers after) {
            return cluster.groups.get(group).change(SimulatedNode.this, before, after);
        }

        @Override
        public CompletableFuture<?> create(int group, List<String> voters) {
            if (diskHangs) {
                return CompletableFuture.failedFuture(cluster.groups.get(group).unavailable());
            }
            cluster.checks.require(
                    group == replicas.size(), id + " creates group " + group + " out of turn");
            replicas.add(
                    new SimulatedReplica(
                            cluster, SimulatedNode.this, cluster.groups.get(group), voters));
            return CompletableFuture.completedFuture(true);
        }

        @Override
        public <T> CompletableFuture<T> compute(Supplier<T> work) {
            return CompletableFuture.completedFuture(work.get());
        }

        @Override
        public void taskStarted() {
            after(0, this::coordinate);
        }

        private void coordinate() {
            if (!coordinating) {
                coordinating = true;
                boolean stepped = coordinator.step();
                coordinating = false;
                if (stepped) {
                    after(
                            0,
                            replica(0).state().currentTask() == null
                                    ? controller::tick
                                    : this::coordinate);
                }
            }
        }

        @Override
        public long nanos() {
            return cluster.time.nanos();
        }

        @Override
        public void after(long delayNanos, Runnable task) {
            cluster.time.after(
                    delayNanos,
                    () -> {
                        if (process == this && paused) {
                            after(Timing.TICK, task);
                        } else if (process == this) {
                            task.run();
                        }
                    });
        }

        @Override
        public long random() {
            return cluster.random.nextLong();
        }

        @Override
        public <T> Optional<T> waitFor(CompletableFuture<T> answer, long limitMillis) {
            boolean done = cluster.time.runUntil(answer::isDone, limitMillis * MILLIS);
            return done && process == this && !answer.isCompletedExceptionally()
                    ? Optional.of(answer.join())
                    : Optional.empty();
        }
    }
}
