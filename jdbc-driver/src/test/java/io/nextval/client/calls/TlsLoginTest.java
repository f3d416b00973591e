package io.nextval.client.calls;

import static io.nextval.client.calls.ScriptedCluster.NEVER_MILLIS;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.client.settings.ChannelBindingMode;
import io.nextval.client.settings.ClientSettings;
import io.nextval.client.settings.Password;
import io.nextval.client.tls.TlsSettings;
import io.nextval.wire.Authenticate;
import io.nextval.wire.SaslInitial;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Logins over TLS, with channel binding where it is possible. */
@Timeout(120)
class TlsLoginTest {
    private static final long SECONDS_20 = TimeUnit.SECONDS.toNanos(20);

    @TempDir private static Path folder;
    private static SelfSigned certificate;

    private final ScriptedCluster cluster = new ScriptedCluster(1);
    private final ScriptedLogin bound =
            new ScriptedLogin(
                    "correct horse", Authenticate.SCRAM_SHA_256, Authenticate.SCRAM_SHA_256_PLUS);
    private final ScriptedLogin unbound = new ScriptedLogin("correct horse");
    private Client client = new Client(cluster.settings(1_000));

    @BeforeAll
    static void makeACertificate() throws Exception {
        certificate = SelfSigned.in(folder, "node");
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    private void connect(ScriptedLogin login, ChannelBindingMode binding) throws ClientException {
        cluster.node(0).secure(certificate.context());
        cluster.node(0).login(login);
        client =
                new Client(
                        new ClientSettings(
                                cluster.settings(1).endpoints(),
                                null,
                                "anna",
                                Password.of("correct horse"),
                                "",
                                new TlsSettings(
                                        TlsSettings.Mode.VERIFY_FULL,
                                        certificate.pem().toString(),
                                        null,
                                        null),
                                binding,
                                NEVER_MILLIS,
                                NEVER_MILLIS,
                                NEVER_MILLIS,
                                true));
        client.connect(System.nanoTime() + SECONDS_20);
        client.ping(SECONDS_20);
    }

    private SaslInitial first() {
        return cluster.node(0).requests(SaslInitial.class).get(0);
    }

    @Test
    void bindsTheLoginToTheConnection() throws Exception {
        bound.certificateHash(certificate.hash());
        connect(bound, ChannelBindingMode.REQUIRE);
        assertThat(first().mechanism()).isEqualTo("SCRAM-SHA-256-PLUS");
        assertThat(first().data()).startsWith("p=tls-server-end-point,,");
        assertThat(bound.succeeded()).isEqualTo(1);
    }

    @Test
    void letsTheServerDetectAManInTheMiddle() {
        bound.certificateHash(new byte[32]);
        assertThatThrownBy(() -> connect(bound, ChannelBindingMode.PREFER))
                .isInstanceOfSatisfying(
                        ClientException.class, e -> assertThat(e.sqlState()).isEqualTo("28000"));
    }

    @Test
    void signalsChannelBindingSupportIfTheServerDoesNotOfferIt() throws Exception {
        connect(unbound, ChannelBindingMode.PREFER);
        assertThat(first().mechanism()).isEqualTo("SCRAM-SHA-256");
        assertThat(first().data()).startsWith("y,,");
    }

    @Test
    void usesNoChannelBindingIfItIsDisabled() throws Exception {
        connect(bound, ChannelBindingMode.DISABLE);
        assertThat(first().mechanism()).isEqualTo("SCRAM-SHA-256");
        assertThat(first().data()).startsWith("n,,");
    }

    @Test
    void refusesAServerWithoutChannelBindingIfItIsRequired() {
        assertThatThrownBy(() -> connect(unbound, ChannelBindingMode.REQUIRE))
                .hasMessageContaining("does not offer SCRAM with channel binding")
                .hasMessageContaining("channelBinding=require");
        assertThat(cluster.node(0).requests(SaslInitial.class)).isEmpty();
    }

    @Test
    void survivesLossesOfTheConnection() throws Exception {
        bound.certificateHash(certificate.hash());
        connect(bound, ChannelBindingMode.REQUIRE);
        cluster.create("orders", 9);
        SequenceHandle orders =
                client.compile(
                                "public",
                                "select nextval('orders')",
                                List.of(),
                                Deadline.after(SECONDS_20))
                        .sequences()
                        .get(0);
        for (int i = 1; i < 4; i++) {
            assertThat(orders.next(SECONDS_20)).isEqualTo(i);
            cluster.node(0).dropConnections();
        }
        assertThat(bound.succeeded()).isGreaterThanOrEqualTo(3);
    }
}
