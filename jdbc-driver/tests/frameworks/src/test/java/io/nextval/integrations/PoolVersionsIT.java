package io.nextval.integrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.nextval.testkit.ClientRelay;

import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.exception.spi.SQLExceptionConversionDelegate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.postgresql.PGConnection;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;

/** Pools of several versions keep the database's connection when the cluster takes too long. */
@Timeout(60)
@Tag("nightly")
final class PoolVersionsIT {
    @RegisterExtension static final Postgres POSTGRES = new Postgres("pool_versions");

    private static Connection node;
    private static ClientRelay relay;

    @BeforeAll
    static void start() throws SQLException, IOException {
        node = DriverManager.getConnection("jdbc:nextval:mem:PoolVersionsIT");
        try (Statement statement = node.createStatement()) {
            statement.execute("CREATE SEQUENCE orders");
            try (ResultSet row =
                    statement.executeQuery("SELECT client_address FROM nextval.nodes")) {
                row.next();
                String address = row.getString(1);
                String port = address.substring(address.lastIndexOf(':') + 1);
                relay = new ClientRelay(Integer.parseInt(port));
            }
        }
    }

    @AfterAll
    static void stop() throws SQLException, IOException {
        relay.close();
        node.close();
    }

    static List<Path> pools() throws IOException {
        try (Stream<Path> jars = Files.list(Path.of("target", "pools"))) {
            return jars.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("pools")
    void aTimeoutIsReportedAsSuchAndKeepsTheConnection(Path jar) throws Exception {
        relay.mode(ClientRelay.Mode.PASS);
        String url =
                POSTGRES.wrappedUrl("127.0.0.1:" + relay.port(), "orders")
                        + "&nextval.answerTimeout=200";
        try (PoolVersion pool = new PoolVersion(jar, url)) {
            int session;
            try (Connection connection = pool.connection();
                    PreparedStatement draw =
                            connection.prepareStatement("SELECT nextval('orders')");
                    PreparedStatement rewritten =
                            connection.prepareStatement("SELECT nextval('orders') WHERE true")) {
                session = connection.unwrap(PGConnection.class).getBackendPID();
                draw.executeQuery().close();
                relay.mode(ClientRelay.Mode.LOSE_ANSWERS);
                for (PreparedStatement each : List.of(draw, rewritten)) {
                    each.setQueryTimeout(1);
                    assertTimeout(
                            catchThrowableOfType(SQLTransientException.class, each::executeQuery));
                }
                relay.mode(ClientRelay.Mode.PASS);
                assertThat(Sql.numbers(connection, "SELECT 2")).containsExactly(2L);
            }
            try (Connection connection = pool.connection()) {
                assertThat(connection.unwrap(PGConnection.class).getBackendPID())
                        .isEqualTo(session);
            }
        }
    }

    private static void assertTimeout(SQLTransientException e) {
        assertThat(e.getSQLState()).isEqualTo("57014");
        assertThat(new SQLExceptionSubclassTranslator().translate("draw", null, e))
                .isInstanceOf(QueryTimeoutException.class);
        SQLExceptionConversionDelegate hibernate =
                new PostgreSQLDialect().buildSQLExceptionConversionDelegate();
        assertThat(hibernate.convert(e, "draw", ""))
                .isInstanceOf(org.hibernate.QueryTimeoutException.class);
    }
}
