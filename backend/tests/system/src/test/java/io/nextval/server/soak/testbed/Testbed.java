package io.nextval.server.soak.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.soak.wire.Wire;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.FaultyMachine;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.LoopDisk;
import io.nextval.testkit.Network;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Violation;
import io.nextval.wire.GroupInfo;
import io.nextval.wire.Topology;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * A cluster whose network, disks and clocks can fail. The test's thread controls it; any thread may
 * ask for its addresses.
 */
public final class Testbed implements AutoCloseable {
    /** For a node to start, and for the cluster to be whole again after a fault. */
    public static final Duration RECOVERY_LIMIT = Duration.ofSeconds(90);

    /** Snapshots, purges, comparisons and voter replacement happen within seconds. */
    private static final String[] SETTINGS = {
        Clusters.SHIPPED_TIMING,
        Clusters.BUSY_NODES,
        "-Dnextval.raft.snapshotThreshold=300",
        "-Dnextval.raft.logPreserve=30",
        "-Dnextval.raft.compareMillis=6000",
        "-Dnextval.raft.replaceVoterAfterMillis=4000"
    };

    /** With {@code -Dfaults.mixed=true}, every second node and driver is of the last release. */
    private static final Optional<Distribution> MIXED =
            Boolean.getBoolean("faults.mixed")
                    ? Optional.of(Distribution.released().orElseThrow())
                    : Optional.empty();

    private static final Optional<Driver> MIXED_DRIVER = MIXED.map(Distribution::driver);

    /** The driver shares a client among connections with equal settings, and keeps it briefly. */
    private static final AtomicInteger NEW_CLIENTS = new AtomicInteger();

    private final Equipment equipment;
    private final Path directory;

    /** One more than the first size. An address keeps its ports when its node is replaced. */
    private final List<NodeAddress> addresses = new ArrayList<>();

    private final List<Integer> postgresPorts;
    private final Map<NodeProcess, FaultyMachine> machines = new HashMap<>();
    private final Map<String, LoopDisk> disks = new HashMap<>();
    private final Wire wire = new Wire();
    private final Starts starts = new Starts(Scale.current().startsMax());
    private final Network network;
    private final TestCluster cluster;
    private final Quorum quorum;
    private final Victims victims;
    private final SlotMoves slotMoves;
    private final RenamedSequence renamed = new RenamedSequence(RenamedSequence.NAMES);
    private final RenamedSequence renamedOrdered =
            new RenamedSequence(RenamedSequence.ORDERED_NAMES);
    private final Alarms alarms;
    private final NodeLogs logs;
    private final List<Entrance> entrances = new ArrayList<>();
    private final Queue<Violation> observed = new ConcurrentLinkedQueue<>();
    private volatile @Nullable HistoryRecorder history;
    private int joins;

    /** Prepares a cluster; {@link #start} starts it. */
    public Testbed(Clusters clusters, int size, Equipment equipment) {
        this.equipment = equipment;
        this.directory = clusters.newDirectory();
        for (int i = 1; i <= size + 1; i++) {
            NodeAddress address = Network.named(NodeAddress.create("n" + i, directory));
            addresses.add(address.withData(address.data().resolve("data")));
        }
        postgresPorts = FreePorts.next(addresses.size());
        network = new Network(addresses, directory, wire::tap);
        cluster = clusters.prepare(addresses.subList(0, size), directory, SETTINGS);
        quorum = new Quorum(size);
        victims = new Victims(cluster, quorum);
        alarms = new Alarms(cluster);
        logs = new NodeLogs(directory, addresses.stream().map(NodeAddress::id).toList());
        slotMoves = new SlotMoves(this, addresses);
    }

    public void start() {
        for (int i = 1; MIXED.isPresent() && i < cluster.nodes().size(); i += 2) {
            cluster.install(MIXED.get(), cluster.nodes().get(i));
        }
        cluster.nodes().forEach(this::equip);
        cluster.restartAll();
        awaitWhole();
    }

    /** Starts a node as soon as the machine has a core for it, and does not wait for it. */
    public void start(NodeProcess node) {
        starts.start(node);
    }

    private void equip(NodeProcess node) {
        network.attach(node);
        int port = postgresPort(node);
        node.startBy(
                List.of("env", "NEXTVAL_POSTGRES=127.0.0.1:" + port, "NEXTVAL_ZONE=" + node.id()));
        if (equipment.includes(Equipment.LOOP_DEVICES)) {
            disks.computeIfAbsent(node.id(), id -> new LoopDisk(directory.resolve(id)));
        }
        if (equipment.includes(Equipment.C_COMPILER)) {
            machines.put(node, FaultyMachine.attach(node, directory));
        }
    }

    /** Whether some nodes are of the last release. */
    public static boolean isMixed() {
        return MIXED.isPresent();
    }

    /** The driver of a workload's client; null for that of this version. */
    public @Nullable Driver driver(int client) {
        return client % 2 == 0 ? null : MIXED_DRIVER.orElse(null);
    }

    /** The addresses that no node has now. */
    public List<NodeAddress> vacancies() {
        List<String> taken = cluster.nodes().stream().map(NodeProcess::id).toList();
        return addresses.stream().filter(address -> !taken.contains(address.id())).toList();
    }

    /** Starts a node that joins with an empty data directory, and does not wait for it. */
    public NodeProcess startJoining(NodeAddress address) {
        Path empty = directory.resolve(address.id()).resolve("data-" + ++joins);
        NodeProcess node = cluster.prepareJoin(address.withData(empty));
        equip(node);
        start(node);
        return node;
    }

