package io.nextval.server.consensus.raft;

import static org.awaitility.Awaitility.await;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.consensus.replication.PeerRpcType;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** One Raft group whose nodes run in this JVM, without a controller that changes its membership. */
final class LocalGroup implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(40);

    final List<StartupException> fatal = new CopyOnWriteArrayList<>();

    private final UUID clusterId = UUID.randomUUID();
    private final Map<String, PeerPort> ports = new TreeMap<>();
    private final Map<String, HostPort> addresses = new TreeMap<>();
    private final Map<String, RaftNode> running = new TreeMap<>();
    private final Path directory;

    /** Starts these voters, and waits until all have the log. */
    LocalGroup(Path directory, List<String> ids) throws IOException {
        this.directory = directory;
        for (String id : ids) {
            bind(id);
        }
        for (String id : ids) {
            start(id).create(group(id));
        }
        await("all have the log")
                .atMost(LIMIT)
                .until(() -> ids.stream().allMatch(id -> group(id).hasAppliedTerm()));
    }

    void change(UnaryOperator<GroupPeers> change) throws IOException {
        String leader = leader();
        GroupPeers now = group(leader).peers();
        node(leader).change(group(leader), now, change.apply(now));
    }

    /**
     * Has the leader try a change that these nodes miss, and then stops them. They only refuse
     * entries at first: stopping takes so long that the leader might step down before the change.
     */
    void changeWithout(List<String> ids, UnaryOperator<GroupPeers> change) throws IOException {
        ids.forEach(this::refuseEntries);
        try {
            change(change);
        } finally {
            ids.forEach(this::stop);
        }
    }

    /** The node gets no more entries until it is restarted. */
    void refuseEntries(String id) {
        PeerRpcType.refuseEntries(Objects.requireNonNull(group(id).division()).getRaftServer());
    }

    String leader() {
        return await("a leader")
                .atMost(LIMIT)
                .until(
                        () -> running.keySet().stream().filter(id -> group(id).leading()).findAny(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private void bind(String id) throws IOException {
        PeerPort port = PeerPort.bind(HostPort.parse("127.0.0.1:0"));
        ports.put(id, port);
        addresses.put(id, port.address());
    }

    private RaftNode start(String id) {
        PeerPort port = Objects.requireNonNull(ports.get(id));
        RaftNode node =
                new RaftNode(
                        id,
                        clusterId,
                        1,
                        directory.resolve(id),
                        port,
                        addresses,
                        ServerTls.OFF,
                        fatal::add);
        running.put(id, node);
        return node;
    }

    RaftNode restart(String id) throws IOException {
        stop(id);
        bind(id);
        running.values().forEach(node -> node.find(addresses));
        return start(id);
    }

    void stop(String id) {
        Optional.ofNullable(running.remove(id)).ifPresent(RaftNode::close);
        Optional.ofNullable(ports.remove(id)).ifPresent(PeerPort::close);
    }

    RaftNode node(String id) {
        return Objects.requireNonNull(running.get(id), id);
    }

    GroupReplica group(String id) {
        return node(id).replicas().get(0);
    }

    @Override
    public void close() {
        List.copyOf(ports.keySet()).forEach(this::stop);
    }
}
