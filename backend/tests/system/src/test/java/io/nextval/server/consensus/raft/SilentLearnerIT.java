package io.nextval.server.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.HostPort;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.testkit.FreePorts;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;

/** A node that never answers does not block the membership changes of a group. */
@Timeout(60)
class SilentLearnerIT {
    @TempDir Path directory;

    @Test
    void aGroupAddsAndRemovesASilentLearnerWithoutWaitingForIt() throws Exception {
        try (PeerPort port = PeerPort.bind(HostPort.parse("127.0.0.1:0"));
                RaftNode node =
                        new RaftNode(
                                "n1",
                                UUID.randomUUID(),
                                1,
                                directory,
                                port,
                                Map.of("n1", port.address()),
                                ServerTls.OFF,
                                fatal -> {})) {
            GroupReplica replica = node.replicas().get(0);
            node.create(replica);
            await().until(replica::leading);
            node.find(Map.of("n2", HostPort.parse("127.0.0.1:" + FreePorts.next(1).get(0))));
            GroupPeers before = replica.peers();

            node.change(replica, before, before.withLearner("n2"));
            assertThat(replica.learners()).containsExactly("n2");
            assertThat(replica.following()).isEmpty();
            node.change(replica, replica.peers(), before);

            assertThat(replica.peers()).isEqualTo(before);
        }
    }
}
