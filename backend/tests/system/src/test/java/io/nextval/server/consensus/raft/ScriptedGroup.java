package io.nextval.server.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import static java.util.Objects.requireNonNull;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.internals.RatisInternals;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.consensus.replication.PeerRpcType;
import io.nextval.server.consensus.transport.PeerCall;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.testkit.PortForwarder;

import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A sequencer group of real Raft nodes in this JVM, whose elections, pauses and partitions the test
 * decides. It begins with n1 as its only voter. Each node reaches each other through its own proxy.
 */
final class ScriptedGroup implements AutoCloseable {
    private static final int GROUP = 1;
    private static final Executor NEW_THREAD =
            task -> DaemonThreads.unstarted("scripted", task).start();

    private record Link(String from, String to) {}

    private final Path directory;
    private final UUID clusterId = UUID.randomUUID();
    private final Map<String, PeerPort> ports = new ConcurrentHashMap<>();
    private final Map<String, RaftNode> nodes = new HashMap<>();
    private final Map<Link, PortForwarder> proxies = new HashMap<>();
    private final Set<String> silent = ConcurrentHashMap.newKeySet();
    private final AtomicInteger checkReplies = new AtomicInteger();
    private final List<Runnable> resumptions = new ArrayList<>();
    private final List<StartupException> fatal = new CopyOnWriteArrayList<>();

    ScriptedGroup(Path directory) throws IOException {
        this.directory = directory;
        start("n1", "n1").create(replica("n1"));
        until("n1 leads", replica("n1")::leading);
    }

    static void until(String what, Callable<Boolean> condition) {
        await(what)
                .atMost(LocalGroup.LIMIT)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .until(condition);
    }

    /** Starts a node on a data directory of this name. It is in no group unless it has data. */
    RaftNode start(String id, String data) throws IOException {
        PeerPort port = PeerPort.bind(new HostPort("127.0.0.1", 0));
        ports.put(id, port);
        Map<String, HostPort> addresses = new HashMap<>(Map.of(id, port.address()));
        for (String other : nodes.keySet()) {
            addresses.put(other, proxy(id, other));
            node(other).find(Map.of(id, proxy(other, id)));
        }
        RaftNode node =
                new RaftNode(
                        id,
                        clusterId,
                        GROUP + 1,
                        directory.resolve(data),
                        port,
                        addresses,
                        ServerTls.OFF,
                        fatal::add);
        nodes.put(id, node);
        return node;
    }

    /** The address at which one node reaches another. */
    HostPort proxy(String from, String to) throws IOException {
        Link link = new Link(from, to);
        PortForwarder proxy = proxies.get(link);
        if (proxy == null) {
            proxy = new PortForwarder(() -> connect(to), reply -> pass(to, reply));
            proxies.put(link, proxy);
        }
        return new HostPort("127.0.0.1", proxy.port());
    }

    private Socket connect(String id) throws IOException {
        int port = requireNonNull(ports.get(id)).address().port();
        return new Socket(InetAddress.getLoopbackAddress(), port);
    }

    private byte @Nullable [] pass(String sender, byte[] reply) {
        if (Byte.toUnsignedInt(reply[0]) != (PeerCall.TERM_CHECK.number | PeerCall.REPLY)) {
            return reply;
        }
        checkReplies.incrementAndGet();
        return silent.contains(sender) ? null : reply;
    }

    /** Stops a node without returning its blocks. */
    void stop(String id) {
        requireNonNull(nodes.remove(id)).close();
        requireNonNull(ports.get(id)).close();
    }

    RaftNode node(String id) {
        return requireNonNull(nodes.get(id), id);
    }

    GroupReplica replica(String id) {
        return requireNonNull(node(id).replica(GROUP));
    }

    RaftServer.Division division(String id) {
        return requireNonNull(replica(id).division());
    }

    void addLearner(String id) throws IOException {
        start(id, id).createToLearn(replica(id));
        change(peers -> peers.withLearner(id));
    }

    void addVoters(String... ids) throws IOException {
        for (String id : ids) {
            addLearner(id);
            change(peers -> peers.promoted(id));
        }
    }

    /** Lets n1 change the configuration, and waits until all nodes have the change. */
    void change(UnaryOperator<GroupPeers> change) throws IOException {
        GroupPeers now = replica("n1").peers();
        node("n1").change(replica("n1"), now, change.apply(now));
        nodes.keySet().forEach(this::awaitWholeLog);
    }

    /** Waits until no node has an entry that this one lacks. */
    void awaitWholeLog(String id) {
        until(
                id + " has the whole log",
                () -> nodes.keySet().stream().allMatch(other -> logEnd(other) <= logEnd(id)));
    }

    private long logEnd(String id) {
        return division(id).getRaftLog().getNextIndex();
    }

    /** Lets a voter campaign at once, and waits until it leads. */
    void elect(String id) {
        awaitWholeLog(id);
        RaftServer.Division candidate = division(id);
        synchronized (candidate) {
            if (candidate.getInfo().isFollower()) {
                RatisInternals.becomeCandidate(candidate, replica(id).term());
            }
        }
        until(id + " leads", replica(id)::leading);
    }

    /** Ends all traffic between two nodes. */
    void cut(String one, String other) {
        requireNonNull(proxies.get(new Link(one, other))).cut(true);
        requireNonNull(proxies.get(new Link(other, one))).cut(true);
    }

    /** From now on, loses the replies of these nodes to term checks. */
    void silence(String... ids) {
        silent.addAll(List.of(ids));
    }

    /** How many replies to term checks the nodes have sent. */
    int checkReplies() {
        return checkReplies.get();
    }

    /**
     * Pauses a node's Raft port and timers for good, once all nodes have its log. A leader then
     * believes that it leads whatever happens, and its client ports still make term checks.
     */
    void pauseRaft(String id) {
        nodes.keySet().forEach(this::awaitWholeLog);
        RaftServer.Division division = division(id);
        Executor loop = PeerRpcType.loop(division.getRaftServer());
        pause(
                wait ->
                        loop.execute(
                                () -> {
                                    synchronized (division) {
                                        wait.run();
                                    }
                                }));
    }

    /** From now on, the node stores commands but does not apply them. */
    void pauseApplying(String id) {
        GroupReplica replica = replica(id);
        pause(
                wait ->
                        NEW_THREAD.execute(
                                () -> {
                                    var unused =
                                            replica.lastKnown(
                                                    state -> {
                                                        wait.run();
                                                        return true;
                                                    });
                                }));
    }

    /**
     * Blocks another thread, at the latest until this group is closed.
     *
     * @param where makes that thread run the given task
     * @return the action that ends the pause
     */
    Runnable pause(Consumer<Runnable> where) {
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        Runnable resume = () -> ended.complete(true);
        resumptions.add(resume);
        where.accept(
                () -> {
                    begun.complete(true);
                    ended.join();
                });
        until("the pause has begun", begun::isDone);
        return resume;
    }

    @Override
    public void close() throws IOException {
        resumptions.forEach(Runnable::run);
        nodes.values().stream()
                .map(node -> CompletableFuture.runAsync(node::close, NEW_THREAD))
                .toList()
                .forEach(CompletableFuture::join);
        ports.values().forEach(PeerPort::close);
        for (PortForwarder proxy : proxies.values()) {
            proxy.close();
        }
        assertThat(fatal).isEmpty();
    }
}
