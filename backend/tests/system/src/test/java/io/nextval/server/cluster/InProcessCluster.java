package io.nextval.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.command.Command;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.fixtures.ThreeGroups;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Slots;
import io.nextval.testkit.FreePorts;
import io.nextval.wire.SlotRun;
import io.nextval.wire.Ticket;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/**
 * Three members of a cluster with three sequencer groups in this JVM, without client endpoints. Not
 * thread-safe.
 */
public final class InProcessCluster implements AutoCloseable {
    private static final HostPort ANY = HostPort.parse("127.0.0.1:0");
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final Map<String, HostPort> peers;

    private final List<NodeGroups> nodes = new ArrayList<>();
    private final List<ClusterView> views = new ArrayList<>();
    private final Map<Integer, Long> registrations = new HashMap<>();
    private long calls;

    public InProcessCluster(Path directory) {
        this(directory, places());
    }

    /** Starts the nodes at the given addresses. */
    InProcessCluster(Path directory, Map<String, HostPort> peers) {

        this.peers = peers;
        ThreeGroups three = new ThreeGroups();
        try (three) {
            bootstrap(directory);
        }
    }

    private void bootstrap(Path directory) {
        List<CompletableFuture<ClusterView>> joining = new ArrayList<>();
        for (String id : peers.keySet()) {
            NodeGroups groups = open(id, directory.resolve(id));
            nodes.add(groups);
            joining.add(
                    CompletableFuture.supplyAsync(
                            () -> groups.join(ANY, ANY, () -> false),
                            task -> new Thread(task, "join-" + id).start()));
        }
        for (CompletableFuture<ClusterView> joined : joining) {
            views.add(joined.orTimeout(60, TimeUnit.SECONDS).join());
        }
        await("all nodes are ready")
                .atMost(LIMIT)
                .until(() -> views.stream().allMatch(v -> v.missing().join().isEmpty()));
        awaitLeaders();
    }

    /** Free addresses for n1, n2 and n3. */
    static Map<String, HostPort> places() {
        Map<String, HostPort> places = new TreeMap<>();
        List<Integer> ports = FreePorts.next(3);
        for (int i = 0; i < 3; i++) {
            places.put("n" + (i + 1), HostPort.parse("127.0.0.1:" + ports.get(i)));
        }
        return places;
    }

    private NodeGroups open(String id, Path data) {
        HostPort raft = Objects.requireNonNull(peers.get(id), id);
        NodeConfig config = new NodeConfig(id, data, ANY, null, raft, ANY, peers);
        return new NodeGroups(config, failure -> {});
    }

    /** Starts a stopped node again, with this data directory. */
    ClusterView start(String id, Path data) {
        NodeGroups groups = open(id, data);
        nodes.add(groups);
        ClusterView view = groups.join(ANY, ANY, () -> false);
        views.add(view);
        return view;
    }

    public void awaitLeaders() {
        await("every group is led").atMost(LIMIT).until(() -> groups().allMatch(this::isLed));
    }

    private IntStream groups() {
        return IntStream.range(0, views.get(0).replicas().size());
    }

    private boolean isLed(int group) {
        return views.stream().anyMatch(view -> view.replicas().get(group).leading());
    }

    public List<ClusterView> views() {
        return views;
    }

    /** The node that leads the group. */
    public ClusterView leader(int group) {
        return await("leader of group " + group)
                .pollDelay(Duration.ZERO)
                .atMost(LIMIT)
                .until(
                        () ->
                                views.stream()
                                        .filter(view -> view.replicas().get(group).leading())
                                        .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    ClusterView node(String id) {
        return views.stream().filter(view -> view.nodeId().equals(id)).findFirst().orElseThrow();
    }

    ClusterView follower(int group) {
        return views.stream()
                .filter(view -> !view.replicas().get(group).leading())
                .findFirst()
                .orElseThrow();
    }

    public void stop(ClusterView view) {
        int at = views.indexOf(view);
        views.remove(at);
        nodes.remove(at).close();
    }

    /** Retries a command with the same request id until it is answered. */
    public Answer ask(int group, Command command) {
        return await("answer to " + command)
                .pollDelay(Duration.ZERO)
                .atMost(LIMIT)
                .until(() -> tryOnce(group, command), Optional::isPresent)
                .orElseThrow();
    }

    private Optional<Answer> tryOnce(int group, Command command) throws InterruptedException {
        GroupReplica replica = leader(group).replicas().get(group);
        try {
            Answer answer = replica.submit(command).get(10, TimeUnit.SECONDS);
            return Optional.of(answer).filter(a -> !(a instanceof Answer.Busy));
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        }
    }

    public Ticket ticket(int group) {
        long registration = registrations.computeIfAbsent(group, this::register);
        return new Ticket(registration, ++calls, 1);
    }

    private long register(int group) {
        Answer answer = ask(group, new RegisterClientCommand(0, UUID.randomUUID()));
        assertThat(answer).isInstanceOf(Answer.Registered.class);
        return ((Answer.Registered) answer).registration();
    }

    public int groupOf(String schema, String name) {
        int slot = Slots.of(schema, name);
        for (SlotRun run : views.get(0).replicas().get(0).state().slots()) {
            if (run.firstSlot() <= slot && slot <= run.lastSlot()) {
                return run.group();
            }
        }
        throw new AssertionError("no group for slot " + slot);
    }

    @Override
    public void close() {
        nodes.forEach(NodeGroups::close);
    }
}
