package io.nextval.server.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.ClientRelay;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Calls with an idempotency key that were executed, but whose replies are lost. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LostKeyReplyIT {
    private static final String NODE = "jdbc:nextval:mem:LostKeyReplyIT";

    /** The driver sends this one as a frame of its own, and the other as text. */
    private static final String NUMBER = "SELECT number_for('p', ?)";

    private static final String CODE = "SELECT nextcode('p', key => ?)";

    private Connection node;
    private ClientRelay relay;
    private Connection connection;

    @BeforeAll
    void start() throws SQLException, IOException {
        node = DriverManager.getConnection(NODE);
        String address = Sql.rows(NODE, "SELECT client_address FROM nextval.nodes").get(0);
        relay = new ClientRelay(Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)));
    }

    @AfterAll
    void stop() throws SQLException, IOException {
        relay.close();
        node.close();
    }

    @BeforeEach
    void create() throws SQLException {
        relay.mode(ClientRelay.Mode.PASS);
        String url = "jdbc:nextval://127.0.0.1:" + relay.port() + "/public?answerTimeout=60000";
        connection = DriverManager.getConnection(url);
        Sql.execute(url, "DROP SEQUENCE IF EXISTS p, q, t");
        Sql.execute(url, "CREATE SEQUENCE p START 100 WITH ACCOUNTS FORMAT '{N:3}'");
        Sql.execute(url, "CREATE SEQUENCE q START 500 WITH ACCOUNTS FORMAT '{N:3}'");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {NUMBER, CODE})
    void aRetryReturnsTheFirstNumber(String sql) throws Exception {
        Future<String> call = drawAndLoseTheReply(sql);
        reconnect();

        assertThat(call.get()).isEqualTo("101");
        assertThat(numbersOfLostKeys()).containsExactly("101");
    }

    @ParameterizedTest
    @ValueSource(strings = {NUMBER, CODE})
    void aRetryDoesNotDrawFromTheNewOwnerOfTheName(String sql) throws Exception {
        Future<String> call = drawAndLoseTheReply(sql);
        Sql.execute(
                NODE,
                "ALTER SEQUENCE p RENAME TO t; ALTER SEQUENCE q RENAME TO p;"
                        + " ALTER SEQUENCE t RENAME TO q");
        reconnect();

        Throwable failure = catchThrowable(call::get);
        assertThat(numbersOfLostKeys()).containsExactly("101");
        assertUnknown(failure);
        assertThat(draw(sql, "next")).isEqualTo("500");
    }

    @ParameterizedTest
    @ValueSource(strings = {NUMBER, CODE})
    void aRenamedSequenceIsNotReportedAsMissing(String sql) throws Exception {
        Future<String> call = drawAndLoseTheReply(sql);
        Sql.execute(NODE, "ALTER SEQUENCE p RENAME TO t");
        reconnect();

        assertUnknown(catchThrowable(call::get));
    }

    private Future<String> drawAndLoseTheReply(String sql) throws SQLException {
        assertThat(draw(sql, "first")).isEqualTo("100");
        relay.mode(ClientRelay.Mode.LOSE_ANSWERS);
        FutureTask<String> call = new FutureTask<>(() -> draw(sql, "lost"));
        new Thread(call, "caller").start();
        await().pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofSeconds(60))
                .until(() -> !numbersOfLostKeys().isEmpty());
        return call;
    }

    private void reconnect() {
        relay.mode(ClientRelay.Mode.CUT);
        relay.mode(ClientRelay.Mode.PASS);
    }

    private String draw(String sql, String key) throws SQLException {
        try (PreparedStatement draw = connection.prepareStatement(sql)) {
            draw.setString(1, key);
            try (ResultSet row = draw.executeQuery()) {
                assertThat(row.next()).isTrue();
                return row.getString(1);
            }
        }
    }

    private static List<String> numbersOfLostKeys() throws SQLException {
        return Sql.rows(NODE, "SELECT number FROM nextval.numbers WHERE key = 'lost'");
    }

    private static void assertUnknown(Throwable failure) {
        assertThat(failure)
                .cause()
                .hasFieldOrPropertyWithValue("SQLState", "NV001")
                .hasMessageContaining("outcome unknown");
    }
}
