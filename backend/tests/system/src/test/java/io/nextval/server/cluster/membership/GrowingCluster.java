package io.nextval.server.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.NodeGroups;
import io.nextval.server.command.Command;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.command.RemoveNodeCommand;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.KnownNode;
import io.nextval.wire.Ticket;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A cluster in this JVM, without client endpoints, that starts with one node. Tests add and remove
 * nodes. Not thread-safe.
 */
final class GrowingCluster implements AutoCloseable {
    private static final HostPort ANY = HostPort.parse("127.0.0.1:0");
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final Path directory;
    private final Map<String, Running> running = new TreeMap<>();
    private final Map<String, Path> directories = new HashMap<>();
    private final Map<String, HostPort> addresses = new HashMap<>();
    private final Map<Integer, Long> registrations = new HashMap<>();
    private long calls;

    /** A node, its view of the cluster, and the reason if it stopped itself. */
    record Running(NodeGroups groups, ClusterView view, List<StartupException> ends) {}

    GrowingCluster(Path directory) {
        this.directory = directory;
        ClusterView first = start("n1");
        await("the first node is ready")
                .pollDelay(Duration.ZERO)
                .atMost(LIMIT)
                .until(() -> first.missing().join().isEmpty());
    }

    /** Starts a node, which joins the others if its directory is empty. */
    ClusterView start(String id) {
        Path data = directories.computeIfAbsent(id, name -> directory.resolve(name));
        HostPort raft = addresses.getOrDefault(id, ANY);
        NodeConfig config =
                new NodeConfig(id, data, ANY, null, raft, ANY, Map.of()).inZone("zone-" + id);
        if (!addresses.isEmpty()) {
            config =
                    config.joining(
                            running.values().stream()
                                    .map(node -> node.groups().raftAddress())
                                    .toList());
        }
        List<StartupException> ends = new CopyOnWriteArrayList<>();
        NodeGroups groups = new NodeGroups(config, ends::add);
        try {
            ClusterView view = groups.join(ANY, ANY, () -> false);
            running.put(id, new Running(groups, view, ends));
            addresses.put(id, groups.raftAddress());
            return view;
        } catch (RuntimeException e) {
            groups.close();
            throw e;
        }
    }

    /** Starts a node that must stop, during startup or later, and returns the reason. */
    String startInVain(String id) {
        try {
            var unused = start(id);
        } catch (StartupException e) {
            return String.valueOf(e.getMessage());
        }
        List<StartupException> ends =
                await(id + " ends by itself")
                        .atMost(LIMIT)
                        .until(() -> node(id).ends(), reasons -> !reasons.isEmpty());
        return String.valueOf(ends.get(0).getMessage());
    }

    void stop(String id) {
        node(id).groups().close();
        running.remove(id);
    }

    /** Gives the node another address for its next start. */
    void move(String id) {
        addresses.remove(id);
    }

    /** Gives the node an empty data directory for its next start. */
    void loseDirectory(String id) {
        directories.put(id, directory.resolve(id + "-" + UUID.randomUUID()));
    }

    Running node(String id) {
        return Objects.requireNonNull(running.get(id), id);
    }

    /** Removes a node, and waits until the other nodes no longer list it. */
    void remove(String id) {
        beginToRemove(id);
        awaitForgotten(id);
    }

    /** Marks a node as leaving in the catalog. */
    void beginToRemove(String id) {
        Answer answer = ask(0, new RemoveNodeCommand(ticket(0), id));
        assertThat(answer).isInstanceOf(Answer.Done.class);
    }

    void awaitForgotten(String id) {
        await(id + " is forgotten")
                .atMost(LIMIT)
                .until(() -> leader(0).nodes().stream().noneMatch(n -> n.id().equals(id)));
    }

    /** Waits until the group has these voters and learners. */
    void awaitMembers(int group, List<String> members, List<String> learners) {
        await("group " + group + " has the members " + members + " and the learners " + learners)
                .atMost(LIMIT)
                .untilAsserted(
                        () -> {
                            GroupReplica replica = leader(group).replicas().get(group);
                            assertThat(replica.members()).isEqualTo(members);
                            assertThat(replica.learners()).isEqualTo(learners);
                            assertThat(replica.peers().stable()).isTrue();
                        });
    }

    ClusterView leader(int group) {
        return await("leader of group " + group)
                .pollDelay(Duration.ZERO)
                .atMost(LIMIT)
                .until(() -> leaderNow(group), Optional::isPresent)
                .orElseThrow();
    }

    private Optional<ClusterView> leaderNow(int group) {
        return running.values().stream()
                .map(Running::view)
                .filter(view -> view.replicas().get(group).leading())
                .findFirst();
    }

    List<KnownNode> known() {
        return leader(0).replicas().get(0).state().knownNodes();
    }

    /** Retries a command with the same request id until it is answered. */
    Answer ask(int group, Command command) {
        return await("answer to " + command)
                .pollDelay(Duration.ZERO)
                .atMost(LIMIT)
                .until(() -> tryOnce(group, command), Optional::isPresent)
                .orElseThrow();
    }

    private Optional<Answer> tryOnce(int group, Command command) throws InterruptedException {
        try {
            Answer answer =
                    leader(group).replicas().get(group).submit(command).get(10, TimeUnit.SECONDS);
            return Optional.of(answer).filter(a -> !(a instanceof Answer.Busy));
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        }
    }

    Ticket ticket(int group) {
        Long registration = registrations.get(group);
        if (registration == null) {
            Answer answer = ask(group, new RegisterClientCommand(0, UUID.randomUUID()));
            registration = ((Answer.Registered) answer).registration();
            registrations.put(group, registration);
        }
        return new Ticket(registration, ++calls, 1);
    }

    @Override
    public void close() {
        running.values().forEach(node -> node.groups().close());
    }
}
