package io.nextval.server.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;

import io.nextval.testkit.ClientRelay;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLNonTransientException;
import java.sql.SQLSyntaxErrorException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.sql.SQLTransientException;
import java.sql.Statement;

/**
 * One test for each row of the table of errors, except logins and privileges ({@link
 * JdbcLoginErrorsIT}): the exception's class, its SQLSTATE, and whether HikariCP keeps the
 * connection or drops it, each as {@code docs/reference/errors.md} says.
 */
@Timeout(120)
@Tag("thorough")
class JdbcErrorsIT {
    private static final String NODE = "jdbc:nextval:mem:jdbc-errors";
    private static final String KEPT = "keeps";
    private static final String DROPPED = "drops";

    private static Connection node;
    private static ClientRelay relay;
    private HikariDataSource pool;

    private interface Work {
        void with(Statement statement) throws SQLException;
    }

    @BeforeAll
    static void startNode() throws SQLException, IOException {
        node = DriverManager.getConnection(NODE);
        try (Statement statement = node.createStatement()) {
            statement.execute("CREATE SEQUENCE s");
            statement.execute("CREATE SEQUENCE three MAXVALUE 3");
            try (ResultSet rows =
                    statement.executeQuery("SELECT client_address FROM nextval.nodes")) {
                assertThat(rows.next()).isTrue();
                String address = rows.getString(1);
                int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
                relay = new ClientRelay(port);
            }
        }
    }

    @AfterAll
    static void stopNode() throws SQLException, IOException {
        relay.close();
        node.close();
    }

    private static String url() {
        return "jdbc:nextval://127.0.0.1:"
                + relay.port()
                + "/public?retryTimeout=1500&answerTimeout=100&connectTimeout=500";
    }

