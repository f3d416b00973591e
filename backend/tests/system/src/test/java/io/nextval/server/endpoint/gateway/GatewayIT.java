package io.nextval.server.endpoint.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.authority.TestAuthority;
import io.nextval.authority.TestAuthority.Issued;
import io.nextval.client.settings.Password;
import io.nextval.jdbc.connection.NextvalConnection;
import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.node.Node;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A node connects to itself on behalf of clients, with each authentication method. */
@Timeout(120)
final class GatewayIT {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    @TempDir private Path directory = Path.of("");

    private interface Use {
        void of(Gateway gateway) throws Exception;
    }

    private void with(Auth auth, TlsConfig tls, Use use) throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "first\n");
        NodeConfig config =
                new NodeConfig("n1", directory.resolve("n1"), ANY, null, ANY, ANY, Map.of())
                        .with(new SecurityConfig(auth, "boss", password, false, tls));
        try (Node node = Node.start(config);
                ServerTls own = ServerTls.of(config);
                Gateway gateway = new Gateway(node.clientAddress(), own)) {
            assertThat(node.awaitReady(Duration.ofSeconds(60))).isTrue();
            use.of(gateway);
        }
    }

    private static String ask(Gateway gateway, GatewayUser gatewayUser, String sql)
            throws Exception {
        return gateway.run(
                        5_000,
                        () -> {
                            try (NextvalConnection own = gateway.open(gatewayUser, "test", 5_000);
                                    Statement statement = own.createStatement()) {
                                if (!statement.execute(sql)) {
                                    return "";
                                }
                                try (ResultSet rows = statement.getResultSet()) {
                                    rows.next();
                                    return rows.getString(1);
                                }
                            }
                        })
                .get(Timeouts.seconds(30), TimeUnit.SECONDS);
    }

    @Test
    void aPasswordIsAcceptedUntilItIsChanged() throws Exception {
        with(
                Auth.SCRAM,
                TlsConfig.OFF,
                gateway -> {
                    SessionUser user = new SessionUser(1, "boss");
                    GatewayUser first = new GatewayUser(user, Password.of("first"));
                    ask(gateway, first, "CREATE SEQUENCE s");
                    assertThat(ask(gateway, first, "SELECT nextval('s')")).isEqualTo("1");
                    assertThat(ask(gateway, first, "SELECT current_user")).isEqualTo("boss");
                    assertThatThrownBy(
                                    () ->
                                            gateway.open(
                                                    new GatewayUser(user, Password.of("second")),
                                                    "",
                                                    5_000))
                            .isInstanceOfSatisfying(
                                    SQLException.class,
                                    e -> assertThat(e.getSQLState()).isEqualTo("28P01"));
                });
    }

    /** The user's name is not in the certificate, so only a node may act on a user's behalf. */
    @Test
    void theNodesCertificateAuthenticatesOnBehalfOfAUser() throws Exception {
        TestAuthority authority = new TestAuthority(directory, "ca");
        Issued own = authority.issue("node", "DNS:node.test");
        with(
                Auth.CERT,
                new TlsConfig(TlsConfig.Mode.REQUIRE, own.cert(), own.key(), authority.cert()),
                gateway -> {
                    GatewayUser boss = new GatewayUser(new SessionUser(1, "boss"), Password.NONE);
                    assertThat(ask(gateway, boss, "SELECT current_user")).isEqualTo("boss");
                    GatewayUser nobody = new GatewayUser(new SessionUser(9, "anna"), Password.NONE);
                    assertThatThrownBy(() -> gateway.open(nobody, "", 5_000))
                            .hasMessageContaining("role \"anna\" does not exist");
                });
    }
}
