package io.nextval.routing.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.postgres.PostgresServer;
import io.nextval.testkit.ClientRelay;
import io.nextval.testkit.Sql;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** {@code lastval} and {@code currval} on a connection with global and local sequences. */
@Timeout(120)
final class LastValuesIT {
    private static final String CLUSTER = "mem:LastValuesIT";
    private static final String GLOBAL = "SELECT nextval('orders')";
    private static final String LOCAL = "SELECT nextval('local')";

    private static EmbeddedPostgres postgres;
    private static Connection node;
    private Connection connection;

    @BeforeAll
    static void start() throws IOException, SQLException {
        postgres = PostgresServer.start();
        node = DriverManager.getConnection("jdbc:nextval:" + CLUSTER);
    }

    @AfterAll
    static void stop() throws IOException, SQLException {
        node.close();
        postgres.close();
    }

    @BeforeEach
    void connect() throws SQLException {
        connection = open(CLUSTER);
        Numbers.run(
                connection,
                "DROP TABLE IF EXISTS t",
                "DROP SEQUENCE IF EXISTS local",
                "DROP SEQUENCE IF EXISTS orders",
                "CREATE TABLE t (id bigint PRIMARY KEY, n bigint)",
                "CREATE SEQUENCE local START 5",
                "CREATE SEQUENCE orders START WITH 100");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private static Connection open(String cluster) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:nextval:postgresql://localhost:"
                        + postgres.getPort()
                        + "/postgres?user=postgres&nextval.sequences=orders&nextval.cluster="
                        + cluster);
    }

    private void assertFails(String sql, String state) {
        assertThatThrownBy(() -> Numbers.run(connection, sql))
                .hasFieldOrPropertyWithValue("SQLState", state);
    }

    @Test
    void lastvalIsRefusedIfAColumnDefaultMayHaveDrawnLater() throws SQLException {
        Numbers.run(connection, "BEGIN", "CREATE TEMP TABLE notes (id serial, n bigint)");
        Numbers.run(connection, "INSERT INTO t VALUES (1, nextval('orders'))");
        assertThat(Numbers.of(connection, "SELECT lastval()")).containsExactly(100L);

        for (String insert : List.of("DEFAULT VALUES", "(n) VALUES (currval('orders'))")) {
            Numbers.of(connection, "SELECT nextval('orders')");
            Numbers.run(connection, "INSERT INTO notes " + insert);
            for (String query : List.of("SELECT lastval()", "SELECT 1 + lastval()")) {
                assertThatThrownBy(() -> Numbers.of(connection, query))
                        .hasFieldOrPropertyWithValue("SQLState", "0AX00")
                        .hasMessageContaining("RETURNING");
            }
        }
        assertThat(Numbers.of(connection, "SELECT currval('orders')")).containsExactly(102L);
        Numbers.run(connection, "COMMIT");
        assertThat(Numbers.of(connection, "SELECT id FROM t")).containsExactly(1L);
    }

    @Test
    void theDatabaseEvaluatesALocalLastvalAtItsPlace() throws SQLException {
        Numbers.run(connection, "CREATE TEMP TABLE notes (id serial, n bigint)");
        String note = "INSERT INTO notes (n) VALUES (lastval())";
        String reference = "INSERT INTO t VALUES (lastval())";
        Numbers.run(connection, LOCAL, note);
        assertThat(Numbers.of(connection, note + " RETURNING lastval()")).containsExactly(2L);
        try (Statement batch = connection.createStatement()) {
            batch.addBatch(note);
            batch.addBatch(reference);
            batch.addBatch("INSERT INTO t VALUES (nextval('orders'))");
            assertThatThrownBy(() -> batch.addBatch(reference))
                    .hasFieldOrPropertyWithValue("SQLState", "0AX00");
            batch.executeBatch();
        }
        assertThat(Numbers.of(connection, "SELECT n FROM notes ORDER BY id"))
                .containsExactly(1L, 2L, 3L);
        assertThat(Numbers.of(connection, "SELECT id FROM t ORDER BY id"))
                .containsExactly(3L, 100L);
    }

    @Test
    void lastvalIsRefusedBesideAGlobalSequence() {
        assertFails("SELECT nextval('orders'), nextval('local'), lastval()", "0AX00");
        assertFails("SELECT lastval(), sequencename FROM pg_sequences", "0AX00");
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s AS id", "%s id;", "pg_catalog.%s"})
    void aSelectOfOneCallMayHaveALabelOrASchema(String form) throws SQLException {
        String select = "SELECT " + form;
        Numbers.run(connection, LOCAL, GLOBAL);
        assertThat(Numbers.of(connection, select.formatted("lastval()"))).containsExactly(100L);

        Numbers.run(connection, select.formatted("nextval('local')"));
        assertThat(Numbers.of(connection, select.formatted("lastval()"))).containsExactly(6L);
    }

    @Test
    void currvalIsRefusedIfTheRangeMayHaveGivenALaterValue() throws SQLException {
        try (Connection database = postgres.getPostgresDatabase().getConnection()) {
            Numbers.run(
                    database,
                    "CREATE SEQUENCE orders START 50 MAXVALUE 60 OWNED BY t.id",
                    "COMMENT ON SEQUENCE orders IS '[nextval range: 49 to 61 of public/orders, …]'",
                    "ALTER TABLE t ALTER id SET DEFAULT nextval('orders')");
        }
        Numbers.of(connection, "SELECT nextval('orders')");
        assertThat(Numbers.of(connection, "SELECT currval('orders')")).containsExactly(100L);
        String returning = "INSERT INTO t DEFAULT VALUES RETURNING currval('orders')";
        assertThatThrownBy(() -> Numbers.of(connection, returning))
                .hasFieldOrPropertyWithValue("SQLState", "0AX00");

        Numbers.run(connection, "INSERT INTO t DEFAULT VALUES");
        for (String query :
                List.of("SELECT currval('orders')", "SELECT currval('orders') FROM t")) {
            assertThatThrownBy(() -> Numbers.of(connection, query))
                    .hasFieldOrPropertyWithValue("SQLState", "0AX00");
        }
        Numbers.run(connection, "INSERT INTO t VALUES (nextval('orders'))");
        assertThat(Numbers.of(connection, "SELECT currval('orders')")).containsExactly(101L);
    }

    @Test
    void currvalAndLastvalTrackThisConnectionsLocalAndGlobalDraws() throws SQLException {
        assertThatThrownBy(() -> Numbers.of(connection, "SELECT lastval()"))
                .hasFieldOrPropertyWithValue("SQLState", "55000");
        Numbers.of(connection, "SELECT nextval('orders')");
        assertThat(Numbers.of(connection, "SELECT lastval()")).containsExactly(100L);
        Numbers.of(connection, "SELECT nextval('local')");
        assertThat(Numbers.of(connection, "SELECT lastval()")).containsExactly(5L);
        assertThat(Numbers.of(connection, "SELECT currval('orders')")).containsExactly(100L);
        assertThat(Numbers.of(connection, "SELECT currval('local')")).containsExactly(5L);
        Numbers.run(connection, GLOBAL);
        assertThat(Numbers.of(connection, "SELECT lastval()")).containsExactly(101L);
        Numbers.run(connection, "INSERT INTO t (id, n) VALUES (3, currval('orders'))");
        assertThat(Numbers.of(connection, "SELECT n FROM t WHERE id < currval('orders')"))
                .containsExactly(101L);
        Numbers.of(connection, "SELECT nextval('local')");
        assertThat(Numbers.of(connection, "SELECT 1 + lastval()")).containsExactly(7L);
        try (Connection other = open(CLUSTER)) {
            assertThatThrownBy(() -> Numbers.of(other, "SELECT currval('orders')"))
                    .hasFieldOrPropertyWithValue("SQLState", "55000");
            assertThat(Numbers.of(other, "SELECT nextval('orders')")).containsExactly(102L);
        }
        Numbers.run(connection, "DISCARD PLANS");
        assertThat(Numbers.of(connection, "SELECT currval('orders')")).containsExactly(101L);
        Numbers.run(connection, "DISCARD SEQUENCES");
        assertThatThrownBy(() -> Numbers.of(connection, "SELECT currval('orders')"))
                .hasFieldOrPropertyWithValue("SQLState", "55000");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO notes (n) VALUES (nextval('orders'))",
                "INSERT INTO t VALUES (coalesce(7, nextval('local')))",
                "SELECT nextval('local') WHERE false",
                "SELECT nextval('local') FROM pg_sequences WHERE sequencename = 'local'",
                "SELECT setval('local', 50)"
            })
    void lastvalIsRefusedIfTheTextDoesNotShowTheLastDraw(String sql) throws SQLException {
        Numbers.run(
                connection, "CREATE TEMP TABLE notes (n bigint, id serial)", LOCAL, GLOBAL, sql);

        assertFails("SELECT lastval()", "0AX00");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO t VALUES (lastval(), nextval('local'))",
                "INSERT INTO t VALUES (lastval())",
                "SELECT nextval('local') WHERE false; INSERT INTO t VALUES (lastval())"
            })
    void theDatabaseReadsLastvalOnlyIfItHasDrawnLast(String sql) throws SQLException {
        Numbers.run(connection, LOCAL, GLOBAL);
        assertFails(sql, "0AX00");
        try (Statement batch = connection.createStatement();
                PreparedStatement prepared = connection.prepareStatement(sql)) {
            assertThatThrownBy(() -> batch.addBatch(sql))
                    .hasFieldOrPropertyWithValue("SQLState", "0AX00");
            assertThatThrownBy(prepared::execute).hasFieldOrPropertyWithValue("SQLState", "0AX00");
        }

        Numbers.run(connection, LOCAL, sql);
        assertThat(Numbers.of(connection, "SELECT id FROM t")).containsExactly(6L);
    }

    @Test
    void setvalOfAGlobalSequenceIsNoDraw() throws SQLException {
        Numbers.run(connection, GLOBAL, LOCAL, "SELECT setval('orders', 3000)");

        assertThat(Numbers.of(connection, "SELECT lastval()")).containsExactly(5L);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/* reset */ DISCARD ALL",
                "discard/**/all",
                "DISCARD PLANS; DISCARD SEQUENCES"
            })
    void eachFormOfDiscardForgetsTheValues(String sql) throws SQLException {
        Numbers.run(connection, GLOBAL, sql);

        assertFails("SELECT currval('orders')", "55000");
        assertFails("SELECT lastval()", "55000");
    }

    @Test
    void aBatchedDiscardForgetsTheValues() throws SQLException {
        Numbers.run(connection, GLOBAL);
        try (Statement batch = connection.createStatement()) {
            batch.addBatch("DISCARD SEQUENCES");
            batch.executeBatch();
        }

        assertFails("SELECT currval('orders')", "55000");
    }

    @Test
    void aDiscardThatHasNotRunDoesNotExposeTheLocalValue() throws SQLException {
        Numbers.run(connection, LOCAL, GLOBAL);
        try (Statement batch = connection.createStatement()) {
            batch.addBatch("DISCARD SEQUENCES");
        }

        assertFails("SELECT lastval()", "0AX00");
    }

    @Test
    void inAnOutageLastvalTimesOutAndDiscardSucceeds() throws SQLException, IOException {
        String address =
                Sql.rows("jdbc:nextval:" + CLUSTER, "SELECT client_address FROM nextval.nodes")
                        .get(0);
        try (ClientRelay relay =
                new ClientRelay(Integer.parseInt(address.replaceFirst(".*:", "")))) {
            connection.close();
            connection = open("127.0.0.1:" + relay.port() + "&nextval.retryTimeout=20000");
            Numbers.run(connection, GLOBAL);

            relay.mode(ClientRelay.Mode.CUT);
            try (Statement statement = connection.createStatement()) {
                statement.setQueryTimeout(1);
                assertThatThrownBy(() -> statement.execute("SELECT lastval()"))
                        .hasFieldOrPropertyWithValue("SQLState", "57014");
            }
            Numbers.run(connection, "DISCARD ALL");

            assertFails("SELECT lastval()", "55000");
        }
    }
}
