package io.nextval.server.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;

import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.node.Node;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLInvalidAuthorizationSpecException;
import java.sql.SQLSyntaxErrorException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;

/** The rows of the table of errors about logins and privileges, on a node that requires both. */
@Timeout(120)
@Tag("thorough")
class JdbcLoginErrorsIT {
    private static final Class<? extends SQLException> REFUSED =
            SQLInvalidAuthorizationSpecException.class;

    private static Node node;
    private static Connection boss;

    @BeforeAll
    static void startNode(@TempDir Path directory) throws Exception {
        HostPort any = new HostPort("127.0.0.1", 0);
        Path password = Files.writeString(directory.resolve("password"), "top secret\n");
        SecurityConfig security =
                new SecurityConfig(Auth.SCRAM, "boss", password, false, TlsConfig.OFF);
        node =
                Node.start(
                        new NodeConfig("n1", directory.resolve("n1"), any, null, any, any, Map.of())
                                .with(security));
        assertThat(node.awaitReady(Duration.ofSeconds(60))).isTrue();
        boss = DriverManager.getConnection(url(), "boss", "top secret");
        execute("CREATE SEQUENCE s");
    }

    @AfterAll
    static void stopNode() throws SQLException {
        boss.close();
        node.close();
    }

    private static String url() {
        return "jdbc:nextval://" + node.clientAddress() + "/public";
    }

    private static String url(String user, String password) {
        return url() + "?user=" + user + "&password=" + password;
    }

    private static void execute(String sql) throws SQLException {
        try (Statement statement = boss.createStatement()) {
            statement.execute(sql);
        }
    }

    private static void assertFailsWhenItStarts(String url, String sqlState) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(url);
        assertThatThrownBy(() -> new HikariDataSource(config).close())
                .cause()
                .isExactlyInstanceOf(REFUSED)
                .hasFieldOrPropertyWithValue("SQLState", sqlState)
                .satisfies(cause -> assertThat(cause.toString()).doesNotContain("hidden"));
    }

    @Test
    void aWrongPasswordIs28P01() throws SQLException, IOException {
        assertFailsWhenItStarts(url("late", "hidden"), "28P01");
        try (HikariDataSource pool = JdbcErrorsIT.lazyPool(url("late", "hidden"))) {
            JdbcErrorsIT.assertGivesUp(pool, REFUSED, "28P01");
            execute("CREATE USER late PASSWORD 'hidden'");
            pool.getConnection().close();
        }
        ErrorsPage.assertSays(REFUSED, "28P01", "tries again");
    }

    @Test
    void aMissingLoginIs28000() throws IOException {
        assertFailsWhenItStarts(url(), "28000");
        try (HikariDataSource pool = JdbcErrorsIT.lazyPool(url())) {
            JdbcErrorsIT.assertGivesUp(pool, REFUSED, "28000");
        }
        ErrorsPage.assertSays(REFUSED, "28000", "tries again");
    }

    @Test
    void aMissingPrivilegeIs42501() throws SQLException, IOException {
        execute("CREATE USER guest PASSWORD 'hidden'");
        try (HikariDataSource pool = JdbcErrorsIT.lazyPool(url("guest", "hidden"))) {
            Connection before = null;
            for (String sql : new String[] {"SELECT nextval('s')", "DROP SEQUENCE s"}) {
                try (Connection connection = pool.getConnection();
                        Statement statement = connection.createStatement()) {
                    Connection now = connection.unwrap(Connection.class);
                    assertThat(before == null || before == now).isTrue();
                    before = now;
                    SQLException error =
                            catchThrowableOfType(SQLException.class, () -> statement.execute(sql));
                    assertThat((Throwable) error)
                            .isExactlyInstanceOf(SQLSyntaxErrorException.class);
                    assertThat(error.getSQLState()).isEqualTo("42501");
                }
            }
            try (Connection connection = pool.getConnection()) {
                assertThat(connection.unwrap(Connection.class)).isSameAs(before);
            }
        }
        ErrorsPage.assertSays(SQLSyntaxErrorException.class, "42501", "keeps");
    }
}
