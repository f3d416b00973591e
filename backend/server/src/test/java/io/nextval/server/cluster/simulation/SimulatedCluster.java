package io.nextval.server.cluster.simulation;

import static io.nextval.server.cluster.simulation.VirtualTime.MILLIS;
import static io.nextval.server.cluster.simulation.VirtualTime.SECONDS;

import static java.util.Objects.requireNonNull;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;

import io.nextval.server.cluster.health.Timing;
import io.nextval.server.cluster.planner.Action;
import io.nextval.server.command.AddGroupCommand;
import io.nextval.server.command.BeginMoveCommand;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Command;
import io.nextval.server.command.ForgetNodeCommand;
import io.nextval.server.command.SetClusterVersionCommand;
import io.nextval.server.command.SplitCommand;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;

import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/** The nodes, groups and network of one simulated cluster. A seed determines all that happens. */
final class SimulatedCluster {
    private static final int NODES_MAX = 16;

    /** After the last change of a fault, time passes in longer steps, which costs less. */
    private static final long SHORT_STEPS = 6 * SECONDS;

    static {
        for (String noisy : List.of("control", "transaction")) {
            ((Logger) LoggerFactory.getLogger("io.nextval.server.cluster." + noisy))
                    .setLevel(Level.ERROR);
        }
    }

    final VirtualTime time = new VirtualTime();
    final SplittableRandom random;
    final List<SimulatedNode> nodes = new ArrayList<>();
    final List<SimulatedGroup> groups = new ArrayList<>();
    final Checks checks = new Checks(this);
    final Clients clients = new Clients(this);
    final Demand demand = new Demand(this);

    /** What the coordinators have told the clients of tasks, by task id. */
    final Map<Long, Answer> outcomes = new HashMap<>();

    /** What has happened, with the times. */
    final List<String> trace = new ArrayList<>();

    long replaceVoterNanos = 8 * SECONDS;

    /** The heap of every node. Set it before the bootstrap. */
    long heapBytes = 2L << 30;

    /** A fault: the share of the polls that get no answer in time. */
    double lostHeartbeats;

    int transfers;

    /** When a fault last began or ended, or an operator last did something. */
    long disturbedNanos;

    /** When the control plane last moved a leader, a vote or a slot. */
    long movedNanos;

    private final Map<String, SimulatedNode> byName = new HashMap<>();
    private final boolean[][] cut = new boolean[NODES_MAX][NODES_MAX];
    private List<String> founders = List.of();
    private int firstGroups;
    private long ticks;

