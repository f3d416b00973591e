package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.authority.TestAuthority;
import io.nextval.authority.TestAuthority.Issued;
import io.nextval.server.config.Auth;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.config.TlsConfig;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.util.PSQLException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** PostgreSQL's JDBC driver, with a password and over TLS. */
@Timeout(120)
final class PgjdbcIT {
    private static final String DRAW = "SELECT nextval('orders')";

    @TempDir private Path directory = Path.of("");

    private static long draw(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(DRAW)) {
            rows.next();
            return rows.getLong(1);
        }
    }

    private static String state(SQLException e) {
        return String.valueOf(e.getSQLState());
    }

    @Test
    void drawsNumbersAndStaysUsableAfterErrors() throws Exception {
        TestAuthority authority = new TestAuthority(directory, "ca");
        Issued own = authority.issue("node", "DNS:localhost");
        SecurityConfig security =
                new SecurityConfig(
                        Auth.SCRAM,
                        "boss",
                        Files.writeString(directory.resolve("password"), "secret\n"),
                        false,
                        new TlsConfig(TlsConfig.Mode.REQUIRE, own.cert(), own.key(), null));
        String tls = "?sslmode=verify-full&sslrootcert=" + authority.cert();
        try (PostgresNode node = PostgresNode.start(directory, security)) {
            refuses(() -> node.connect("boss", "secret", "?sslmode=disable"), "28000");
            refuses(() -> node.connect("boss", "wrong", tls), "28P01");
            try (Connection connection = node.connect("boss", "secret", tls);
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE SEQUENCE orders");
                assertThat(ten(connection))
                        .containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L);
                refuses(() -> statement.executeQuery("SELECT nextval('nowhere')"), "42P01");
                connection.setAutoCommit(false);
                assertThat(draw(connection)).isEqualTo(21);
                refuses(() -> statement.executeQuery("SELECT nextval('nowhere')"), "42P01");
                refuses(() -> draw(connection), "25P02");
                connection.rollback();
                assertThat(draw(connection)).isEqualTo(22);
                connection.commit();
                assertThat(connection.isValid(5)).isTrue();
            }
            String newest = tls + "&sslNegotiation=direct&protocolVersion=3.2";
            try (Connection connection = node.connect("boss", "secret", newest)) {
                assertThat(draw(connection)).isEqualTo(23);
                refuses(() -> askForTooLong(connection), "57014");
                assertThat(draw(connection)).isEqualTo(24);
            }
        }
    }

    /** If each login waited for a pause after the previous one, these would take 20 seconds. */
    @Test
    void aConnectionForEachNumberDoesNotWait() throws Exception {
        try (PostgresNode node = PostgresNode.start(directory, SecurityConfig.TRUST);
                Connection first = node.connect("anna", "", "");
                Statement statement = first.createStatement()) {
            statement.execute("CREATE SEQUENCE orders");
            long begin = System.nanoTime();
            for (int i = 1; i <= 100; i++) {
                try (Connection connection = node.connect("anna", "", "")) {
                    assertThat(draw(connection)).isEqualTo(i);
                }
            }
            assertThat(Duration.ofNanos(System.nanoTime() - begin))
                    .isLessThan(Duration.ofSeconds(15));
        }
    }

    /** The driver cancels the statement. Its cancel key is longer from protocol version 3.2 on. */
    private static void askForTooLong(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE SEQUENCE many");
            statement.setQueryTimeout(1);
            statement.execute("SELECT nextval('many') FROM generate_series(1, 1000000000)");
        }
    }

    @Test
    @Tag("thorough")
    void refusesStatementsBeyondTheCapacityOfAConnection() throws Exception {
        String text = "SELECT /*" + "x".repeat(60_000) + "*/ %d";
        String options = "?prepareThreshold=-1&preparedStatementCacheSizeMiB=100";
        try (PostgresNode node = PostgresNode.start(directory, SecurityConfig.TRUST);
                Connection connection = node.connect("anna", "", options)) {
            long fit = ServerLimits.POSTGRES_STATEMENT_CHARS.value() / text.length();
            for (int i = 0; i < fit - 1; i++) {
                prepare(connection, String.format(text, i));
            }
            refuses(
                    () -> {
                        prepare(connection, String.format(text, -1));
                        prepare(connection, String.format(text, -2));
                    },
                    "54000");
        }
    }

    private static void prepare(Connection connection, String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql);
                ResultSet rows = statement.executeQuery()) {
            assertThat(rows.next()).isTrue();
        }
    }

    /**
     * Binds the name. After a few executions, the driver uses a named statement and binary format.
     */
    private static List<Long> ten(Connection connection) throws SQLException {
        List<Long> numbers = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            numbers.add(draw(connection));
        }
        try (PreparedStatement ask = connection.prepareStatement("SELECT nextval(?), ?::bigint")) {
            for (int i = 0; i < 10; i++) {
                ask.setString(1, "orders");
                ask.setLong(2, i);
                try (ResultSet rows = ask.executeQuery()) {
                    rows.next();
                    assertThat(rows.getLong(1)).isEqualTo(11 + i);
                    assertThat(rows.getLong(2)).isEqualTo(i);
                }
            }
        }
        return numbers;
    }

    private interface Action {
        void run() throws SQLException;
    }

    private static void refuses(Action action, String sqlState) {
        assertThatThrownBy(action::run)
                .isInstanceOfSatisfying(
                        PSQLException.class, e -> assertThat(state(e)).isEqualTo(sqlState));
    }
}
