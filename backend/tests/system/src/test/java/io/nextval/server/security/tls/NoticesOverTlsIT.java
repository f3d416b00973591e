package io.nextval.server.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.netty.channel.EventLoopGroup;
import io.nextval.authority.TestAuthority;
import io.nextval.server.cluster.NodeGroups;
import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.StartupException;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.consensus.transport.PeerCall;
import io.nextval.server.consensus.transport.PeerConnection;
import io.nextval.server.threads.EventLoops;

import org.apache.ratis.thirdparty.com.google.protobuf.StringValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** A node that has lost its directory knows no host, and must still hear its former peers. */
@Timeout(120)
class NoticesOverTlsIT {
    @TempDir Path directory;

    @Test
    void anUnknownHostMaySendNoticesAndNothingElse() throws Exception {
        TestAuthority authority = new TestAuthority(directory, "ca");
        BiFunction<String, String, NodeConfig> config =
                (name, hosts) ->
                        TlsNode.config(
                                directory.resolve(name),
                                Auth.TRUST,
                                TlsNode.tls(
                                        TlsConfig.Mode.REQUIRE,
                                        authority.issue(name, hosts),
                                        authority.cert()));
        HostPort any = HostPort.parse("127.0.0.1:0");
        CompletableFuture<StartupException> stop = new CompletableFuture<>();
        EventLoopGroup loops = EventLoops.of("former-peer", 1);
        try (NodeGroups n1 = new NodeGroups(config.apply("n1", "IP:127.0.0.1"), stop::complete);
                ServerTls n2 = ServerTls.of(config.apply("n2", "DNS:elsewhere.invalid"));
                ServerTls client = ServerTls.of(config.apply("client", ""))) {
            var unused = n1.join(any, any, () -> false);
            HostPort address = n1.raftAddress();
            String notice =
                    "notice %s n1 n2 elsewhere.invalid:7000 %s"
                            .formatted(UUID.randomUUID(), UUID.randomUUID());

            assertThatIOException()
                    .isThrownBy(
                            () ->
                                    ask(
                                            new PeerConnection(
                                                    "n1",
                                                    address.toSocketAddress(),
                                                    n2,
                                                    loops.next()),
                                            notice));
            assertThatIOException()
                    .isThrownBy(
                            () ->
                                    ask(
                                            PeerConnection.forNotices(
                                                    "n1", address, client, loops.next()),
                                            notice));
            assertThatIOException()
                    .isThrownBy(
                            () ->
                                    ask(
                                            PeerConnection.forNotices(
                                                    "n1", address, n2, loops.next()),
                                            "who are you"));
            assertThat(stop).isNotDone();

            assertThat(ask(PeerConnection.forNotices("n1", address, n2, loops.next()), notice))
                    .isEmpty();
            assertThat(stop.get())
                    .hasMessageContaining("node n2 at elsewhere.invalid:7000 lists node n1");
        } finally {
            var unused = loops.shutdownGracefully();
        }
    }

    private static String ask(PeerConnection connection, String text) throws IOException {
        try (connection) {
            return connection
                    .ask(PeerCall.QUESTION, StringValue.of(text), StringValue.parser(), 30_000)
                    .getValue();
        }
    }
}
