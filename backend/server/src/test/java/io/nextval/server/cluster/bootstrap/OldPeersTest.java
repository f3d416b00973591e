package io.nextval.server.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.NodeGroups;
import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.cluster.peers.PeerStatusExchange;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;

import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** A running node reports another release in its status, as a node of that release does. */
@Timeout(60)
class OldPeersTest {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    private final CompletableFuture<StartupException> stopped = new CompletableFuture<>();
    private NodeGroups peer;
    private ClusterView view;
    private ServerTls tls;
    private PeerPort port;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        NodeConfig config = new NodeConfig("n2", directory, ANY, null, ANY, ANY, Map.of());
        tls = ServerTls.of(config);
        peer = new NodeGroups(config, tls, failure -> {});
        view = peer.join(ANY.withPort(1), ANY.withPort(2), () -> false);
        port = PeerPort.bind(ANY);
    }

    @AfterEach
    void stop() {
        port.close();
        peer.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.7.0", "0.8.0", "0.10.0", "1.0.0"})
    void admitsAPeerOfALaterRelease(String release) {
        report(release);
        try (PeerInquiry inquiry = inquiry(1)) {
            inquiry.admit();
            admission().join();
            assertThat(stopped).isNotDone();
        }
    }

    /** The peer reports no release at first, like a node that is starting. */
    @Test
    void blocksAPeerOnlyWhileItReportsAnOldRelease() {
        try (PeerInquiry inquiry = inquiry(3)) {
            inquiry.admit();
            admission().join();

            report("0.6.0");
            await().until(() -> !admission().isDone());
            assertThatThrownBy(admission()::join).hasMessageContaining("too old");

            report("0.9.0");
            await().until(() -> admission().isDone());
            admission().join();
            assertThat(stopped).isNotDone();
        }
    }

    @Test
    void stopsIfMostNodesAreOld() {
        report("0.4.0");
        try (PeerInquiry inquiry = inquiry(1)) {
            inquiry.admit();

            assertThat(stopped.join())
                    .hasMessageContainingAll("node n2 runs release 0.4.0", "stop all nodes");
            assertThatThrownBy(admission()::join).hasMessageContaining("too old");
        }
    }

    @Test
    void doesNotJoinAnOldCluster() {
        report("0.6.0");
        NodeRecord record =
                new NodeRecord("n1", UUID.randomUUID(), port.address().toString(), "h", 1, "h:2");
        try (ClusterJoin join = new ClusterJoin(List.of(peer.raftAddress()), tls, () -> false)) {
            assertThatThrownBy(() -> join.find(record))
                    .hasMessageContainingAll("runs release 0.6.0", "stop all nodes");
        }
    }

    private void report(String release) {
        view.others()
                .answerWith(
                        PeerStatusExchange.HOW_ARE_YOU,
                        () -> "node n2\nversion " + release + "\nconnections 0\n");
    }

    private CompletableFuture<Void> admission() {
        return port.heard(ByteString.copyFromUtf8("n2"));
    }

    private PeerInquiry inquiry(int nodes) {
        PeerInquiry.Peers peers =
                new PeerInquiry.Peers() {
                    @Override
                    public String question(String id) {
                        return NodeIntroduction.QUESTION;
                    }

                    @Override
                    public List<HostPort> addresses(String id) {
                        return List.of(peer.raftAddress());
                    }

                    @Override
                    public boolean accepts(String id, HostPort at, String answer) {
                        return true;
                    }
                };
        NodeIdentity own =
                NodeIdentity.create(
                        "n1", UUID.randomUUID(), UUID.randomUUID(), 2, Map.of("n1", ANY), false);
        PeerInquiry inquiry =
                new PeerInquiry(
                        List.of("n2"),
                        peers,
                        new ForeignPeers(own, Path.of("n1"), stopped::complete),
                        new OldPeers(nodes, stopped::complete),
                        port,
                        tls);
        inquiry.ask();
        return inquiry;
    }
}