    /** Starts without a connection, and gives up soon. */
    static HikariDataSource lazyPool(String url) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(url);
        config.setMaximumPoolSize(1);
        config.setConnectionTimeout(2_000);
        config.setInitializationFailTimeout(-1);
        return new HikariDataSource(config);
    }

    /** The application gets the pool's exception, with the driver's as its cause. */
    static void assertGivesUp(
            HikariDataSource pool, Class<? extends SQLException> type, String sqlState) {
        assertThatThrownBy(() -> pool.getConnection().close())
                .isInstanceOf(SQLException.class)
                .cause()
                .isExactlyInstanceOf(type)
                .hasFieldOrPropertyWithValue("SQLState", sqlState);
    }

    @BeforeEach
    void openPool() {
        relay.mode(ClientRelay.Mode.PASS);
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(url());
        config.setMaximumPoolSize(1);
        config.setConnectionTimeout(10_000);
        pool = new HikariDataSource(config);
    }

    @AfterEach
    void closePool() {
        relay.mode(ClientRelay.Mode.PASS);
        pool.close();
    }

    /** Asserts that the work fails with this error, and that the pool reacts as documented. */
    private void check(Class<? extends SQLException> type, String sqlState, String pools, Work work)
            throws SQLException, IOException {
        assertFails(type, sqlState, pools, work);
        ErrorsPage.assertSays(type, sqlState, pools);
    }

    private void assertFails(
            Class<? extends SQLException> type, String sqlState, String pools, Work work)
            throws SQLException {
        Connection before;
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            before = connection.unwrap(Connection.class);
            try (ResultSet rows = statement.executeQuery("SELECT nextval('s')")) {
                assertThat(rows.next()).isTrue();
            }
            SQLException error =
                    catchThrowableOfType(SQLException.class, () -> work.with(statement));
            assertThat((Throwable) error).isExactlyInstanceOf(type);
            assertThat(error.getSQLState()).isEqualTo(sqlState);
        }
        relay.mode(ClientRelay.Mode.PASS);
        try (Connection connection = pool.getConnection()) {
            boolean same = connection.unwrap(Connection.class) == before;
            assertThat(same ? KEPT : DROPPED).isEqualTo(pools);
            assertThat(connection.isValid(5)).isTrue();
        }
    }

    @Test
    void canNotConnectIs08001() throws SQLException, IOException {
        pool.close();
        relay.mode(ClientRelay.Mode.CUT);
        String withSocketsOfItsOwn = url() + "&tcpKeepAlive=false";
        pool = lazyPool(withSocketsOfItsOwn);
        assertGivesUp(pool, SQLTransientConnectionException.class, "08001");
        relay.mode(ClientRelay.Mode.PASS);
        pool.getConnection().close();
        ErrorsPage.assertSays(SQLTransientConnectionException.class, "08001", "tries again");
    }

    @Test
    void aUrlThatCanNotBeReadIs08001() throws IOException {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl("jdbc:nextval://127.0.0.1:none/public");
        assertThatThrownBy(() -> new HikariDataSource(config).close())
                .cause()
                .isExactlyInstanceOf(SQLNonTransientConnectionException.class)
                .hasMessageContaining("bad URL")
                .hasFieldOrPropertyWithValue("SQLState", "08001");
        ErrorsPage.assertSays(
                SQLNonTransientConnectionException.class, "08001", "fails when it starts");
    }

    @Test
    void anAbortedConnectionIs08003() throws SQLException, IOException {
        check(
                SQLNonTransientConnectionException.class,
                "08003",
                DROPPED,
                statement -> {
                    statement.getConnection().unwrap(Connection.class).abort(Runnable::run);
                    statement.executeQuery("SELECT nextval('s')").close();
                });
    }

    @Test
    void lostIs08006() throws SQLException, IOException {
        check(
                SQLNonTransientConnectionException.class,
                "08006",
                DROPPED,
                statement -> {
                    relay.mode(ClientRelay.Mode.CUT);
                    statement.executeQuery("SELECT nextval('s')").close();
                });
    }

    @Test
    void outcomeUnknownOfSetvalIs08007() throws SQLException, IOException {
        check(
                SQLNonTransientConnectionException.class,
                "08007",
                DROPPED,
                statement -> {
                    relay.mode(ClientRelay.Mode.LOSE_ANSWERS);
                    statement.executeQuery("SELECT setval('s', 1)").close();
                });
    }

    @Test
    void outcomeUnknownOfDdlIs08007() throws SQLException, IOException {
        check(
                SQLNonTransientConnectionException.class,
                "08007",
                DROPPED,
                statement -> {
                    relay.mode(ClientRelay.Mode.LOSE_ANSWERS);
                    boolean unused = statement.execute("CREATE SEQUENCE IF NOT EXISTS unknown");
                });
    }

    @Test
    void theQueryTimeoutIs57014() throws SQLException, IOException {
        check(
                SQLTimeoutException.class,
                "57014",
                KEPT,
                statement -> {
                    statement.setQueryTimeout(1);
                    relay.mode(ClientRelay.Mode.LOSE_ANSWERS);
                    statement.executeQuery("SELECT nextval('s')").close();
                });
    }

    @Test
    void cancelFromAnotherThreadIs57014() throws SQLException, IOException {
        check(
                SQLTimeoutException.class,
                "57014",
                KEPT,
                statement -> {
                    relay.mode(ClientRelay.Mode.LOSE_ANSWERS);
                    Thread canceller = new Thread(() -> cancelUntilClosed(statement));
                    canceller.setDaemon(true);
                    canceller.start();
                    statement.executeQuery("SELECT nextval('s')").close();
                });
    }

    private static void cancelUntilClosed(Statement statement) {
        Awaitility.await()
                .ignoreExceptions()
                .until(
                        () -> {
                            statement.cancel();
                            return statement.isClosed();
                        });
    }

    @Test
    void noAnswerFromTheGroupIsNv001AndTransient() throws SQLException, IOException {
        check(
                SQLTransientException.class,
                "NV001",
                KEPT,
                statement -> {
                    relay.mode(ClientRelay.Mode.LOSE_ANSWERS);
                    statement.executeQuery("SELECT nextval('s')").close();
                });
    }

    @Test
    void aServerThatIsBusyIs53000AndTransient() throws SQLException, IOException {
        assertFails(
                SQLTransientException.class,
                "53000",
                KEPT,
                statement -> {
                    relay.mode(ClientRelay.Mode.BUSY);
                    statement.executeQuery("SELECT * FROM nextval.groups").close();
                });
        ErrorsPage.assertSays(SQLTransientException.class, "53xxx", KEPT);
    }

    @Test
    void syntaxIs42601() throws SQLException, IOException {
        check(
                SQLSyntaxErrorException.class,
                "42601",
                KEPT,
                statement -> statement.executeQuery("SELEKT nextval('s')").close());
    }

    @Test
    void aMissingSequenceIs42P01() throws SQLException, IOException {
        check(
                SQLSyntaxErrorException.class,
                "42P01",
                KEPT,
                statement -> statement.executeQuery("SELECT nextval('nowhere')").close());
    }

    @Test
    void aSequenceThatExistsIs42P07() throws SQLException, IOException {
        check(
                SQLSyntaxErrorException.class,
                "42P07",
                KEPT,
                statement -> assertThat(statement.executeUpdate("CREATE SEQUENCE s")).isZero());
    }

    @Test
    void anExhaustedSequenceIs2200H() throws SQLException, IOException {
        check(
                SQLDataException.class,
                "2200H",
                KEPT,
                statement ->
                        statement
                                .executeQuery("SELECT nextval('three') FROM generate_series(1, 4)")
                                .close());
    }

    @Test
    void anUnsupportedFeatureIs0AX00() throws SQLException, IOException {
        check(
                SQLFeatureNotSupportedException.class,
                "0AX00",
                KEPT,
                statement -> statement.executeQuery("SELECT nextval('s') WHERE true").close());
        check(
                SQLFeatureNotSupportedException.class,
                "0AX00",
                KEPT,
                statement -> statement.setCursorName("c"));
    }

    @Test
    void aReadOnlyConnectionIs25006() throws SQLException, IOException {
        check(
                SQLNonTransientException.class,
                "25006",
                KEPT,
                statement -> {
                    statement.getConnection().setReadOnly(true);
                    statement.executeQuery("SELECT nextval('s')").close();
                });
    }

    @Test
    void aBadArgumentIs22023() throws SQLException, IOException {
        check(
                SQLDataException.class,
                "22023",
                KEPT,
                statement -> statement.execute("CREATE SEQUENCE w MINVALUE 10 MAXVALUE 10"));
        check(SQLDataException.class, "22023", KEPT, statement -> statement.setMaxRows(-1));
    }

    @Test
    void nothingDrawnYetIs55000() throws SQLException, IOException {
        check(
                SQLNonTransientException.class,
                "55000",
                KEPT,
                statement -> statement.executeQuery("SELECT currval('three')").close());
    }

    @Test
    void aClosedStatementOrResultIs55000() throws SQLException, IOException {
        check(
                SQLNonTransientException.class,
                "55000",
                KEPT,
                statement -> {
                    statement.close();
                    statement.executeQuery("SELECT nextval('s')").close();
                });
        check(
                SQLNonTransientException.class,
                "55000",
                KEPT,
                statement -> {
                    ResultSet rows = statement.executeQuery("SELECT nextval('s')");
                    rows.close();
                    assertThat(rows.next()).isFalse();
                });
    }

    @Test
    void aBatchFailsAsItsStatementDid() throws SQLException, IOException {
        assertFails(
                BatchUpdateException.class,
                "42P07",
                KEPT,
                statement -> {
                    statement.addBatch("CREATE SEQUENCE s");
                    assertThat(statement.executeBatch()).isEmpty();
                });
        assertFails(
                BatchUpdateException.class,
                "08006",
                DROPPED,
                statement -> {
                    statement.addBatch("SELECT nextval('s')");
                    relay.mode(ClientRelay.Mode.CUT);
                    assertThat(statement.executeBatch()).isEmpty();
                });
        ErrorsPage.assertSaysOfItsCause(BatchUpdateException.class);
    }

    @Test
    void aNumberThatDoesNotFitIs22003() throws SQLException, IOException {
        check(
                SQLDataException.class,
                "22003",
                KEPT,
                statement -> {
                    try (ResultSet rows = statement.executeQuery("SELECT 3000000000")) {
                        assertThat(rows.next()).isTrue();
                        assertThat(rows.getInt(1)).isZero();
                    }
                });
    }
}
