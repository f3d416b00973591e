package io.nextval.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.client.calls.ScriptedCluster;
import io.nextval.client.calls.ScriptedNode.Obey;
import io.nextval.jdbc.connection.NextvalConnection;
import io.nextval.wire.Ping;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Executor;

/** The calls that pools and frameworks make around the statements. */
@Timeout(60)
class PoolCallsTest {
    private final ScriptedCluster cluster = new ScriptedCluster(1);
    private Connection connection;

    @BeforeEach
    void connect() throws SQLException {
        connection = DriverManager.getConnection(cluster.url() + "?user=app&answerTimeout=200");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        cluster.close();
    }

    @Test
    void acceptsWhatAPoolSetsAndGivesItBack() throws SQLException {
        connection.setAutoCommit(false);
        connection.commit();
        connection.rollback();
        assertThat(connection.getAutoCommit()).isFalse();
        connection.setReadOnly(true);
        assertThat(connection.isReadOnly()).isTrue();
        connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        assertThat(connection.getTransactionIsolation())
                .isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
        Executor direct = Runnable::run;
        connection.setNetworkTimeout(direct, 5_000);
        assertThat(connection.getNetworkTimeout()).isEqualTo(5_000);
        connection.setCatalog("x");
        assertThat(connection.getCatalog()).isEqualTo("nextval");
        connection.setSchema("app");
        assertThat(connection.getSchema()).isEqualTo("app");
        connection.setClientInfo("ApplicationName", "test");
        assertThat(connection.getClientInfo("ApplicationName")).isEqualTo("test");
        connection.setClientInfo(new Properties());
        assertThat(connection.getClientInfo()).isEmpty();
        connection.clearWarnings();
        assertThat(connection.isWrapperFor(NextvalConnection.class)).isTrue();
        assertThat(connection.unwrap(Connection.class)).isSameAs(connection);
        assertThatThrownBy(() -> connection.unwrap(String.class)).isInstanceOf(SQLException.class);
    }

    @Test
    void tellsTheApplicationNameOfTheUrlUntilAnotherIsSet() throws SQLException {
        assertThat(connection.getClientInfo("ApplicationName")).isNull();
        String url = cluster.url() + "?user=app&answerTimeout=200&applicationName=shop";
        try (Connection named = DriverManager.getConnection(url)) {
            assertThat(named.getClientInfo("ApplicationName")).isEqualTo("shop");
            assertThat(named.getClientInfo()).containsOnly(Map.entry("ApplicationName", "shop"));
            named.setClientInfo("ApplicationName", "till");
            assertThat(named.getClientInfo("ApplicationName")).isEqualTo("till");
            named.setClientInfo("ClientUser", "anna");
            assertThat(named.getClientInfo())
                    .containsOnly(
                            Map.entry("ApplicationName", "till"), Map.entry("ClientUser", "anna"));
            named.setClientInfo("ApplicationName", null);
            assertThat(named.getClientInfo("ApplicationName")).isEqualTo("shop");
        }
    }

    @Test
    void sharesSocketsAndBlocksAmongApplicationNames() throws SQLException {
        NextvalDataSource first = new NextvalDataSource();
        NextvalDataSource second = new NextvalDataSource();
        for (NextvalDataSource source : List.of(first, second)) {
            source.setUrl(cluster.url());
            source.setUser("app");
        }
        first.setApplicationName("shop");
        second.setApplicationName("till");
        int before = cluster.node(0).acceptedConnections();
        try (Connection shop = first.getConnection();
                Connection till = second.getConnection()) {
            assertThat(shop.unwrap(NextvalConnection.class).client())
                    .isSameAs(till.unwrap(NextvalConnection.class).client());
            assertThat(cluster.node(0).acceptedConnections()).isEqualTo(before + 1);
            assertThat(till.getClientInfo("ApplicationName")).isEqualTo("till");
        }
    }

    @Test
    void isValidAsLongAsANodeAnswers() throws SQLException {
        assertThat(connection.isValid(0)).isTrue();
        assertThat(connection.isValid(30)).isTrue();
        assertThatThrownBy(() -> connection.isValid(-1)).isInstanceOf(SQLException.class);
        cluster.node(0).dropConnections();
        assertThat(connection.isValid(30)).isTrue();
        cluster.node(0).pause();
        connection.setNetworkTimeout(Runnable::run, 300);
        assertThat(connection.isValid(5)).isFalse();
        cluster.node(0).resume();
        connection.setNetworkTimeout(Runnable::run, 0);
        assertThat(connection.isValid(30)).isTrue();
        connection.close();
        assertThat(connection.isValid(1)).isFalse();
    }

    @Test
    void isNotValidWhenItIsClosedMeanwhile() throws SQLException {
        NextvalConnection open = connection.unwrap(NextvalConnection.class);
        try (Connection shared =
                DriverManager.getConnection(cluster.url() + "?user=app&answerTimeout=200")) {
            cluster.node(0)
                    .script(
                            request -> {
                                if (request instanceof Ping) {
                                    open.close();
                                }
                                return new Obey();
                            });
            assertThat(connection.isValid(30)).isFalse();
            assertThat(shared.isValid(30)).isTrue();
        }
    }

    @Test
    void refusesEverythingOnceClosed() throws SQLException {
        var statement = connection.createStatement();
        connection.abort(Runnable::run);
        assertThat(connection.isClosed()).isTrue();
        assertThat(statement.isClosed()).isTrue();
        assertThatThrownBy(connection::createStatement)
                .isInstanceOfSatisfying(
                        SQLNonTransientConnectionException.class,
                        e -> assertThat(e.getSQLState()).isEqualTo("08003"));
        assertThatThrownBy(() -> statement.executeQuery("select 1"))
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("08003"));
        assertThatThrownBy(connection::getAutoCommit).hasMessageContaining("closed");
    }

    @Test
    void tellsItsMetaData() throws SQLException {
        DatabaseMetaData told = connection.getMetaData();
        assertThat(told.getDatabaseProductName()).isEqualTo("Nextval");
        assertThat(told.getDatabaseProductVersion()).isEqualTo("0.1.0-test");
        assertThat(told.getDatabaseMajorVersion()).isZero();
        assertThat(told.getDatabaseMinorVersion()).isEqualTo(1);
        assertThat(told.getURL()).isEqualTo(cluster.url());
        assertThat(told.getUserName()).isEqualTo("app");
        assertThat(told.getIdentifierQuoteString()).isEqualTo("\"");
        assertThat(told.storesLowerCaseIdentifiers()).isTrue();
        assertThat(told.supportsBatchUpdates()).isTrue();
        assertThat(told.supportsTransactions()).isFalse();
        assertThat(told.getConnection()).isSameAs(connection);
    }
}
