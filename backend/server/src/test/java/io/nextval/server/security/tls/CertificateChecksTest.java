package io.nextval.server.security.tls;

import static io.nextval.authority.TestAuthority.concatenate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.authority.TestAuthority;
import io.nextval.authority.TestAuthority.Issued;
import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Which certificates the other nodes accept, and when a chain expires. */
@Timeout(120)
final class CertificateChecksTest {
    private static final String NAMES = "subjectAltName=IP:127.0.0.1";
    private static final String SERVERS = "extendedKeyUsage=serverAuth";
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir private Path directory = Path.of("");
    private TestAuthority root;

    @BeforeEach
    void createRoot() {
        root = new TestAuthority(directory, "ca", "50");
    }

    private TlsContexts load(Issued own, Path... authorities) throws IOException {
        Path ca = concatenate(directory.resolve("bundle"), authorities);
        return TlsContexts.load(
                new TlsContexts.Files(own.cert(), own.key(), ca, null, new PeerHosts(List.of())));
    }

    private String refusal(Issued own) throws IOException {
        return load(own, root.cert()).refusalAt("127.0.0.1");
    }

    private static Issued withChain(TestAuthority issuer, String days) throws IOException {
        Issued own = issuer.issueWith("node", days, NAMES);
        concatenate(own.cert(), own.cert(), issuer.cert());
        return own;
    }

    @Test
    void acceptsWhatPeersAccept() throws IOException {
        assertThat(refusal(root.issueWith("node", "9", NAMES, SERVERS + ",clientAuth"))).isEmpty();
        assertThat(refusal(root.issue("node", "IP:127.0.0.1", "rsa", "2048", "9"))).isEmpty();
        assertThat(refusal(root.issue("node", "IP:127.0.0.1", "ed25519", "", "9"))).isEmpty();
        assertThat(refusal(withChain(root.intermediate("middle", "9"), "9"))).isEmpty();
    }

    @Test
    void refusesAWrongUsageNameOrKey() throws IOException {
        assertThat(refusal(root.issueWith("node", "9", NAMES, SERVERS))).contains("TLS client");
        assertThat(refusal(root.issueWith("node", "9", NAMES, "extendedKeyUsage=clientAuth")))
                .contains("TLS server");
        assertThat(refusal(root.issueWith("node", "9", NAMES, "keyUsage=keyAgreement")))
                .contains("KeyUsage");
        assertThat(refusal(root.issue("node", "DNS:other"))).contains("not for 127.0.0.1");
        assertThat(refusal(root.issue("node", "IP:127.0.0.1", "rsa", "512", "9"))).isNotEmpty();
    }

    @Test
    void refusesAForeignIncompleteOrExpiredChain() throws IOException {
        assertThat(refusal(new TestAuthority(directory, "other").issueWith("node", "9", NAMES)))
                .contains("not signed by tls_ca");
        assertThat(refusal(root.intermediate("middle", "9").issueWith("node", "9", NAMES)))
                .contains("not signed by tls_ca");
        assertThat(refusal(withChain(root.intermediate("middle", "-1"), "9")))
                .contains("a CA certificate in its chain is not valid now");
    }

    @Test
    void theChainExpiresWithItsFirstCertificate() throws IOException {
        Path retired =
                new TestAuthority(Files.createDirectory(directory.resolve("old")), "ca", "1")
                        .cert();
        Path unrelated = new TestAuthority(directory, "other", "1").cert();
        Path[] bundle = {retired, unrelated, root.cert()};

        assertThat(first(root.issueWith("node", "9", NAMES), bundle)).isEqualTo("CN=node");
        assertThat(first(root.issueWith("node", "99", NAMES), bundle)).isEqualTo("CN=ca");
        assertThat(first(withChain(root.intermediate("middle", "70"), "99"), bundle))
                .isEqualTo("CN=ca");
        TestAuthority middle = root.intermediate("middle", "5");
        assertThat(first(withChain(middle, "99"), bundle)).isEqualTo("CN=middle");
        assertThat(first(middle.issueWith("node", "99", NAMES), middle.cert()))
                .isEqualTo("CN=middle");
    }

    @Test
    void aRenewedRootCountsInPlaceOfTheOldOneWithItsKey() throws IOException {
        Path renewed = directory.resolve("renewed.pem");
        String key = directory.resolve("ca.key").toString();
        TestAuthority.run(
                List.of(
                        "openssl",
                        "req",
                        "-x509",
                        "-key",
                        key,
                        "-subj",
                        "/CN=ca",
                        "-days",
                        "500",
                        "-out",
                        renewed.toString()));

        assertThat(first(root.issueWith("node", "99", NAMES), root.cert(), renewed))
                .isEqualTo("CN=node");
    }

    private String first(Issued own, Path... authorities) throws IOException {
        return load(own, authorities).firstToExpire().getSubjectX500Principal().getName();
    }

    /** Nodes that share such a certificate accept it, and would otherwise let it expire. */
    @Test
    @Tag("thorough")
    void aGrownNodeReportsAFaultyCertificateAndRenewsIt() throws IOException {
        Issued own = root.issueWith("node", "3", NAMES, SERVERS);
        HostPort any = new HostPort("127.0.0.1", 0);
        TlsConfig files = new TlsConfig(TlsConfig.Mode.REQUIRE, own.cert(), own.key(), root.cert());
        SecurityConfig security =
                new SecurityConfig(Auth.TRUST, SecurityConfig.SUPERUSER, null, false, files);
        NodeConfig single = new NodeConfig("n1", directory, any, null, any, any, Map.of());
        try (ServerTls tls = ServerTls.of(single.with(security))) {
            renew(tls, own, 10);
            assertThat(tls.certificate().refusal()).isEmpty();

            tls.foundPeers();
            await().atMost(LIMIT).until(() -> tls.certificate().refusal().contains("TLS client"));
            renew(tls, own, 20);
            assertThat(tls.certificate().refusal()).contains("TLS client");
        }
    }

    private void renew(ServerTls tls, Issued own, int days) throws IOException {
        Issued renewed = root.issueWith("renewed", String.valueOf(days), NAMES, SERVERS);
        concatenate(own.key(), renewed.key());
        concatenate(own.cert(), renewed.cert());
        long later = Instant.now().plus(Duration.ofDays(days - 1)).getEpochSecond();
        await().atMost(LIMIT).until(() -> tls.certificate().ends() > later);
    }
}
