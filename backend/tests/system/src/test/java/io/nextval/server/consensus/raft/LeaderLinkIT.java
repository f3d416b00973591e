package io.nextval.server.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.command.BarrierCommand;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.peers.PeerClient;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.state.value.Answer;
import io.nextval.timeouts.Timeouts;

import org.apache.ratis.protocol.RaftPeer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** Requests to a group's leader and voters, while voters change or hang. */
@Timeout(60)
@Tag("thorough")
class LeaderLinkIT {
    private static final int ABANDONED = 40;

    private final UUID clusterId = UUID.randomUUID();
    private final List<StartupException> fatal = new CopyOnWriteArrayList<>();

    @TempDir Path directory;

    @Test
    void dropsQueuedCommandsThatWereCancelled() throws Exception {
        try (PeerPort port = PeerPort.bind(HostPort.parse("127.0.0.1:0"));
                RaftNode node = start("n2", port)) {
            GroupReplica replica = node.replicas().get(0);
            node.create(replica);
            await().until(replica::leading);
            List<RaftPeer> peers = List.of(peer("n2", port));
            CompletableFuture<Boolean> reachable = new CompletableFuture<>();
            long before = replica.state().appliedEntries();

            try (LeaderLink link =
                    new LeaderLink(
                            0,
                            members -> {
                                var unused = reachable.join();
                                return PeerClient.ordering(
                                        replica.groupId(), members, ServerTls.OFF);
                            })) {
                for (int i = 1; i <= ABANDONED; i++) {
                    link.send(new BarrierCommand(1, i), peers, "n2").cancel(false);
                }
                CompletableFuture<Answer> retry =
                        link.send(new BarrierCommand(1, ABANDONED), peers, "n2");
                reachable.complete(true);

                assertThat(retry.join()).isInstanceOf(Answer.Done.class);
                assertThat(replica.state().appliedEntries() - before).isLessThan(ABANDONED / 2);
            }
        }
    }

    /** A bound port without a server accepts connections, like the port of a paused node. */
    @Test
    void reachesTheLeaderAlthoughOtherVotersHang() throws Exception {
        try (PeerPort port = PeerPort.bind(HostPort.parse("127.0.0.1:0"));
                PeerPort hung = PeerPort.bind(HostPort.parse("127.0.0.1:0"));
                RaftNode node = start("n2", port)) {
            GroupReplica replica = node.replicas().get(0);
            node.create(replica);
            await().until(replica::leading);
            List<RaftPeer> peers = new ArrayList<>(List.of(peer("n2", port)));
            for (int i = 3; i < 9; i++) {
                // A client that tries one at a time would begin with the highest priority.
                peers.add(RaftPeer.newBuilder(peer("n" + i, hung)).setPriority(1).build());
            }

            for (String known : List.of("n2", "", "n3")) {
                try (LeaderLink link = link(replica)) {
                    assertThat(link.send(new BarrierCommand(1, 1), peers, known))
                            .as("if the leader is believed to be '%s'", known)
                            .succeedsWithin(Timeouts.scaled(Duration.ofSeconds(20)))
                            .isInstanceOf(Answer.Done.class);
                }
            }
            try (LeaderLink link = link(replica)) {
                assertThat(link.send(new BarrierCommand(1, 2), peers.subList(1, 3), ""))
                        .as("if all voters hang")
                        .failsWithin(Timeouts.scaled(Duration.ofSeconds(20)))
                        .withThrowableThat()
                        .withCauseInstanceOf(GroupUnavailableException.class);
            }
        }
    }

    private static LeaderLink link(GroupReplica replica) {
        return new LeaderLink(
                0, peers -> PeerClient.ordering(replica.groupId(), peers, ServerTls.OFF));
    }

    private static RaftPeer peer(String id, PeerPort port) {
        return RaftPeer.newBuilder().setId(id).setAddress(port.address().toString()).build();
    }

    private RaftNode start(String id, PeerPort port) {
        return new RaftNode(
                id,
                clusterId,
                1,
                directory.resolve(id),
                port,
                Map.of(id, port.address()),
                ServerTls.OFF,
                fatal::add);
    }
}