    /** Waits until every node knows all nodes, and every group has a leader and all its voters. */
    public void awaitWhole() {
        await("all nodes are members, and each group has a leader and its voters")
                .atMost(RECOVERY_LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200))
                .failFast(this::assertAllRun)
                .untilAsserted(() -> cluster.nodes().forEach(this::assertWholeAt));
        slotMoves
                .history()
                .note(
                        System.nanoTime(),
                        TestCluster.topology(cluster.nodes().get(0))
                                .map(Topology::slots)
                                .orElse(List.of()));
    }

    private void assertAllRun() {
        for (NodeProcess node : cluster.nodes()) {
            if (!node.alive()) {
                throw new IllegalStateException(node.id() + " has ended:\n" + node.tail(15));
            }
        }
    }

    private void assertWholeAt(NodeProcess node) {
        int size = cluster.nodes().size();
        // The second node is a learner if it joined a single node, and a voter if a third node
        // left.
        List<Integer> voters =
                size == 2 ? List.of(1, 2) : List.of(size >= 5 ? 5 : size >= 3 ? 3 : 1);
        Optional<Topology> topology = TestCluster.topology(node);
        assertThat(topology).as("answer of %s", node.id()).isPresent();
        assertThat(topology.get().nodes()).as("nodes known to %s", node.id()).hasSize(size);
        for (GroupInfo group : topology.get().groups()) {
            assertThat(group.leaderNodeId()).as("%s at %s", group, node.id()).isNotEmpty();
            assertThat(group.members().size()).as("%s at %s", group, node.id()).isIn(voters);
        }
    }

    /** Leaves a thread dump in the output of each node that runs, to diagnose one that is stuck. */
    public void dumpThreads() {
        List<NodeProcess> running = cluster.nodes().stream().filter(NodeProcess::running).toList();
        running.forEach(NodeProcess::dumpThreads);
        Patience.within(
                Duration.ofSeconds(10),
                () -> running.stream().allMatch(node -> node.log().contains("JNI global refs")));
    }

    /** A JDBC URL with every address that a node may have. */
    public String url() {
        return addresses.stream()
                .map(NodeAddress::client)
                .collect(Collectors.joining(",", "jdbc:nextval://", "/public"));
    }

    /** As {@link #url}, for connections that share no sockets or sessions with earlier ones. */
    public String urlOfANewClient() {
        return url() + "?connectTimeout=" + (3_000 + NEW_CLIENTS.getAndIncrement());
    }

    /** Opens an address in front of all nodes, which lasts as long as the testbed. */
    public Entrance openEntrance(Entrance.Kind kind) {
        Entrance entrance = new Entrance(kind, addresses, victims::isHit);
        entrances.add(entrance);
        return entrance;
    }

    /** Every address that a node may have. */
    public List<NodeAddress> addresses() {
        return List.copyOf(addresses);
    }

    public int postgresPort(NodeProcess node) {
        return postgresPorts.get(
                addresses.stream().map(NodeAddress::id).toList().indexOf(node.id()));
    }

    public List<Integer> httpPorts() {
        return addresses.stream().map(NodeAddress::httpPort).toList();
    }

    public List<Integer> postgresPorts() {
        return postgresPorts;
    }

    /** Opens an operator's connection, and retries while all nodes are down. */
    public Connection connect() {
        return connect(url());
    }

    /** The same at another URL. */
    public Connection connect(String url) {
        return await("a connection")
                .atMost(RECOVERY_LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .ignoreExceptionsInstanceOf(SQLException.class)
                .until(() -> DriverManager.getConnection(url), Objects::nonNull);
    }

    /** Sets the history in which faults record their own draws. */
    public void recordIn(HistoryRecorder recorder) {
        history = recorder;
    }

    public HistoryRecorder history() {
        return Objects.requireNonNull(history);
    }

    /** Notes a violation that a fault has seen, and lets the round go on. Thread-safe. */
    public void observe(Violation.Kind kind, String text) {
        observed.add(new Violation(kind, text, List.of()));
    }

    public List<Violation> observed() {
        return List.copyOf(observed);
    }

    public Alarms alarms() {
        return alarms;
    }

    public NodeLogs logs() {
        return logs;
    }

    /** Sets how far a node's clock is ahead. */
    public void setClock(NodeProcess node, Duration offset) {
        logs.clockJumps(node.id(), offset);
        machine(node).clockOffset(offset);
    }

    public SlotMoves slotMoves() {
        return slotMoves;
    }

    public RenamedSequence renamed() {
        return renamed;
    }

    public RenamedSequence renamedOrdered() {
        return renamedOrdered;
    }

    public TestCluster cluster() {
        return cluster;
    }

    public Network network() {
        return network;
    }

    public Wire wire() {
        return wire;
    }

    public Quorum quorum() {
        return quorum;
    }

    public Victims victims() {
        return victims;
    }

    public FaultyMachine machine(NodeProcess node) {
        return Objects.requireNonNull(machines.get(node));
    }

    public LoopDisk disk(NodeProcess node) {
        return Objects.requireNonNull(disks.get(node.id()));
    }

    /** Has the nodes' logs and disks, and is kept if the test fails. */
    public Path directory() {
        return directory;
    }

    @Override
    public void close() {
        cluster.close();
        network.close();
        entrances.forEach(Entrance::close);
        disks.values().forEach(LoopDisk::close);
    }
}
