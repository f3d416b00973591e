package io.nextval.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.wire.Compile;
import io.nextval.wire.Frame;
import io.nextval.wire.GetTopology;
import io.nextval.wire.GroupInfo;
import io.nextval.wire.Program;
import io.nextval.wire.SlotRun;
import io.nextval.wire.Topology;
import io.nextval.wire.WireLimits;

import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A cluster of server processes on this machine. Used by one thread, the test's; it finds the
 * leaders through the wire protocol.
 */
public final class TestCluster implements AutoCloseable {
    /** The refusal in the wording of this version, and of the releases. */
    private static final Pattern UPGRADE_INCOMPLETE =
            Pattern.compile("nodes have confirmed|nodes were seen");

    private static final Duration START_LIMIT = Duration.ofSeconds(60);
    private static final Duration MEMBERS_LIMIT = Duration.ofSeconds(90);
    private static final Duration ASK_LIMIT = Duration.ofSeconds(2);

    /** How many threads of this JVM wait for a node to start. */
    private static final AtomicInteger STARTS = new AtomicInteger();

    private final List<NodeProcess> nodes = new ArrayList<>();
    private final Distribution distribution;
    private final Path directory;
    private final List<String> properties;
    private final List<String> options;
    private String schema = "public";

    /** With system properties {@code -Dkey=value} and options {@code --key=value} of each node. */
    TestCluster(
            Distribution distribution,
            List<NodeAddress> addresses,
            Path directory,
            List<String> settings) {
        this.distribution = distribution;
        this.directory = directory;
        this.properties = settings.stream().filter(s -> !s.startsWith("--")).toList();
        this.options = settings.stream().filter(s -> s.startsWith("--")).toList();
        for (NodeAddress address : addresses) {
            nodes.add(new NodeProcess(address, first(distribution, address, addresses), directory));
        }
    }

    /** The command of one of the cluster's initial nodes. */
    private List<String> first(
            Distribution version, NodeAddress address, List<NodeAddress> addresses) {
        List<String> arguments =
                new ArrayList<>(
                        addresses.size() == 1 ? address.arguments() : address.arguments(addresses));
        arguments.addAll(options);
        return version.command(properties, arguments);
    }

    /** Makes an initial node run another version from its next start on. */
    public void install(Distribution version, NodeProcess node) {
        List<NodeAddress> addresses = nodes.stream().map(NodeProcess::address).toList();
        node.setCommand(first(version, node.address(), addresses));
    }

    /**
     * Starts a node with an empty directory, which joins the others.
     *
     * @param address of a node that is not there any more, or of a new one
     */
    public NodeProcess join(NodeAddress address) {
        NodeProcess node = prepareJoin(address);
        node.start();
        awaitAnswering(node);
        return node;
    }

    /** As {@link #join}, but the caller starts the node. */
    public NodeProcess prepareJoin(NodeAddress address) {
        nodes.removeIf(node -> node.id().equals(address.id()));
        String others =
                nodes.stream()
                        .filter(NodeProcess::running)
                        .map(node -> node.address().raft())
                        .collect(Collectors.joining(","));
        List<String> arguments = new ArrayList<>(address.arguments());
        arguments.addAll(List.of("--join", others));
        arguments.addAll(options);
        NodeProcess node =
                new NodeProcess(address, distribution.command(properties, arguments), directory);
        nodes.add(node);
        nodes.sort(Comparator.comparing(NodeProcess::id));
        return node;
    }

    /**
     * Removes a running node, and waits for its exit. The cluster refuses while a group changes its
     * voters.
     */
    public void remove(NodeProcess node) {
        String others = url(nodes.stream().filter(other -> !other.equals(node)).toList());
        await("the removal of " + node.id())
                .atMost(MEMBERS_LIMIT)
                .ignoreExceptionsMatching(
                        e -> e instanceof SQLException sql && "55000".equals(sql.getSQLState()))
                .untilAsserted(() -> Sql.execute(others, "ALTER CLUSTER REMOVE NODE " + node.id()));
        assertThat(node.awaitExit(MEMBERS_LIMIT)).as(node.tail(20)).isZero();
        forget(node);
    }

    /** Stops tracking a node that was removed from the cluster. */
    public void forget(NodeProcess node) {
        nodes.remove(node);
    }

    /** Starts all nodes and waits until every group is led. */
    void start() {
        nodes.forEach(NodeProcess::start);
        nodes.forEach(node -> awaitAnswering(node, nodes)); // a bootstrap needs every node
        awaitLeaders();
    }

