package io.nextval.client.calls;

import static io.nextval.client.calls.ScriptedCluster.NEVER_MILLIS;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nextval.client.ClientException;
import io.nextval.client.settings.ChannelBindingMode;
import io.nextval.client.settings.ClientSettings;
import io.nextval.client.settings.Endpoint;
import io.nextval.client.settings.Password;
import io.nextval.client.tls.TlsSettings;
import io.nextval.wire.Goodbye;
import io.nextval.wire.codec.FrameCodec;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** What a client with TLS reports if the handshake fails. */
@Timeout(120)
@Tag("thorough")
class TlsFailureTest {
    private static final byte[] TOO_SLOW =
            goodbye("08P01", "the handshake did not complete within 10000 ms");

    @TempDir private static Path folder;
    private static SelfSigned certificate;

    @BeforeAll
    static void makeACertificate() throws Exception {
        certificate = SelfSigned.in(folder, "node");
    }

    private static byte[] goodbye(String sqlState, String reason) {
        return FrameCodec.encode(0, new Goodbye(sqlState, reason));
    }

    private static OddHost answering(byte[] bytes) throws IOException {
        return new OddHost(connection -> connection.getOutputStream().write(bytes));
    }

    private static void connect(Endpoint endpoint) throws ClientException {
        Client client =
                new Client(
                        new ClientSettings(
                                List.of(endpoint),
                                null,
                                "",
                                Password.NONE,
                                "",
                                new TlsSettings(TlsSettings.Mode.REQUIRE, null, null, null),
                                ChannelBindingMode.PREFER,
                                NEVER_MILLIS,
                                NEVER_MILLIS,
                                NEVER_MILLIS,
                                true));
        try {
            client.connect(System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
        } finally {
            client.close();
        }
    }

    private static void assertReported(OddHost host, String... words) {
        try (host) {
            assertThatThrownBy(() -> connect(host.endpoint()))
                    .hasFieldOrPropertyWithValue("sqlState", "08001")
                    .hasMessageContainingAll(words)
                    .hasMessageNotContaining("tls=disable");
        }
    }

    @Test
    void reportsTheTimeoutOfTheServerAsATimeout() throws IOException {
        assertReported(answering(TOO_SLOW), "timed out", "within 10000 ms");
    }

    @Test
    void triesAgainAfterTheTimeoutOfTheServer() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        try (ScriptedCluster cluster = new ScriptedCluster(1);
                OddHost slow = answering(TOO_SLOW);
                OddHost relay =
                        OddHost.passingOn(
                                () ->
                                        attempts.incrementAndGet() == 1
                                                ? slow.endpoint().port()
                                                : cluster.node(0).port())) {
            cluster.node(0).secure(certificate.context());

            connect(relay.endpoint());
        }
    }

    @Test
    void reportsAnotherRefusalWithItsReason() throws IOException {
        assertReported(
                answering(goodbye("53300", "too many connections")),
                "refused the connection: too many connections");
    }

    @Test
    void reportsAWebServer() throws IOException {
        assertReported(answering("HTTP/1.1 400 Bad Request\r\n".getBytes(UTF_8)), "speaks HTTP");
    }

    @Test
    void reportsAConnectionThatEndsDuringTheHandshake() throws IOException {
        assertReported(
                new OddHost(
                        connection -> {
                            connection.shutdownOutput();
                            connection.getInputStream().transferTo(OutputStream.nullOutputStream());
                        }),
                "closed the connection during the TLS handshake");
    }

    @Test
    void advisesToDisableTlsIfTheServerSaysThatItHasNone() throws IOException {
        try (OddHost host = answering(goodbye("08P01", "this server does not support TLS"))) {
            assertThatThrownBy(() -> connect(host.endpoint()))
                    .hasMessageContainingAll("does not support TLS", "tls=disable");
        }
    }

    /** Java 22 and later have elliptic curves in {@code java.base}, and connect. */
    @Test
    void namesTheModuleThatAMinimalRuntimeLacks() throws Exception {
        try (ScriptedCluster cluster = new ScriptedCluster(1)) {
            cluster.node(0).secure(certificate.context());
            Process application =
                    new ProcessBuilder(
                                    Path.of(System.getProperty("java.home"), "bin", "java")
                                            .toString(),
                                    "-XX:TieredStopAtLevel=1",
                                    "--limit-modules",
                                    "java.sql",
                                    "-cp",
                                    System.getProperty("java.class.path"),
                                    Application.class.getName(),
                                    cluster.url() + "?tls=require&connectTimeout=20000")
                            .redirectErrorStream(true)
                            .start();
            try {
                assertThat(new String(application.getInputStream().readAllBytes(), UTF_8))
                        .contains(Runtime.version().feature() < 22 ? "jdk.crypto.ec" : "connected");
            } finally {
                application.destroyForcibly();
            }
        }
    }

    /** Connects to a URL. */
    static final class Application {
        private Application() {}

        public static void main(String[] arguments) throws SQLException {
            DriverManager.getConnection(arguments[0]).close();
            System.out.println("connected");
        }
    }
}
