package io.nextval.server.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.HostPort;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.consensus.transport.PlayedFollower;
import io.nextval.server.security.tls.ServerTls;

import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Uses a real leader of four voters, so one follower alone cannot commit an entry. */
@Timeout(60)
class DiskCheckTest {
    @TempDir Path directory;

    /** A leader whose own disk is slow commits late, and must still find a successor. */
    @Test
    void judgesAFollowerByItsOwnDiskAndNotByTheCommit() throws Exception {
        try (PeerPort port = PeerPort.bind(HostPort.parse("127.0.0.1:0"));
                PlayedFollower n2 = new PlayedFollower();
                PlayedFollower n3 = new PlayedFollower();
                PlayedFollower n4 = new PlayedFollower();
                RaftNode n1 =
                        new RaftNode(
                                "n1",
                                UUID.randomUUID(),
                                1,
                                directory,
                                port,
                                Map.of(
                                        "n1",
                                        port.address(),
                                        "n2",
                                        at(n2),
                                        "n3",
                                        at(n3),
                                        "n4",
                                        at(n4)),
                                ServerTls.OFF,
                                failure -> {})) {
            GroupReplica replica = n1.replicas().get(0);
            n1.create(replica);
            for (PlayedFollower follower : List.of(n2, n3, n4)) {
                follower.next();
                follower.confirm(0);
            }
            await().atMost(Duration.ofSeconds(30)).until(replica::leading);

            CompletableFuture<Boolean> passes =
                    CompletableFuture.supplyAsync(
                            () -> DiskCheck.passes(replica, RaftPeerId.valueOf("n2")));
            assertThat(n2.next()).isEqualTo("1 after 0");
            n2.confirm(1);

            assertThat(passes.join()).isTrue();
            assertThat(replica.committed()).isZero();
            assertThat(DiskCheck.passes(replica, RaftPeerId.valueOf("n3"))).isFalse();
        }
    }

    private static HostPort at(PlayedFollower follower) {
        return new HostPort("127.0.0.1", follower.port());
    }
}