    public List<NodeProcess> nodes() {
        return List.copyOf(nodes);
    }

    public NodeProcess node(String id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst().orElseThrow();
    }

    /** The schema of {@link #url} and {@link #groupOf}. */
    public String schema() {
        return schema;
    }

    void useSchema(String name) {
        schema = name;
    }

    /** JDBC URL with all nodes; append properties with {@code ?}. */
    public String url() {
        return url(nodes);
    }

    /** JDBC URL with these nodes only. */
    public String url(List<NodeProcess> some) {
        return some.stream()
                .map(node -> node.address().client())
                .collect(Collectors.joining(",", "jdbc:nextval://", "/" + schema));
    }

    /** Starts a node that was killed and waits until it answers clients and all groups are led. */
    public void restart(NodeProcess node) {
        node.start();
        awaitAnswering(node);
        awaitLeaders();
    }

    /** Kills all nodes with one call of {@code kill -9}. */
    public List<Integer> killAll() {
        return killTogether(nodes);
    }

    /** Kills these nodes with one call of {@code kill -9}, and returns their exit codes (137). */
    public List<Integer> killTogether(List<NodeProcess> some) {
        Signals.send("KILL", some.stream().mapToLong(NodeProcess::pid).toArray());
        return some.stream().map(node -> node.awaitExit(Duration.ofSeconds(60))).toList();
    }

    /** Starts all nodes again. */
    public void restartAll() {
        start();
    }

    /** Resumes the paused nodes, starts the dead ones, and waits until every group is led. */
    void heal() {
        for (NodeProcess node : nodes) {
            if (!node.alive()) {
                node.start();
            } else if (!node.running()) {
                node.resume();
            }
        }
        nodes.forEach(this::awaitAnswering);
        awaitLeaders();
    }

    /** Waits until a node accepts clients. */
    public void awaitAnswering(NodeProcess node) {
        awaitAnswering(node, List.of(node));
    }

    /** A failure quotes the logs, because a build's summary shows only the message. */
    private static void awaitAnswering(NodeProcess node, List<NodeProcess> needed) {
        STARTS.incrementAndGet();
        try {
            poll("answer of " + node.id())
                    .failFast(() -> !needed.stream().allMatch(NodeProcess::alive))
                    .until(() -> topology(node).isPresent());
        } catch (ConditionTimeoutException | TerminalFailureException e) {
            throw new AssertionError(
                    needed.stream()
                            .map(n -> n.id() + (n.alive() ? " runs\n" : " has ended\n") + n.tail(5))
                            .collect(
                                    Collectors.joining("\n", node.id() + " does not answer; ", "")),
                    e);
        } finally {
            STARTS.decrementAndGet();
        }
    }

    /** Whether the test waits for a node that does not accept clients yet. Thread-safe. */
    static boolean awaitsAStart() {
        return STARTS.get() > 0;
    }

    /** Waits until every node is known to the catalog and every group is led by a running node. */
    public void awaitLeaders() {
        poll("a catalog of all nodes, and a leader of every group")
                .until(
                        () -> {
                            Map<NodeProcess, Topology> all = topologies();
                            Optional<Topology> topology = all.values().stream().findFirst();
                            return topology.isPresent()
                                    && topology.get().nodes().size() == nodes.size()
                                    && coversAllSlots(topology.get())
                                    && topology.get().groups().stream()
                                            .allMatch(
                                                    group ->
                                                            leaderIn(all, group.group())
                                                                    .isPresent());
                        });
    }

    /**
     * Waits until each group is led by its own node, the catalog too. Leadership is stable after
     * these transfers. For a cluster with one group per node.
     */
    public void awaitLeadersWhereTheyBelong() {
        poll("each group is led by its own node").until(this::leadersAreWhereTheyBelong);
    }

    private boolean leadersAreWhereTheyBelong() {
        Map<NodeProcess, Topology> all = topologies();
        return IntStream.rangeClosed(0, nodes.size())
                .allMatch(
                        group ->
                                leaderIn(all, group)
                                        .equals(Optional.of(nodes.get(group % nodes.size()))));
    }

    /**
     * Retries a first use of a feature after an upgrade, which is refused until all nodes have
     * confirmed it.
     */
    public static <T> T onceAllAreSeen(Callable<T> call) {
        AtomicReference<@Nullable T> result = new AtomicReference<>();
        await("all nodes are seen in their new version")
                .pollDelay(Duration.ZERO)
                .atMost(START_LIMIT)
                .ignoreExceptionsMatching(
                        e -> UPGRADE_INCOMPLETE.matcher(String.valueOf(e.getMessage())).find())
                .until(
                        () -> {
                            result.set(call.call());
                            return true;
                        });
        return Objects.requireNonNull(result.get());
    }