    SimulatedCluster(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /**
     * Starts the first nodes, n1, n2 and so on.
     *
     * @param zones one letter for each node
     * @param sequencers the number of sequencer groups
     */
    void bootstrap(String zones, int sequencers, int version) {
        founders =
                zones.chars()
                        .mapToObj(zone -> add(Character.toString(zone), version, false).id)
                        .toList();
        firstGroups = sequencers + 1;
        for (int group = 0; group < firstGroups; group++) {
            groups.add(new SimulatedGroup(this, group, founders));
        }
        for (SimulatedNode node : nodes) {
            node.format(founders, firstGroups);
            node.start();
        }
        tick(0);
    }

    /** An idle cluster of the current version, with a fixed number of groups. */
    static SimulatedCluster converged(long seed, String zones, int sequencers) {
        SimulatedCluster cluster = new SimulatedCluster(seed);
        cluster.bootstrap(zones, sequencers, ClusterVersion.CURRENT);
        cluster.converge(60);
        cluster.run(5);
        return cluster;
    }

    void join(String zone, int version) {
        SimulatedNode node = add(zone, version, true);
        node.format(founders, firstGroups);
        node.start();
        disturb(node.id + " joins");
    }

    private SimulatedNode add(String zone, int version, boolean joins) {
        SimulatedNode node = new SimulatedNode(this, zone, version, joins);
        nodes.add(node);
        byName.put(node.id, node);
        byName.put(node.peer, node);
        return node;
    }

    /** The node with this id or peer id. */
    SimulatedNode node(String name) {
        return requireNonNull(byName.get(name), name);
    }

    GroupState catalog() {
        return groups.get(GroupState.CATALOG_GROUP).state;
    }

    /** The nodes that have not been removed. */
    List<SimulatedNode> members() {
        return nodes.stream()
                .filter(node -> !catalog().removed(node.record.incarnation()))
                .toList();
    }

    /** The id of each group's leader, the catalog first; empty for none. */
    List<String> leaders() {
        return groups.stream().map(group -> group.leader == null ? "" : group.leader.id).toList();
    }

    /** Whether one node can send requests to another, and gets the replies. */
    boolean connects(SimulatedNode from, SimulatedNode to) {
        return from == to || !cut[from.index][to.index];
    }

    void setCut(SimulatedNode from, SimulatedNode to, boolean isCut) {
        cut[from.index][to.index] = isCut;
    }

    /** Ends all faults, and starts the nodes that are down. */
    void heal() {
        for (SimulatedNode node : members()) {
            node.paused = false;
            node.slowDisk = false;
            node.diskHangs = false;
            node.lags = false;
            Arrays.fill(cut[node.index], false);
            if (!node.isUp()) {
                node.start();
            }
        }
        groups.forEach(group -> group.changesHangNanos = 0);
        disturb("all faults end");
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void tick(long stepNanos) {
        for (SimulatedGroup group : List.copyOf(groups)) {
            group.tick(stepNanos);
        }
        demand.tick(stepNanos);
        ticks++;
        for (int i = 0; i < nodes.size(); i++) {
            SimulatedNode node = nodes.get((int) ((i + ticks) % nodes.size()));
            node.tick(stepNanos > Timing.TICK || (ticks + node.index) % 2 == 0);
        }
        long next = time.nanos() - disturbedNanos < SHORT_STEPS ? Timing.TICK : Timing.STEP_MAX;
        long planned = ticks;
        time.after(next, () -> tickUnlessOvertaken(planned, next));
    }

    private void tickUnlessOvertaken(long planned, long stepNanos) {
        if (ticks == planned) {
            tick(stepNanos);
        }
    }

    void committed(SimulatedGroup group, Command command, Answer answer) {
        checks.committed(group, command, answer);
        if (command instanceof AddGroupCommand add
                && add.group() == groups.size()
                && catalog().placement().groups() == add.group()) {
            groups.add(new SimulatedGroup(this, add.group(), add.voters()));
            moved("group " + add.group() + " is added");
        } else if (command instanceof ForgetNodeCommand forget) {
            SimulatedNode removed = node(forget.node());
            time.after(random.nextLong(2 * SECONDS), removed::kill);
            moved(removed.id + " is removed");
        } else if (command instanceof BeginMoveCommand
                || command instanceof SetClusterVersionCommand
                || command instanceof SplitCommand) {
            moved("group " + group.number + ": " + command);
        }
    }

    void note(String event) {
        trace.add(time.nanos() / MILLIS + " ms: " + event);
    }

    void moved(String event) {
        movedNanos = time.nanos();
        note(event);
    }

    /** Records that a fault or an operator has changed something. */
    void disturb(String event) {
        if (time.nanos() - disturbedNanos >= SHORT_STEPS) {
            long planned = ticks;
            time.after(Timing.TICK, () -> tickUnlessOvertaken(planned, Timing.TICK));
        }
        disturbedNanos = time.nanos();
        note("* " + event);
    }

    void run(int seconds) {
        time.run(seconds * SECONDS);
    }

    /** Runs until the condition holds, which is tested once a second; false after the limit. */
    boolean runUntil(BooleanSupplier condition, int limitSeconds) {
        for (int second = 0; second < limitSeconds && !condition.getAsBoolean(); second++) {
            run(1);
        }
        return condition.getAsBoolean();
    }

    /** Runs until the cluster has converged, and fails if it does not. */
    void converge(int limitSeconds) {
        if (!runUntil(() -> checks.unconverged().isEmpty(), limitSeconds)) {
            checks.require(false, "no convergence: " + checks.unconverged());
        }
    }

    /** The actions of all running nodes. */
    List<Action> actions() {
        return members().stream()
                .filter(SimulatedNode::isUp)
                .flatMap(node -> node.controller().actions().stream())
                .toList();
    }
}
