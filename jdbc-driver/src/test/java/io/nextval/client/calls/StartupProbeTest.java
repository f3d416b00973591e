package io.nextval.client.calls;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nextval.client.StartupProbe;
import io.nextval.wire.Goodbye;
import io.nextval.wire.codec.FrameCodec;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.sql.DriverManager;

/** Which failures to connect count as an outage, and so let an application start. */
@Timeout(120)
@Tag("thorough")
final class StartupProbeTest {
    @TempDir private static Path folder;
    private static SelfSigned certificate;
    private static SelfSigned other;

    @BeforeAll
    static void makeCertificates() throws Exception {
        certificate = SelfSigned.in(folder, "node");
        other = SelfSigned.in(folder, "other");
    }

    @Test
    void aRejectedCertificateOrPasswordIsNoOutage() {
        try (ScriptedCluster cluster = new ScriptedCluster(1)) {
            cluster.node(0).secure(certificate.context());
            cluster.node(0).login(new ScriptedLogin("right"));
            int port = cluster.node(0).port();
            String trusted = "?tlsRootCert=" + certificate.pem();

            assertThat(outage("127.0.0.1:" + port + "?tlsRootCert=" + other.pem())).isNull();
            assertThat(outage("localhost:" + port + trusted)).as("another host").isNull();
            assertThat(outage("127.0.0.1:" + port + trusted + "&user=anna&password=wrong"))
                    .isNull();
        }
    }

    @Test
    void aSilentHostDoesNotHideThatAnotherRejectsTheSettings() throws IOException {
        try (ScriptedCluster cluster = new ScriptedCluster(1);
                OddHost frozen = OddHost.blackHole()) {
            cluster.node(0).secure(certificate.context());
            String hosts = "127.0.0.1:" + cluster.node(0).port() + "," + frozen.endpoint();

            assertThat(outage(hosts + "?tlsRootCert=" + other.pem())).isNull();
        }
    }

    @Test
    void aPortOfAnotherProtocolIsNoOutage() throws IOException {
        try (OddHost web = answering("HTTP/1.1 400 Bad Request\r\n".getBytes(UTF_8))) {
            assertThat(outage(web.endpoint() + "?tls=require")).isNull();
            assertThat(outage(web.endpoint().toString())).isNull();
        }
    }

    @Test
    void aLoadBalancerWithoutANodeIsAnOutage() throws IOException {
        try (OddHost resetting = OddHost.resetting();
                OddHost closing =
                        new OddHost(
                                connection -> {
                                    connection.shutdownOutput();
                                    connection
                                            .getInputStream()
                                            .transferTo(OutputStream.nullOutputStream());
                                })) {
            assertThat(outage(resetting.endpoint() + "?tls=require")).isNotNull();
            assertThat(outage(closing.endpoint() + "?tls=require")).isNotNull();
            assertThat(outage(closing.endpoint().toString())).isNotNull();
        }
    }

    @Test
    void aNodeThatIsStoppingIsAnOutage() throws IOException {
        try (OddHost node =
                answering(FrameCodec.encode(0, new Goodbye("57P01", "shutting down")))) {
            assertThat(outage(node.endpoint().toString())).isNotNull();
        }
    }

    private static OddHost answering(byte[] bytes) throws IOException {
        return new OddHost(connection -> connection.getOutputStream().write(bytes));
    }

    private static @Nullable String outage(String address) {
        return new StartupProbe(() -> DriverManager.getConnection("jdbc:nextval://" + address))
                .outage();
    }
}
