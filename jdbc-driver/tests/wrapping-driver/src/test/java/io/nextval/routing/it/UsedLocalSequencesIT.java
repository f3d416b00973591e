package io.nextval.routing.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.postgres.PostgresServer;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** A global sequence must not repeat the numbers of the database's sequence of the same name. */
@Timeout(120)
final class UsedLocalSequencesIT {
    private static final String DRAW = "SELECT nextval('s')";

    private static EmbeddedPostgres postgres;
    private static Connection node;
    private static Connection database;
    private static String cluster;
    private static int urls;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException, SQLException {
        postgres = PostgresServer.start();
        database = postgres.getPostgresDatabase().getConnection();
        Numbers.run(database, "CREATE TABLE t (id bigint)", "CREATE USER app");
        Numbers.run(database, "GRANT ALL ON t TO app", "CREATE SCHEMA tenant");
        cluster = "embedded:" + directory.resolve("node");
        node = DriverManager.getConnection("jdbc:nextval:" + cluster);
    }

    @AfterAll
    static void stop() throws IOException, SQLException {
        node.close();
        database.close();
        postgres.close();
    }

    /** Each test gets a new URL, because the driver checks only a URL's first draw. */
    @BeforeEach
    void clear() throws SQLException {
        Numbers.run(database, "TRUNCATE t", "DROP SEQUENCE IF EXISTS s, tenant.s");
        Numbers.run(node, "DROP SEQUENCE IF EXISTS s");
        urls++;
    }

