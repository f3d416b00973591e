package io.nextval.routing.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.postgres.PostgresServer;
import io.nextval.testkit.Sql;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** A sequence with {@code CACHE n ORDER} that two PostgreSQL databases share. */
@Timeout(120)
final class OrderedShardsIT {
    private static final String CLUSTER = "mem:OrderedShardsIT";
    private static final String CREATE = "CREATE SEQUENCE orders CACHE 1000 ORDER";
    private static final String DRAW = "SELECT nextval('orders')";

    private static EmbeddedPostgres postgres;
    private static Connection node;
    private Connection east;
    private Connection west;

    @BeforeAll
    static void start() throws IOException, SQLException {
        postgres = PostgresServer.start();
        node = DriverManager.getConnection("jdbc:nextval:" + CLUSTER);
        for (String shard : List.of("east", "west")) {
            Sql.execute(postgres.getJdbcUrl("postgres", "postgres"), "CREATE DATABASE " + shard);
            Sql.execute(postgres.getJdbcUrl("postgres", shard), "CREATE TABLE t (id bigint)");
        }
    }

    @AfterAll
    static void stop() throws IOException, SQLException {
        node.close();
        postgres.close();
    }

    @BeforeEach
    void connect() throws SQLException {
        Numbers.run(node, "DROP SEQUENCE IF EXISTS orders");
        east = open("east");
        west = open("west");
    }

    @AfterEach
    void close() throws SQLException {
        east.close();
        west.close();
    }

    private static Connection open(String shard) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:nextval:postgresql://localhost:%d/%s?user=postgres&nextval.sequences=orders&nextval.owner=false&nextval.cluster=%s"
                        .formatted(postgres.getPort(), shard, CLUSTER));
    }

    @Test
    void bothShardsRunTheMigrationAndInsertInOneOrder() throws SQLException {
        String insert = "INSERT INTO t VALUES (nextval('orders')) RETURNING id";
        Numbers.run(east, CREATE);
        assertThat(Numbers.of(east, insert)).containsExactly(1L);
        Numbers.run(west, CREATE);

        for (long id = 2; id <= 100; id++) {
            assertThat(Numbers.of(id % 2 == 0 ? west : east, insert)).containsExactly(id);
        }

        assertThat(Numbers.of(east, "SELECT currval('orders')")).containsExactly(99L);
        assertThat(Numbers.of(west, "SELECT currval('orders')")).containsExactly(100L);
        assertThat(Numbers.of(east, "SELECT last_value FROM orders")).containsExactly(100L);
        assertThat(kind()).containsExactly("ordered");
    }

    @ParameterizedTest
    @CsvSource({
        "CACHE 1000 ORDER, '', ordered",
        "CACHE 1000 ORDER, CACHE 1, ordered",
        "'', CACHE 1000 ORDER, strict"
    })
    void aRepeatedCreateKeepsTheKind(String first, String second, String kind) throws SQLException {
        Numbers.run(east, "CREATE SEQUENCE orders " + first);
        Numbers.run(west, "CREATE SEQUENCE orders " + second);
        assertThat(kind()).containsExactly(kind);
    }

    @ParameterizedTest
    @CsvSource({
        "CACHE 1000 ORDER, CACHE 20 ORDER",
        "CACHE 1000 ORDER, CACHE 1000",
        "CACHE 1000 ORDER, INCREMENT BY 50",
        "CACHE 1000, CACHE 1000 ORDER",
        "CACHE 1000 ORDER, NO CACHE ORDER",
        "CACHE 20, NO CACHE ORDER",
        "CACHE 20, ''"
    })
    void aRepeatedCreateThatNamesOtherOptionsFails(String first, String second)
            throws SQLException {
        Numbers.run(east, "CREATE SEQUENCE orders " + first);
        assertThatThrownBy(() -> Numbers.run(west, "CREATE SEQUENCE orders " + second))
                .hasFieldOrPropertyWithValue("SQLState", "42P07")
                .hasMessageContaining("with another definition");
    }

    @Test
    void setvalMovesForwardInsideTheLeadersBlockButNotBack() throws SQLException {
        Numbers.run(east, CREATE, DRAW, DRAW, DRAW);

        Numbers.run(west, "SELECT setval('orders', 10)");
        assertThat(Numbers.of(east, DRAW)).containsExactly(11L);
        assertThat(Numbers.of(west, DRAW)).containsExactly(12L);

        try (Statement statement = west.createStatement()) {
            statement.execute("SELECT setval('orders', 11)");
            assertThat(statement.getWarnings().getSQLState()).isEqualTo("01NV1");
        }
        assertThat(Numbers.of(east, DRAW)).containsExactly(13L);
    }

    private static List<String> kind() throws SQLException {
        return Sql.rows("jdbc:nextval:" + CLUSTER, "SELECT strictness FROM nextval.sequences");
    }
}
