package io.nextval.server.cluster.simulation;

import static io.nextval.server.cluster.simulation.VirtualTime.MILLIS;
import static io.nextval.server.cluster.simulation.VirtualTime.SECONDS;

import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.RemoveNodeCommand;
import io.nextval.server.command.SetGroupsCommand;
import io.nextval.server.command.SetLeaderZoneCommand;
import io.nextval.server.command.SetReplicasCommand;
import io.nextval.server.command.value.Replicas;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One seeded life of a cluster, in five phases:
 *
 * <ol>
 *   <li>It bootstraps, and may lose a node meanwhile.
 *   <li>Faults come and go while clients draw, and an operator changes and upgrades the cluster.
 *   <li>The faults stay as they are. Leaders and votes must stop moving.
 *   <li>The faults end. The cluster must converge.
 *   <li>Nothing happens. Nothing may move.
 * </ol>
 */
final class RandomRun {
    private static final List<String> CLUSTERS =
            List.of("a", "aaa", "aaa", "abc", "abc", "aab", "aabb", "aabbc");
    private static final int NODES_MAX = 6;
    private static final int QUIET_SECONDS = 25;

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private int firstVersion = ClusterVersion.CURRENT;

    private RandomRun(long seed) {
        cluster = new SimulatedCluster(seed);
        random = cluster.random;
    }

    /** Runs a seed, and returns the cluster at its end. */
    static SimulatedCluster of(long seed) {
        RandomRun run = new RandomRun(seed);
        try {
            run.bootstrap();
            run.disturb();
            run.holdFaults();
            run.heal();
        } catch (AssertionError | RuntimeException e) {
            String problem =
                    e instanceof AssertionError
                            ? e.getMessage()
                            : e + " at " + Arrays.toString(e.getStackTrace());
            throw new AssertionError(
                    "repeat with -Dnextval.seed=%d -Dnextval.simulation.runs=1: %s"
                            .formatted(seed, problem),
                    e);
        }
        return run.cluster;
    }

    private boolean oneIn(int n) {
        return random.nextInt(n) == 0;
    }

    private void bootstrap() {
        String zones = cluster.any(CLUSTERS);
        firstVersion =
                oneIn(4)
                        ? random.nextInt(ClusterVersion.SECOND, ClusterVersion.CURRENT)
                        : firstVersion;

        cluster.bootstrap(zones, oneIn(3) ? zones.length() : random.nextInt(1, 4), firstVersion);
        if (zones.length() > 1 && oneIn(4)) {
            cluster.time.run(random.nextLong(1_500 * MILLIS));
            SimulatedNode lost = cluster.any(cluster.nodes);
            lost.kill();
            cluster.disturb(lost.id + " is killed during the bootstrap");
            cluster.checks.require(
                    cluster.runUntil(() -> hasSlots() || waitsFor(lost), 15),
                    "the bootstrap neither completes nor says what it waits for");
            cluster.heal();
        }
        cluster.checks.require(
                cluster.runUntil(this::hasSlots, 15), "the bootstrap does not complete");
        do {
            cluster.clients.createSequences();
            cluster.time.run(100 * MILLIS);
        } while (cluster.groups.stream().mapToInt(group -> group.state.size().sequences()).sum()
                < Clients.SEQUENCES);
    }

    private boolean hasSlots() {
        return cluster.groups.stream().skip(1).allMatch(group -> group.state.hadSlots());
    }

    private boolean waitsFor(SimulatedNode node) {
        return cluster.actions().stream()
                .anyMatch(action -> action.obstacle().contains("waits for node " + node.id + ";"));
    }

    private void disturb() {
        if (oneIn(4)) {
            cluster.demand.spread(cluster.demand.calls, 4, Demand.CAPACITY);
            cluster.run(random.nextInt(30, 40));
        }
        for (int step = random.nextInt(2, 12); step > 0; step--) {
            if (oneIn(3)) {
                operate();
            } else {
                fault(cluster.any(cluster.members()));
            }
            // Short pauses let a fault hit the middle of a change.
            long pause =
                    oneIn(3)
                            ? random.nextLong(400 * MILLIS)
                            : random.nextLong(oneIn(6) ? 12 * SECONDS : 4 * SECONDS);
            for (int request = 0; request < 4; request++) {
                cluster.time.after(random.nextLong(pause + 1), cluster.clients::draw);
            }
            if (oneIn(3)) {
                cluster.time.after(
                        Math.max(0, pause - random.nextLong(40 * MILLIS)),
                        () -> cluster.clients.startTask(hasVersion(ClusterVersion.V0_2)));
            }
            cluster.time.run(pause);
        }
    }

