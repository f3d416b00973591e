package io.nextval.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.tls.ServerTls;
import io.nextval.server.transport.PeerPort;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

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

/**
 * A majority takes a member's vote away without that member, which may lag or be down. The member
 * then stands for election in a group that does not have it any more.
 */
@Timeout(120)
@Tag("thorough")
class MissedRemovalIT {
    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final List<String> IDS = List.of("n1", "n2", "n3");

    private final UUID clusterId = UUID.randomUUID();
    private final List<StartupException> fatal = new CopyOnWriteArrayList<>();
    private final Map<String, PeerPort> ports = new TreeMap<>();
    private final Map<String, HostPort> addresses = new TreeMap<>();
    private final Map<String, RaftNode> running = new TreeMap<>();

    @TempDir Path folder;

    @Test
    void theGroupGoesOnForAMemberThatMissedItsRemoval() throws IOException {
        form();
        String leader = leader();
        List<String> others = IDS.stream().filter(id -> !id.equals(leader)).toList();
        String removed = others.get(0);
        stop(removed);
        remove(leader, removed);
        // Only the leader is left to answer, and in a new term, by which its answer is noticed.
        remove(leader, others.get(1));
        stop(others.get(1));
        restart(leader);
        long term = group(leader()).term();

        RaftNode back = restart(removed);

        await("the leader has answered")
                .atMost(LIMIT)
                .until(() -> group(removed).term() == term || back.failedGroup() >= 0);
        assertThat(back.failedGroup()).isEqualTo(-1);
        assertThat(group(removed).leading()).isFalse();
        assertThat(group(leader).term()).isEqualTo(term);
        assertThat(fatal).isEmpty();
    }

    private void form() throws IOException {
        for (String id : IDS) {
            bind(id);
        }
        for (String id : IDS) {
            start(id).create(group(id));
        }
        await("all have the log")
                .atMost(LIMIT)
                .until(() -> IDS.stream().allMatch(id -> group(id).hasAppliedTerm()));
    }

    private void remove(String leader, String id) throws IOException {
        GroupPeers now = group(leader).peers();
        node(leader).change(group(leader), now, now.without(id));
    }

    private String leader() {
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
                        folder.resolve(id),
                        port,
                        addresses,
                        ServerTls.OFF,
                        fatal::add);
        running.put(id, node);
        return node;
    }

    private RaftNode restart(String id) throws IOException {
        stop(id);
        bind(id);
        return start(id);
    }

    private void stop(String id) {
        Optional.ofNullable(running.remove(id)).ifPresent(RaftNode::close);
        Optional.ofNullable(ports.remove(id)).ifPresent(PeerPort::close);
    }

    private RaftNode node(String id) {
        return Objects.requireNonNull(running.get(id), id);
    }

    private GroupMember group(String id) {
        return node(id).members().get(0);
    }

    @AfterEach
    void stopAll() {
        IDS.forEach(this::stop);
    }
}
