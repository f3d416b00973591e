package io.nextval.integrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;

/** A PostgreSQL that has, or had, sequences of its own with the names that the URL lists. */
@Timeout(60)
final class ListedNamesIT {
    private static final String CLUSTER = "mem:ListedNamesIT";
    private static final String NODE = "jdbc:nextval:" + CLUSTER;

    @RegisterExtension static final Postgres POSTGRES = new Postgres("listed_names");

    private Connection connection;

    @BeforeEach
    void connect() throws SQLException {
        POSTGRES.execute(
                "DROP TABLE IF EXISTS t, parcels",
                "DROP SEQUENCE IF EXISTS local, orders, parcels_id_seq",
                "CREATE TABLE t (name text, nextval bigint)",
                "INSERT INTO t VALUES ('orders', 17)",
                "CREATE SEQUENCE local");
        connection = DriverManager.getConnection(POSTGRES.wrappedUrl(CLUSTER, "orders,parcels_*"));
        execute(
                "DROP SEQUENCE IF EXISTS orders, parcels_id_seq",
                "CREATE SEQUENCE orders START 100",
                "CREATE SEQUENCE parcels_id_seq");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private void execute(String... texts) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String sql : texts) {
                statement.execute(sql);
            }
        }
    }

    private List<Long> numbers(String sql) throws SQLException {
        return Sql.numbers(connection, sql);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noFormReachesTheDatabasesOwnSequence(boolean isThere) throws SQLException {
        POSTGRES.execute(isThere ? "CREATE SEQUENCE orders" : "SELECT 1");
        long expected = 100;
        for (String call :
                List.of(
                        "nextval(('orders'))",
                        "\"nextval\"('orders')",
                        "pg_catalog.\"nextval\"('orders'::regclass)",
                        "nextval(U&'\\006frders')",
                        "nextval($$orders$$)",
                        "nextval('or' || 'ders')")) {
            assertThat(numbers("SELECT " + call)).as(call).containsExactly(expected++);
        }
        assertThat(numbers("SELECT last_value FROM orders")).containsExactly(105L);
        for (String sql :
                List.of(
                        "SELECT nextval(name::regclass) FROM t",
                        "SELECT nextval(lower('ORDERS'))",
                        "SELECT setval(oid, 500) FROM pg_class WHERE relname = 'orders'",
                        "DO $$ BEGIN PERFORM setval('orders', 500); END $$",
                        "DO $$ BEGIN EXECUTE 'ALTER SEQUENCE orders RESTART'; END $$",
                        "CREATE FUNCTION new_order() RETURNS bigint LANGUAGE sql"
                                + " AS $$ SELECT nextval('orders') $$",
                        "PREPARE new_order AS SELECT nextval('orders')",
                        "SELECT 1; ALTER SEQUENCE orders RESTART")) {
            assertThatThrownBy(() -> execute(sql))
                    .as(sql)
                    .isInstanceOf(SQLFeatureNotSupportedException.class)
                    .hasFieldOrPropertyWithValue("SQLState", "0AX00");
        }
        assertThat(Sql.numbers(NODE, "SELECT nextval('orders')")).containsExactly(106L);
    }

    @Test
    void similarNamesReachTheDatabase() throws SQLException {
        assertThat(numbers("SELECT o.nextval FROM t o WHERE o.name = 'orders'"))
                .containsExactly(17L);
        execute(
                "DO $$ BEGIN PERFORM setval('local', 9); END $$",
                "INSERT INTO t VALUES ('SELECT nextval(''orders'')')",
                "CREATE OR REPLACE FUNCTION next_local(kind text) RETURNS bigint LANGUAGE sql"
                        + " AS $$ SELECT nextval('lo' || kind) $$");
        assertThat(numbers("SELECT next_local('cal')")).containsExactly(10L);
    }

    /** The statements that follow an import of rows with their ids. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT nextval('parcels_id_seq')",
                "ALTER SEQUENCE parcels_id_seq RENAME TO old_ids",
                "DROP SEQUENCE parcels_id_seq CASCADE"
            })
    void aSerialColumnUsesTheClustersSequenceRegardlessOfTheLocalOne(String before)
            throws SQLException {
        POSTGRES.execute(
                "CREATE TABLE parcels (id serial PRIMARY KEY)",
                "INSERT INTO parcels SELECT generate_series(1, 500)",
                "DROP TABLE IF EXISTS others",
                "CREATE TABLE others (id serial PRIMARY KEY)",
                before);
        for (String table : List.of("parcels", "others")) {
            String set =
                    "SELECT setval(pg_get_serial_sequence('"
                            + table
                            + "', 'id'), coalesce(max(id), 1), max(id) IS NOT NULL) FROM parcels";
            assertThat(numbers(set)).containsExactly(500L);
            assertThat(numbers("SELECT nextval('" + table + "_id_seq')")).containsExactly(501L);
        }
        assertThat(Sql.numbers(NODE, "SELECT nextval('parcels_id_seq')")).containsExactly(502L);
        POSTGRES.execute("DROP TABLE others");
    }

    @Test
    void reportsOnceWhichColumnsTheDatabaseStillFills() throws SQLException {
        POSTGRES.execute(
                "CREATE TABLE parcels (id serial PRIMARY KEY)", "CREATE SEQUENCE \"Orders\"");
        String url = POSTGRES.wrappedUrl(CLUSTER, "orders,parcels_id_seq");
        Logger log = Logger.getLogger("io.nextval.routing");
        List<String> logged = new ArrayList<>();
        log.setFilter(line -> !logged.add(line.getMessage()));
        try (Connection first = DriverManager.getConnection(url);
                Connection second = DriverManager.getConnection(url)) {
            assertThat(first.getWarnings().getMessage())
                    .contains(
                            "public.parcels.id (parcels_id_seq)", "disable the database's sequence")
                    .doesNotContain("local", "Orders");
            assertThat(logged).containsExactly(first.getWarnings().getMessage());
            first.clearWarnings();
            assertThat((Object) first.getWarnings()).isNull();
            assertThat((Object) second.getWarnings()).isNull();
        } finally {
            log.setFilter(null);
            POSTGRES.execute("DROP SEQUENCE \"Orders\"");
        }
    }

    @Test
    void connectsAUserWhoCannotReadTheCatalog() throws SQLException {
        POSTGRES.execute(
                "CREATE SEQUENCE orders",
                "DROP ROLE IF EXISTS clerk",
                "CREATE ROLE clerk LOGIN",
                "REVOKE SELECT ON pg_catalog.pg_class FROM PUBLIC");
        String url = POSTGRES.wrappedUrl(CLUSTER, "orders").replace("=postgres&", "=clerk&");
        try (Connection clerk = DriverManager.getConnection(url)) {
            assertThat((Object) clerk.getWarnings()).isNull();
            assertThat(Sql.numbers(clerk, "SELECT nextval('orders')")).containsExactly(100L);
            assertThat(Sql.numbers(clerk, "SELECT 1")).containsExactly(1L);
        } finally {
            POSTGRES.execute("GRANT SELECT ON pg_catalog.pg_class TO PUBLIC", "DROP ROLE clerk");
        }
    }
}