    private boolean hasVersion(int version) {
        return cluster.catalog().clusterVersion() >= version;
    }

    private void fault(SimulatedNode node) {
        SimulatedNode other = cluster.any(cluster.members());
        int kind = random.nextInt(12);
        switch (kind) {
            case 0, 1 -> {
                if (node.isUp()) {
                    node.kill();
                } else {
                    node.start();
                }
                cluster.disturb(node.id + (node.isUp() ? " starts" : " is killed"));
            }
            case 2 -> {
                node.paused = node.isUp() && !node.paused;
                cluster.disturb(node.id + " paused: " + node.paused);
            }
            case 3, 4 -> {
                node.slowDisk = !node.slowDisk;
                cluster.disturb(node.id + " slow disk: " + node.slowDisk);
            }
            case 5 -> {
                node.diskHangs = !node.diskHangs;
                cluster.disturb(node.id + " hung disk: " + node.diskHangs);
            }
            case 6 -> {
                node.lags = !node.lags;
                cluster.disturb(node.id + " lags: " + node.lags);
            }
            case 7, 8, 9 -> {
                cluster.setCut(node, other, true);
                cluster.setCut(other, node, kind != 9);
                cluster.disturb(
                        node.id + " is cut from " + other.id + (kind == 9 ? ", one way" : ""));
            }
            case 10 -> {
                for (SimulatedNode each : cluster.nodes) {
                    cluster.setCut(node, each, true);
                    cluster.setCut(each, node, true);
                }
                cluster.disturb(node.id + " is isolated");
            }
            default -> cluster.heal();
        }
    }

    private void operate() {
        List<SimulatedNode> members = cluster.members();
        SimulatedNode node = cluster.any(members);
        int kind = random.nextInt(firstVersion < ClusterVersion.CURRENT ? 10 : 7);
        if (kind <= 1 && cluster.nodes.size() < NODES_MAX) {
            cluster.join(cluster.any(List.of("a", "b", "c")), ClusterVersion.CURRENT);
        } else if (kind == 2 && members.size() > 2) {
            cluster.clients.alterCluster(ticket -> new RemoveNodeCommand(ticket, node.id));
        } else if (kind == 3 && hasVersion(ClusterVersion.V0_2)) {
            int voters = cluster.any(List.of(3, 5));
            cluster.clients.alterCluster(
                    ticket -> new SetReplicasCommand(ticket, Replicas.explicit(voters)));
        } else if (kind == 4 && hasVersion(ClusterVersion.V0_2)) {
            int groups =
                    Math.max(
                            1,
                            cluster.catalog().placement().wantedGroups()
                                    + cluster.any(List.of(-1, 1)));
            cluster.clients.alterCluster(ticket -> new SetGroupsCommand(ticket, groups, true));
        } else if (kind == 5 && hasVersion(ClusterVersion.V0_2)) {
            String zone = cluster.any(List.of("a", "b", ""));
            cluster.clients.alterCluster(ticket -> new SetLeaderZoneCommand(ticket, zone));
        } else {
            cluster.disturb(node.id + " shuts down, and restarts with the current version");
            node.shutDown(() -> restartUpgraded(node));
        }
    }

    private void restartUpgraded(SimulatedNode node) {
        node.version = ClusterVersion.CURRENT;
        cluster.disturb(node.id + " has exited");
        node.start();
    }

    /** Moves that are aborted repeat with a back-off for as long as their fault lasts. */
    private void holdFaults() {
        cluster.demand.calls.clear();
        cluster.checks.require(
                cluster.runUntil(
                        () ->
                                cluster.time.nanos()
                                                - Math.max(
                                                        cluster.movedNanos, cluster.disturbedNanos)
                                        > QUIET_SECONDS * SECONDS,
                        300),
                "things keep moving although the health is stable");
        cluster.checks.require(
                cluster.runUntil(cluster.checks::slowLeadersHaveHandedOver, 20),
                "a leader with a slow disk stays");
    }

    private void heal() {
        cluster.heal();
        for (SimulatedNode node : cluster.members()) {
            if (node.version < ClusterVersion.CURRENT) {
                node.kill();
                restartUpgraded(node);
            }
        }
        cluster.run(1); // A node that was paused while it shut down exits only now.
        cluster.converge(600);
        int events = cluster.trace.size();
        cluster.run(QUIET_SECONDS);
        cluster.checks.require(
                cluster.trace.size() == events, "something has moved in a healthy cluster");
        cluster.checks.sequencesExist();
    }
}