    /** Waits until this many nodes have a vote in the catalog. */
    public void awaitMembers(int members) {
        await(members + " members of the catalog")
                .atMost(MEMBERS_LIMIT)
                .until(
                        () ->
                                topology(leaderOf(0)).stream()
                                        .flatMap(topology -> topology.groups().stream())
                                        .filter(group -> group.group() == 0)
                                        .anyMatch(group -> group.members().size() == members));
    }

    /** Waits for the leader of a group: the only running node that says it leads. */
    public NodeProcess leaderOf(int group) {
        return poll("leader of group " + group)
                .until(() -> findLeader(group), Optional::isPresent)
                .orElseThrow();
    }

    /** Waits until a group is led by another running node than this one. */
    public NodeProcess awaitOtherLeader(int group, NodeProcess than) {
        return poll("another leader of group " + group + " than " + than.id())
                .until(
                        () -> findLeader(group).filter(leader -> !leader.equals(than)),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** The node that leads a group, if exactly one running node says that it does. */
    public Optional<NodeProcess> findLeader(int group) {
        return leaderIn(topologies(), group);
    }

    private static Optional<NodeProcess> leaderIn(Map<NodeProcess, Topology> all, int group) {
        List<NodeProcess> claims =
                all.keySet().stream()
                        .filter(node -> leads(node, Objects.requireNonNull(all.get(node)), group))
                        .toList();
        return claims.size() == 1 ? Optional.of(claims.get(0)) : Optional.empty();
    }

    /** The group that owns a sequence: its slot from a plan, the slot's group from the slot map. */
    public int groupOf(String sequence) {
        return poll("group of " + sequence)
                .until(() -> findGroup(sequence), Optional::isPresent)
                .orElseThrow();
    }

    /** What one node knows of the cluster; empty if it does not answer. */
    public static Optional<Topology> topology(NodeProcess node) {
        return ask(node, new GetTopology())
                .filter(Topology.class::isInstance)
                .map(Topology.class::cast);
    }

    /** Kills everything that is left. */
    @Override
    public void close() {
        nodes.stream().filter(NodeProcess::alive).forEach(NodeProcess::kill);
    }

    /** Each poll opens a connection to every node, which takes time from one that is starting. */
    private static ConditionFactory poll(String what) {
        return await(what)
                .atMost(START_LIMIT)
                .pollDelay(Duration.ofMillis(100))
                .pollInterval(Duration.ofMillis(250));
    }

    /** The topology from each node that answers, in node order. */
    private Map<NodeProcess, Topology> topologies() {
        Map<NodeProcess, Topology> all = new LinkedHashMap<>();
        nodes.forEach(node -> topology(node).ifPresent(topology -> all.put(node, topology)));
        return all;
    }

    private static boolean leads(NodeProcess node, Topology topology, int group) {
        return topology.groups().stream()
                .filter(info -> info.group() == group)
                .map(GroupInfo::leaderNodeId)
                .anyMatch(node.id()::equals);
    }

    private Optional<Integer> findGroup(String sequence) {
        Compile compile = new Compile(schema, "SELECT NEXTVAL('" + sequence + "')", List.of());
        for (NodeProcess node : nodes) {
            Optional<Topology> topology = topology(node);
            Optional<Frame> answer = ask(node, compile);
            if (topology.isPresent()
                    && answer.isPresent()
                    && answer.get() instanceof Program plan) {
                int slot = plan.sequences().get(0).slot();
                return topology.get().slots().stream()
                        .filter(run -> run.firstSlot() <= slot && slot <= run.lastSlot())
                        .map(SlotRun::group)
                        .findFirst();
            }
        }
        return Optional.empty();
    }

    private static boolean coversAllSlots(Topology topology) {
        int slots =
                topology.slots().stream()
                        .mapToInt(run -> run.lastSlot() - run.firstSlot() + 1)
                        .sum();
        return slots == WireLimits.SLOTS;
    }

    private static Optional<Frame> ask(NodeProcess node, Frame frame) {
        if (!node.running()) {
            return Optional.empty();
        }
        try (WireClient client = WireClient.connect(node.address(), ASK_LIMIT)) {
            return Optional.of(client.request(frame));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
