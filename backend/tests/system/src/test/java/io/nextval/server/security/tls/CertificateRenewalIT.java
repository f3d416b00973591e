package io.nextval.server.security.tls;

import static io.nextval.authority.TestAuthority.concatenate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.authority.TestAuthority;
import io.nextval.authority.TestAuthority.Issued;
import io.nextval.server.config.Auth;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.fixtures.ThreeNodes;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Three nodes with certificates of their own, which are renewed while the nodes run. */
@Timeout(300)
@Tag("thorough")
final class CertificateRenewalIT {
    private static final String NAMES = "subjectAltName=IP:127.0.0.1";
    private static final List<String> IDS = List.of("n1", "n2", "n3");
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir Path directory;
    private String url = "";

    @Test
    void keepsTheCertificateThatPeersAcceptAndRotatesTheCa() throws Exception {
        TestAuthority old = new TestAuthority(directory, "old", "30");
        Path ca = concatenate(directory.resolve("ca"), old.cert());
        IDS.forEach(id -> old.issueWith(id, "10", NAMES));
        try (ThreeNodes nodes = new ThreeNodes(directory, config -> secured(config, ca))) {
            url = nodes.url(1) + "?tls=disable";

            install("n3", old.issueWith("next", "20", "subjectAltName=DNS:elsewhere"));
            awaitRefusal("127.0.0.1");

            install("n3", old.issueWith("next", "20", NAMES, "extendedKeyUsage=serverAuth"));
            awaitRefusal("TLS client");
            assertThat(daysLeft("n3")).isBetween(9L, 11L);

            nodes.restart(3);
            awaitDaysLeft("n3", 20);
            awaitRefusal("TLS client");

            TestAuthority next = new TestAuthority(directory, "new", "60");
            concatenate(ca, old.cert(), next.cert());
            for (String id : IDS) {
                install(id, next.issueWith("next", "825", NAMES));
            }
            IDS.forEach(id -> awaitDaysLeft(id, 60));
            concatenate(ca, next.cert());
            assertThat(nodes.restart(2).awaitReady(LIMIT)).isTrue();
            await().atMost(LIMIT).untilAsserted(() -> assertThat(problems()).isEmpty());
        }
    }

    private NodeConfig secured(NodeConfig config, Path ca) {
        Issued own = files(config.id());
        TlsConfig tls = new TlsConfig(TlsConfig.Mode.OPTIONAL, own.cert(), own.key(), ca);
        return config.with(
                new SecurityConfig(Auth.TRUST, SecurityConfig.SUPERUSER, null, false, tls));
    }

    private Issued files(String id) {
        return new Issued(directory.resolve(id + ".pem"), directory.resolve(id + ".key"));
    }

    private void install(String id, Issued renewed) throws IOException {
        concatenate(files(id).key(), renewed.key());
        concatenate(files(id).cert(), renewed.cert());
    }

    private List<String> problems() throws SQLException {
        return Sql.rows(
                url, "SELECT kind, problem FROM nextval.problems WHERE kind LIKE 'certificate%'");
    }

    private void awaitRefusal(String reason) {
        await().atMost(LIMIT)
                .untilAsserted(
                        () ->
                                assertThat(problems())
                                        .singleElement()
                                        .asString()
                                        .contains("certificate_refused", "node n3", reason));
    }

    /** Returns -1 if the node does not report. */
    private long daysLeft(String id) throws SQLException {
        List<String> ends =
                Sql.rows(
                        url,
                        "SELECT certificate_ends FROM nextval.activity WHERE certificate_ends IS NOT NULL AND node = '"
                                + id
                                + "'");
        return ends.isEmpty()
                ? -1
                : ChronoUnit.DAYS.between(
                        LocalDate.now(ZoneOffset.UTC),
                        LocalDate.parse(ends.get(0).substring(0, 10)));
    }

    private void awaitDaysLeft(String id, long days) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(daysLeft(id)).isBetween(days - 1, days + 1));
    }
}
