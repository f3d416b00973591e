package io.nextval.server.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cluster.NodeGroups;
import io.nextval.server.cluster.health.Heartbeat;
import io.nextval.server.cluster.health.HeartbeatCodec;
import io.nextval.server.cluster.peers.PeerStatusExchange;
import io.nextval.server.command.AssignSlotsCommand;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.state.value.Slots;
import io.nextval.wire.SlotRun;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** Uses a real catalog without a control plane, so the test decides when it gets its slots. */
@Timeout(60)
class ControlRequestHandlerTest {
    @TempDir Path directory;
    @TempDir Path other;

    @Test
    void admitsANodeOnlyAfterTheNewClusterHasItsSlots() throws Exception {
        HostPort any = HostPort.parse("127.0.0.1:0");
        NodeConfig config = new NodeConfig("n2", other, any, null, any, any, Map.of());
        try (NodeGroups joining = new NodeGroups(config, ServerTls.OFF, failure -> {});
                PeerPort port = PeerPort.bind(any);
                RaftNode n1 =
                        new RaftNode(
                                "n1",
                                UUID.randomUUID(),
                                2,
                                directory,
                                port,
                                Map.of("n1", port.address()),
                                ServerTls.OFF,
                                failure -> {})) {
            GroupReplica catalog = n1.replicas().get(0);
            n1.create(catalog);
            n1.versions().update(version -> Map.of());
            await().atMost(Duration.ofSeconds(30)).until(catalog::leading);
            NodeIntroduction self =
                    new NodeIntroduction("n1", UUID.randomUUID(), null, 2, Map.of());
            ControlRequestHandler handler =
                    new ControlRequestHandler(
                            () -> self,
                            n1.replicas(),
                            UnaryOperator.identity(),
                            UnaryOperator.identity(),
                            ServerTls.OFF,
                            Auth.TRUST);
            // The handler asks the joining node for its version.
            String heartbeat = HeartbeatCodec.encode(Heartbeat.starting(ClusterVersion.V0_5, 0), 1);
            joining.join(any.withPort(1), any.withPort(2), () -> false)
                    .others()
                    .answerWith(PeerStatusExchange.HEARTBEAT, () -> "n2 " + heartbeat);
            String address = joining.raftAddress().toString();
            NodeRecord n2 =
                    new NodeRecord("n2", UUID.randomUUID(), address, "127.0.0.1", 2, "127.0.0.1:3");
            String request = ControlRequestHandler.admit(n2, "");

            assertThat(handler.apply(request)).startsWith(ControlRequestHandler.LATER);
            assertThat(catalog.state().nodes()).isEmpty();

            catalog.submit(new AssignSlotsCommand(List.of(new SlotRun(0, Slots.COUNT - 1, 1))))
                    .get();

            assertThat(handler.apply(request)).isEqualTo(ControlRequestHandler.YES);
            assertThat(catalog.state().nodes()).containsExactly(n2);
        }
    }
}