    private static Connection open(String user, String cluster, String more) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:nextval:postgresql://localhost:%d/postgres?user=%s&ApplicationName=a%d&nextval.cluster=%s&nextval.sequences=s%s"
                        .formatted(postgres.getPort(), user, urls, cluster, more));
    }

    private static Connection open() throws SQLException {
        return open("postgres", cluster, "");
    }

    private static void useLocally(String name) throws SQLException {
        Numbers.run(database, "CREATE SEQUENCE " + name, "SELECT setval('" + name + "', 500)");
    }

    private static void assertRefused(Connection connection, String sql) {
        assertThatThrownBy(() -> Numbers.run(connection, sql))
                .hasFieldOrPropertyWithValue("SQLState", "0AX00")
                .hasMessageContainingAll(
                        "has reached", "nextval import", "nextval.ignoreLocalSequences=s");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                DRAW,
                "SELECT nextval('public.s') FROM generate_series(1, 3)",
                "SELECT number_for('s', 'key')",
                "INSERT INTO t VALUES (nextval('s'))"
            })
    void refusesTheFirstDrawUntilTheClusterIsAhead(String sql) throws SQLException {
        useLocally("s");
        Numbers.run(node, "CREATE SEQUENCE s START 500");
        try (Connection connection = open()) {
            assertRefused(connection, sql);
            assertRefused(connection, sql);
            assertThat(Numbers.of(node, DRAW)).containsExactly(500L);

            Numbers.run(connection, sql);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    # the local sequence | and then | the cluster's | and then | refused
                    START 1000 | SELECT 1 | START 1 | SELECT 1 | false
                    START 1 | SELECT setval('s', 500) | START 501 | SELECT 1 | false
                    START 1 | SELECT setval('s', 501, false) | START 501 | SELECT 1 | false
                    START 1 | SELECT setval('s', 501, false) | START 500 | SELECT 1 | true
                    START 1 | SELECT setval('s', 500) | START 1 | SELECT setval('s', 501, false) | false
                    START 1 | SELECT setval('s', 500) | START 1 | SELECT setval('s', 500, false) | true
                    AS integer | SELECT setval('s', 2147483647) | START 1 | SELECT 1 | false
                    INCREMENT -1 | SELECT setval('s', -9223372036854775808) | INCREMENT -1 | SELECT 1 | false
                    MAXVALUE 999 | SELECT setval('s', 999) | MAXVALUE 999 | SELECT setval('s', 501, false) | false
                    MAXVALUE 999 | SELECT setval('s', 999) | MAXVALUE 999 | SELECT 1 | true
                    INCREMENT 50 | SELECT setval('s', 501) | INCREMENT 50 | ALTER SEQUENCE s RESTART 551 | false
                    INCREMENT 50 | SELECT setval('s', 501) | INCREMENT 50 START 501 | SELECT 1 | true
                    MAXVALUE 998 | SELECT setval('s', 998) | START 1000 | SELECT 1 | false
                    MAXVALUE 2349 | SELECT setval('s', 2349) | START 1000 | SELECT setval('s', 2349) | false
                    START 1 | ALTER SEQUENCE s RESTART 20002 | START 1000 MAXVALUE 20000 | SELECT 1 | false
                    START 1 | SELECT setval('s', 500) | MAXVALUE 999 CYCLE | SELECT 1 | false
                    INCREMENT -1 | SELECT setval('s', -500) | INCREMENT -1 | SELECT 1 | true
                    INCREMENT -1 | SELECT setval('s', -500) | INCREMENT -1 START -501 | SELECT 1 | false
                    INCREMENT -1 | SELECT setval('s', -500) | START 1 | SELECT 1 | false
                    START 1 | SELECT setval('s', 500) | INCREMENT -1 | SELECT 1 | false
                    """)
    void refusesOnlyIfTheClusterWouldRepeatANumber(
            String local, String locally, String global, String globally, boolean refused)
            throws SQLException {
        Numbers.run(database, "CREATE SEQUENCE s " + local, locally);
        Numbers.run(node, "CREATE SEQUENCE s " + global, globally);
        try (Connection connection = open()) {
            if (refused) {
                assertRefused(connection, DRAW);
            } else {
                assertThat(Numbers.of(connection, DRAW)).hasSize(1);
            }
        }
    }

    @Test
    void refusesToCreateASequenceThatStartsAmongTheUsedNumbers() throws SQLException {
        useLocally("s");
        try (Connection connection = open()) {
            assertRefused(connection, "create sequence s start with 1 increment by 50");
            assertRefused(connection, "CREATE SEQUENCE IF NOT EXISTS public.s MINVALUE 500");
            assertThat(Numbers.of(node, "SELECT count(*) FROM nextval.sequences"))
                    .containsExactly(0L);

            Numbers.run(connection, "CREATE SEQUENCE s START WITH 501");
            Numbers.run(connection, "CREATE SEQUENCE IF NOT EXISTS s");
            assertThat(Numbers.of(connection, DRAW)).containsExactly(501L);
        }
    }

    @Test
    void refusesToCreateASequenceThatTheDatabaseHasUsedUp() throws SQLException {
        Numbers.run(database, "CREATE SEQUENCE s AS integer", "SELECT setval('s', 2147483647)");
        try (Connection connection = open()) {
            assertRefused(connection, "CREATE SEQUENCE s");
        }
    }

    @Test
    void theUrlCanIgnoreTheLocalSequenceAndANodeInMemoryDoes() throws SQLException {
        useLocally("s");
        try (Connection told = open("postgres", cluster, "&nextval.ignoreLocalSequences=s");
                Connection ofTests = open("postgres", "mem:UsedLocalSequencesIT", "")) {
            for (Connection connection : new Connection[] {told, ofTests}) {
                Numbers.run(connection, "CREATE SEQUENCE s");
                assertThat(Numbers.of(connection, DRAW)).containsExactly(1L);
            }
        }
    }

    @Test
    void readsOnlyTheSequenceThatTheStatementNames() throws SQLException {
        useLocally("tenant.s");
        Numbers.run(node, "CREATE SEQUENCE s");
        try (Connection connection = open()) {
            assertThat(Numbers.of(connection, DRAW)).containsExactly(1L);
            assertRefused(connection, "SELECT nextval('tenant.s')");
            connection.setSchema("tenant");
            assertRefused(connection, DRAW);
        }
    }

    @Test
    void doesNotStopAnApplicationThatHasDrawn() throws SQLException {
        Numbers.run(node, "CREATE SEQUENCE s");
        try (Connection first = open()) {
            Numbers.run(first, DRAW);
        }
        useLocally("s");
        try (Connection second = open()) {
            assertThat(Numbers.of(second, DRAW)).containsExactly(2L);
        }
    }

    @Test
    void keepsTheTransactionWhetherItRefusesOrCannotRead() throws SQLException {
        useLocally("s");
        useLocally("tenant.s");
        Numbers.run(database, "GRANT USAGE ON s TO app");
        Numbers.run(node, "CREATE SEQUENCE s");
        try (Connection connection = open("app", cluster, "")) {
            connection.setAutoCommit(false);
            Numbers.run(connection, "INSERT INTO t VALUES (0)");
            assertRefused(connection, DRAW);
            Numbers.run(connection, "INSERT INTO t VALUES (nextval('tenant.s'))");
            Numbers.run(database, "REVOKE USAGE ON s FROM app");
            Numbers.run(connection, "INSERT INTO t VALUES (nextval('public.s'))");
            connection.commit();
        }
        assertThat(Numbers.of(database, "SELECT id FROM t")).containsExactly(0L, 1L, 2L);
    }

    @Test
    void readsTheSequencesOfH2() throws SQLException {
        Numbers.run(node, "CREATE SEQUENCE s");
        try (Connection h2 = DriverManager.getConnection("jdbc:h2:mem:used");
                Connection connection =
                        DriverManager.getConnection(
                                "jdbc:nextval:h2:mem:used;nextval.sequences=s;nextval.cluster="
                                        + cluster)) {
            Numbers.run(h2, "CREATE SEQUENCE s", "SELECT NEXT VALUE FOR s");
            assertRefused(connection, "SELECT NEXT VALUE FOR s");
            Numbers.run(node, DRAW);
            assertThat(Numbers.of(connection, "SELECT NEXT VALUE FOR s")).containsExactly(2L);
        }
    }
}
