package io.nextval.routing.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.postgres.PostgresServer;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.postgresql.PGConnection;

import java.io.IOException;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.sql.Types;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;

/** Each kind of statement, run against a real PostgreSQL and a node. */
@Timeout(120)
final class PostgresIT {
    private static final String CLUSTER = "mem:RoutingPostgresIT";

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
        connection = open();
        Numbers.run(
                connection,
                "DROP TABLE IF EXISTS t",
                "DROP SEQUENCE IF EXISTS local",
                "DROP SEQUENCE IF EXISTS orders, lines",
                "CREATE TABLE t (id bigint PRIMARY KEY, name text, n bigint)",
                "CREATE SEQUENCE local START 5",
                "CREATE SEQUENCE orders START WITH 100",
                "CREATE SEQUENCE lines START WITH 1000 INCREMENT BY 10");
    }

    private static Connection open() throws SQLException {
        return DriverManager.getConnection(url());
    }

    private void allowDrawsInUpdates() throws SQLException {
        connection.close();
        String unordered = "&nextval.reserveSequences=orders&nextval.reserveTime=0";
        connection = DriverManager.getConnection(url() + unordered);
    }

    private static String url() {
        return "jdbc:nextval:postgresql://localhost:"
                + postgres.getPort()
                + "/postgres?user=postgres&nextval.cluster="
                + CLUSTER
                + "&nextval.sequences=orders,lines";
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @Test
    void standaloneFormsComeFromTheCluster() throws SQLException {
        assertThat(Numbers.of(connection, "SELECT nextval('orders')")).containsExactly(100L);
        assertThat(Numbers.of(connection, "SELECT NEXT VALUE FOR orders")).containsExactly(101L);
        assertThat(Numbers.of(connection, "SELECT orders.nextval FROM dual")).containsExactly(102L);
        assertThat(Numbers.of(connection, "VALUES NEXT VALUE FOR orders")).containsExactly(103L);
        assertThat(Numbers.of(connection, "CALL NEXT VALUE FOR orders")).containsExactly(104L);
        assertThat(Numbers.of(connection, "SELECT nextval('orders') FROM generate_series(1, 3)"))
                .containsExactly(105L, 106L, 107L);
        assertThat(Numbers.of(connection, "SELECT nextval('local')")).containsExactly(5L);
        assertThat(Numbers.of(node, "SELECT nextval('orders')")).containsExactly(108L);
    }

    @Test
    void ebeansQueryComesFromTheCluster() throws SQLException {
        String query =
                "select nextval('orders'), s.generate_series from (select generate_series from generate_series(1,3) ) as s";
        assertThat(Numbers.of(connection, query)).containsExactly(100L, 101L, 102L);
    }

    @Test
    void setvalTakesItsArgumentFromTheDatabase() throws SQLException {
        Numbers.run(connection, "INSERT INTO t VALUES (7000)");
        assertThat(Numbers.of(connection, "SELECT setval('orders', (SELECT max(id) FROM t))"))
                .containsExactly(7000L);
        assertThat(Numbers.of(connection, "SELECT nextval('orders')")).containsExactly(7001L);
        assertThat(Numbers.of(connection, "SELECT setval('orders', 300, false)"))
                .containsExactly(300L);
        Numbers.run(connection, "DELETE FROM t");
        Numbers.of(connection, "SELECT setval('orders', max(id)) FROM t");
        assertThat(Numbers.of(connection, "SELECT nextval('orders')")).containsExactly(300L);
    }

    @Test
    void parameterIndexesSkipTheInsertedNumbers() throws SQLException {
        try (PreparedStatement insert =
                connection.prepareStatement(
                        "INSERT INTO t (name, id, n) VALUES (?, nextval('orders'), ?),"
                                + " (?, nextval('orders'), nextval('lines')) RETURNING id, n")) {
            ParameterMetaData parameters = insert.getParameterMetaData();
            assertThat(parameters.getParameterCount()).isEqualTo(3);
            assertThat(parameters.getParameterTypeName(2)).isEqualTo("int8");
            insert.setString(1, "'?'");
            insert.setLong(2, 5);
            insert.setCharacterStream(3, new StringReader("read"));
            try (ResultSet rows = insert.executeQuery()) {
                assertThat(rows.getStatement()).isSameAs(insert);
                assertThat(rows.next()).isTrue();
                assertThat(rows.getLong(1)).isEqualTo(100);
                assertThat(rows.getLong(2)).isEqualTo(5);
                assertThat(rows.next()).isTrue();
                assertThat(rows.getLong(1)).isEqualTo(101);
                assertThat(rows.getLong(2)).isEqualTo(1000);
            }
            assertThatThrownBy(() -> insert.setLong(4, 1))
                    .hasMessageContaining("there is no parameter 4")
                    .hasFieldOrPropertyWithValue("SQLState", "22023");
        }
    }

    @Test
    void aBatchHasOneNumberForEachRowAndReturnsItsKeys() throws SQLException {
        try (PreparedStatement insert =
                connection.prepareStatement(
                        "INSERT INTO t (id, name) VALUES (nextval('orders'), ?)",
                        Statement.RETURN_GENERATED_KEYS)) {
            for (String name : List.of("a", "b", "c")) {
                insert.setString(1, name);
                insert.addBatch();
            }
            assertThat(insert.executeBatch()).containsExactly(1, 1, 1);
            try (ResultSet keys = insert.getGeneratedKeys()) {
                assertThat(Numbers.of(keys)).containsExactly(100L, 101L, 102L);
            }
            assertThat(insert.executeBatch()).isEmpty();
            assertThat(insert.executeUpdate()).isEqualTo(1);
        }
        try (Statement rows = connection.createStatement();
                ResultSet names = rows.executeQuery("SELECT name FROM t ORDER BY id")) {
            assertThat(Numbers.texts(names, "name")).containsExactly("a", "b", "c", "c");
        }
    }

    @Test
    void plainStatementsGetTheirNumbersInTheText() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            assertThat(
                            statement.executeUpdate(
                                    "INSERT INTO t (id, name) VALUES (nextval('orders'), 'a')",
                                    new String[] {"id"}))
                    .isEqualTo(1);
            try (ResultSet keys = statement.getGeneratedKeys()) {
                assertThat(keys.getStatement()).isSameAs(statement);
                assertThat(Numbers.of(keys)).containsExactly(100L);
            }
            statement.addBatch("INSERT INTO t (id) VALUES (nextval('orders'))");
            statement.addBatch("INSERT INTO t (id) VALUES (nextval('local'))");
            assertThat(statement.executeBatch()).containsExactly(1, 1);
            assertThat(statement.execute("SELECT nextval('orders'), nextval('local')")).isTrue();
            try (ResultSet row = statement.getResultSet()) {
                assertThat(row.next()).isTrue();
                assertThat(row.getLong("nextval")).isEqualTo(102);
                assertThat(row.getLong(2)).isEqualTo(6);
            }
        }
    }

    @Test
    void aSingleRowUpdateSucceedsAndAMultiRowUpdateIsRolledBack() throws SQLException {
        allowDrawsInUpdates();
        Numbers.run(connection, "INSERT INTO t VALUES (1), (2)");
        try (PreparedStatement update =
                connection.prepareStatement("UPDATE t SET n = nextval('orders') WHERE id = ?")) {
            update.setLong(1, 1);
            assertThat(update.executeUpdate()).isEqualTo(1);
            assertThat(update.execute()).isFalse();
            assertThat(update.getUpdateCount()).isEqualTo(1);
        }
        assertThat(Numbers.of(connection, "SELECT n FROM t WHERE id = 1")).containsExactly(101L);
        for (boolean autoCommit : new boolean[] {true, false}) {
            connection.setAutoCommit(autoCommit);
            assertThatThrownBy(() -> Numbers.run(connection, "UPDATE t SET n = nextval('orders')"))
                    .isInstanceOf(SQLFeatureNotSupportedException.class)
                    .hasMessageContaining("2 rows the same number")
                    .hasFieldOrPropertyWithValue("SQLState", "0AX00");
            assertThat(Numbers.of(connection, "SELECT count(n) FROM t")).containsExactly(1L);
            assertThat(connection.getAutoCommit()).isEqualTo(autoCommit);
        }
        connection.rollback();
    }

    @Test
    void rejectsASetReturningFunctionNextToACall() throws SQLException {
        Numbers.run(
                connection,
                "CREATE TEMP TABLE u (id bigint, name text)",
                "CREATE OR REPLACE FUNCTION pairs(text) RETURNS SETOF text"
                        + " LANGUAGE sql AS 'SELECT $1 UNION ALL SELECT $1'");
        for (boolean autoCommit : new boolean[] {true, false}) {
            connection.setAutoCommit(autoCommit);
            for (String sql :
                    List.of(
                            "INSERT INTO u SELECT nextval('orders'), unnest(ARRAY['a', 'b'])",
                            "INSERT INTO u VALUES (nextval('orders'), unnest(ARRAY['a', 'b']))",
                            "INSERT INTO u VALUES (nextval('orders'), upper(pairs('a')))"
                                    + " RETURNING id",
                            "SELECT nextval('orders'), generate_series(1, 3)")) {
                assertSeveralRows(() -> Numbers.run(connection, sql));
                try (PreparedStatement prepared = connection.prepareStatement(sql)) {
                    assertSeveralRows(prepared::execute);
                    prepared.addBatch();
                    assertThatThrownBy(prepared::executeBatch)
                            .hasFieldOrPropertyWithValue("SQLState", "0AX00");
                }
            }
            assertThat(Numbers.of(connection, "SELECT id FROM u")).isEmpty();
        }
        connection.commit();
        assertThat(Numbers.of(node, "SELECT nextval('orders')")).containsExactly(100L);
    }

    @Test
    void acceptsAScalarFunctionNextToACall() throws SQLException {
        String insert = "INSERT INTO t (id, name) VALUES (nextval('orders'), pg_catalog.md5('a'))";
        Numbers.run(connection, insert);
        assertThat(Numbers.of(connection, insert + " RETURNING id")).containsExactly(101L);
        assertThat(Numbers.of(connection, "SELECT nextval('orders'), length('a')"))
                .containsExactly(102L);
        String url = url() + "&reWriteBatchedInserts=true";
        try (Connection rewriting = DriverManager.getConnection(url);
                PreparedStatement batch =
                        rewriting.prepareStatement(
                                "INSERT INTO t (id, name) VALUES (nextval('orders'), md5(?))")) {
            for (int i = 0; i < 3; i++) {
                batch.setString(1, "it");
                batch.addBatch();
            }
            assertThat(batch.executeBatch()).hasSize(3);
        }
        assertThat(Numbers.of(connection, "SELECT id FROM t ORDER BY id"))
                .containsExactly(100L, 101L, 103L, 104L, 105L);
    }

    private static void assertSeveralRows(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOf(SQLFeatureNotSupportedException.class)
                .hasMessageMatching("(?s).*(rows|rows that would all get) the same number.*")
                .hasFieldOrPropertyWithValue("SQLState", "0AX00");
    }

    @Test
    void anUpdateReturnsTheNumberOfItsRow() throws SQLException {
        allowDrawsInUpdates();
        Numbers.run(connection, "INSERT INTO t VALUES (1), (2)");
        for (boolean autoCommit : new boolean[] {true, false}) {
            connection.setAutoCommit(autoCommit);
            String update = "UPDATE t SET n = nextval('orders') WHERE id <= ? RETURNING n, id";
            try (PreparedStatement statement = connection.prepareStatement(update)) {
                statement.setFetchSize(1);
                statement.setLong(1, 1);
                try (ResultSet rows = statement.executeQuery()) {
                    assertThat(rows.isBeforeFirst()).isTrue();
                    assertThat(rows.next()).isTrue();
                    assertThat(rows.getLong("id")).isEqualTo(1);
                    assertThat(rows.next()).isFalse();
                }
                assertThat(statement.execute()).isTrue();
                try (ResultSet rows = statement.getResultSet()) {
                    assertThat(Numbers.of(rows)).hasSize(1);
                }
                statement.setLong(1, 0);
                try (ResultSet rows = statement.executeQuery()) {
                    assertThat(Numbers.of(rows)).isEmpty();
                }
                statement.setLong(1, 2);
                assertSeveralRows(statement::executeQuery);
            }
            assertThat(Numbers.of(connection, update.replace("?", "1")))
                    .isEqualTo(Numbers.of(connection, "SELECT n FROM t WHERE id = 1"));
            assertThat(Numbers.of(connection, "SELECT count(n) FROM t")).containsExactly(1L);
        }
        connection.commit();
    }

    /** Each open savepoint is a nested transaction, which holds a lock on its own id. */
    @Test
    void updatesLeaveNoSavepointsInATransaction() throws SQLException {
        allowDrawsInUpdates();
        Numbers.run(connection, "INSERT INTO t VALUES (1), (2)");
        connection.setAutoCommit(false);
        for (int i = 0; i < 5; i++) {
            Numbers.run(connection, "UPDATE t SET n = nextval('orders') WHERE id = 1");
            assertSeveralRows(() -> Numbers.run(connection, "UPDATE t SET n = nextval('orders')"));
        }
        assertThat(
                        Numbers.of(
                                connection,
                                "SELECT count(*) FROM pg_locks WHERE locktype = 'transactionid'"
                                        + " AND pid = pg_backend_pid()"))
                .containsExactly(1L);
        connection.rollback();
    }

    @Test
    void aClosedConnectionDrawsNothing() throws SQLException {
        for (boolean used : new boolean[] {false, true}) {
            Connection closed = open();
            if (used) {
                Numbers.of(closed, "SELECT nextval('orders')");
            }
            PreparedStatement before = closed.prepareStatement("SELECT nextval('orders')");
            Connection unused = open();
            for (Connection each : List.of(closed, unused)) {
                each.close();
                assertThatThrownBy(() -> each.prepareStatement("SELECT nextval('orders')"))
                        .hasFieldOrPropertyWithValue("SQLState", "08003");
            }
            assertThatThrownBy(before::executeQuery)
                    .hasFieldOrPropertyWithValue("SQLState", "08003");
        }
        assertThat(Numbers.of(connection, "SELECT nextval('orders')")).containsExactly(101L);
    }

    /** The driver cannot intercept a column default, so it draws from the local sequence. */
    @Test
    void aColumnsDefaultDrawsFromTheDatabase() throws SQLException {
        Numbers.run(
                connection,
                "CREATE TEMP TABLE u (id serial, name text)",
                "INSERT INTO u (name) VALUES ('a'), ('b')",
                "INSERT INTO u (id, name) VALUES (nextval('orders'), 'c')");
        assertThat(Numbers.of(connection, "SELECT id FROM u ORDER BY name"))
                .containsExactly(1L, 2L, 100L);
        assertThat(Numbers.of(node, "SELECT nextval('orders')")).containsExactly(101L);
    }

    @Test
    void aNumberIsNotGivenBackByARollback() throws SQLException {
        connection.setAutoCommit(false);
        Numbers.run(connection, "INSERT INTO t VALUES (nextval('orders'))");
        connection.rollback();
        Numbers.run(connection, "INSERT INTO t VALUES (nextval('orders'))");
        connection.commit();
        assertThat(Numbers.of(connection, "SELECT id FROM t")).containsExactly(101L);
    }

    @Test
    void aRejectedStatementDoesNotAbortTheTransaction() throws SQLException {
        connection.setAutoCommit(false);
        Numbers.run(connection, "INSERT INTO t VALUES (1)");
        for (String sql :
                List.of(
                        "INSERT INTO t SELECT nextval('orders') FROM t",
                        "CREATE TABLE u (id bigint DEFAULT nextval('orders'))",
                        "DROP SEQUENCE orders, local",
                        "DELETE FROM t WHERE id = nextval('orders')")) {
            assertThatThrownBy(() -> Numbers.run(connection, sql))
                    .isInstanceOf(SQLFeatureNotSupportedException.class)
                    .hasFieldOrPropertyWithValue("SQLState", "0AX00");
        }
        connection.commit();
        assertThat(Numbers.of(connection, "SELECT count(*) FROM t")).containsExactly(1L);
    }

    @Test
    void aNameInAParameterMustBeLocal() throws SQLException {
        try (PreparedStatement next = connection.prepareStatement("SELECT nextval(?::regclass)")) {
            next.setString(1, "local");
            try (ResultSet row = next.executeQuery()) {
                assertThat(Numbers.of(row)).containsExactly(5L);
            }
            for (Object orders : List.of("public.orders", "\"Orders\"", 16_402L)) {
                assertThatThrownBy(() -> next.setObject(1, orders))
                        .hasMessageContaining(orders.toString())
                        .hasFieldOrPropertyWithValue("SQLState", "0AX00");
            }
        }
    }

    @Test
    void theCatalogListsLocalAndGlobalSequences() throws SQLException {
        try (PreparedStatement query =
                connection.prepareStatement(
                        "SELECT * FROM information_schema.sequences WHERE sequence_schema = ?")) {
            query.setString(1, "public");
            try (ResultSet rows = query.executeQuery()) {
                assertThat(Numbers.texts(rows, "sequence_name"))
                        .containsExactlyInAnyOrder("local", "orders", "lines");
            }
        }
        try (Statement statement = connection.createStatement();
                ResultSet rows =
                        statement.executeQuery(
                                "SELECT increment, sequence_name, sequence_catalog"
                                        + " FROM information_schema.sequences"
                                        + " WHERE sequence_name = 'lines'")) {
            assertThat(rows.next()).isTrue();
            assertThat(rows.getString("sequence_catalog")).isEqualTo(connection.getCatalog());
            assertThat(rows.getLong("increment")).isEqualTo(10);
            assertThat(rows.getLong(1)).isEqualTo(10);
            assertThat(rows.next()).isFalse();
        }
        try (ResultSet tables =
                connection
                        .getMetaData()
                        .getTables(null, "public", "%", new String[] {"SEQUENCE"})) {
            assertThat(Numbers.texts(tables, "TABLE_NAME"))
                    .containsExactlyInAnyOrder("local", "orders", "lines");
        }
    }

    @Test
    void proxiesReturnTheirParentsAndUnwrap() throws SQLException {
        DatabaseMetaData metaData = connection.getMetaData();
        assertThat(metaData.getConnection()).isSameAs(connection);
        assertThat(metaData.getURL()).startsWith("jdbc:postgresql:").doesNotContain("nextval");
        assertThat(metaData.getDatabaseProductName()).isEqualTo("PostgreSQL");
        assertThat(connection.isWrapperFor(PGConnection.class)).isTrue();
        assertThat(connection.unwrap(PGConnection.class).getBackendPID()).isPositive();
        assertThat(connection.unwrap(Connection.class)).isSameAs(connection);
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT nextval('orders')")) {
            assertThat(statement.getConnection()).isSameAs(connection);
            assertThat(row.getStatement()).isSameAs(statement);
            assertThat(row.getStatement().getConnection()).isSameAs(connection);
        }
        assertThatThrownBy(() -> Numbers.run(connection, "SELECT nonsense"))
                .isInstanceOf(org.postgresql.util.PSQLException.class);
        connection.close();
        assertThat(connection.isClosed()).isTrue();
        assertThat(connection.isValid(1)).isFalse();
    }

    @Test
    void aReadOnlyConnectionDrawsNothing() throws SQLException {
        connection.setReadOnly(true);
        assertThatThrownBy(() -> Numbers.of(connection, "SELECT nextval('orders')"))
                .hasFieldOrPropertyWithValue("SQLState", "25006");
    }

    /** PostgreSQL itself says which spellings are valid, and which text each stands for. */
    @Test
    void aTypedKeyIsTheTextThatPostgresPrints() throws SQLException {
        Numbers.run(connection, "CREATE SEQUENCE IF NOT EXISTS orders");
        Map<String, List<String>> samples =
                Map.of(
                        "uuid",
                                List.of(
                                        "{A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11}",
                                        "a0eebc999c0b4ef8bb6d6bb9bd380a11"),
                        "bigint", List.of(" +007 ", "-9223372036854775808"),
                        "bytea", List.of("\\x0A 1b", "a\\\\\\101\u00f6"));
        String letters = "-{} \t\\x0738fFg+.";
        long seed = 4711;
        Random random = new Random(seed);
        for (String type : List.of("uuid", "bigint", "bytea")) {
            int valid = 0;
            for (int i = 0; i < 200; i++) {
                StringBuilder text =
                        new StringBuilder(Objects.requireNonNull(samples.get(type)).get(i % 2));
                int at = random.nextInt(text.length());
                int letter = random.nextInt(letters.length());
                text.replace(
                        at,
                        at + random.nextInt(2),
                        letters.substring(letter, letter + random.nextInt(2)));
                String spelling = text.toString();
                if (type.equals("bigint") && spelling.contains("0x")) {
                    continue; // hexadecimal integers came with PostgreSQL 16; nodes follow 15
                }
                String printed = answer("SELECT ?::" + type + "::text", spelling);
                String number = answer("SELECT number_for('orders', ?::" + type + ")", spelling);
                String expected =
                        printed == null ? null : answer("SELECT number_for('orders', ?)", printed);
                assertThat(number).as("seed %d: %s '%s'", seed, type, spelling).isEqualTo(expected);
                valid += printed == null ? 0 : 1;
            }
            assertThat(valid).as("valid spellings of %s", type).isBetween(20, 180);
        }
    }

    /** The one value of a query, or null if its parameter is invalid. */
    private @Nullable String answer(String sql, Object parameter) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setObject(1, parameter);
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return row.getString(1);
            }
        } catch (SQLException e) {
            assertThat(e.getSQLState()).as(e.getMessage()).startsWith("22");
            return null;
        }
    }

    @Test
    void keysAndTheirWarningsPassThrough() throws SQLException {
        Numbers.run(
                connection,
                "DROP SEQUENCE IF EXISTS orders",
                "CREATE SEQUENCE orders WITH ACCOUNTS");
        UUID id = UUID.fromString("a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11");
        String literal = "SELECT number_for('orders', '" + id + "')";
        assertThat(Numbers.of(connection, literal)).containsExactly(1L);
        Numbers.run(node, "SELECT void('orders', 1, 'cancelled')");

        try (Statement statement = connection.createStatement();
                PreparedStatement ask =
                        connection.prepareStatement("SELECT number_for('orders', ?)")) {
            statement.execute(literal);
            assertThat((Throwable) statement.getWarnings())
                    .hasFieldOrPropertyWithValue("SQLState", "01NV3");
            ask.setObject(1, id);
            assertThat(Numbers.of(ask.executeQuery())).containsExactly(1L);
            assertThat((Throwable) ask.getWarnings())
                    .hasFieldOrPropertyWithValue("SQLState", "01NV3");

            ask.setBytes(1, new byte[] {1});
            ask.addBatch();
            ask.setObject(1, id, Types.OTHER);
            ask.addBatch();
            ask.executeBatch();
            assertThat(Numbers.of(ask.getGeneratedKeys())).containsExactly(2L, 1L);
            assertThat((Throwable) ask.getWarnings())
                    .hasFieldOrPropertyWithValue("SQLState", "01NV3");
        }
    }
}
