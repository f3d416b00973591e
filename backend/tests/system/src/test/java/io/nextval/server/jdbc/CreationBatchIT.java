package io.nextval.server.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A batch that creates many sequences has the same effect as creating them one by one. */
@Timeout(60)
class CreationBatchIT {
    private static final String URL = "jdbc:nextval:mem:creation-batch";

    /** Each test uses its own schema, because the cluster remembers dropped sequences. */
    private static int schemas;

    private final String schema = "b" + ++schemas;
    private Connection connection;
    private Statement statement;

    @BeforeEach
    void connect() throws SQLException {
        connection = DriverManager.getConnection(URL);
        statement = connection.createStatement();
        statement.execute("CREATE SCHEMA " + schema);
        connection.setSchema(schema);
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private void create(int count, String except, String instead) throws SQLException {
        for (int i = 0; i < count; i++) {
            String name = String.format("s%03d", i);
            statement.addBatch(name.equals(except) ? instead : "CREATE SEQUENCE " + name);
        }
    }

    private List<String> names() throws SQLException {
        List<String> names = new ArrayList<>();
        try (Statement list = connection.createStatement();
                ResultSet rows =
                        list.executeQuery(
                                "SELECT name FROM nextval.sequences WHERE schema = '"
                                        + schema
                                        + "' ORDER BY name")) {
            while (rows.next()) {
                names.add(rows.getString(1));
            }
        }
        return names;
    }

    @Test
    void createsAllOfThemAndCountsEach() throws SQLException {
        create(1_000, "", "");
        assertThat(statement.executeBatch()).hasSize(1_000).containsOnly(0);
        assertThat(names()).hasSize(1_000).startsWith("s000", "s001").endsWith("s999");
        assertThat((Throwable) statement.getWarnings()).isNull();
        try (ResultSet first = statement.executeQuery("SELECT nextval('s500')")) {
            assertThat(first.next()).isTrue();
            assertThat(first.getLong(1)).isEqualTo(1);
        }
    }

    /** Tests each kind of failure at the start, in the middle and at the end. */
    @Test
    void stopsAtTheFirstThatFailsWhereverItIs() throws SQLException {
        statement.execute("CREATE SEQUENCE there");
        for (int at : new int[] {0, 7, 19}) {
            for (String[] bad :
                    new String[][] {
                        {"CREATE SEQUENCE there", "42P07"},
                        {"CREATE SEQUENCE missing.s", "3F000"},
                        {"CREATE SEQUENCE x INCREMENT 0", "22023"},
                        {"CREATE SEQENCE x", "42601"},
                        {"CREATE SEQUENCE 12", "42601"},
                        {at == 0 ? "CREATE SEQUENCE there" : "CREATE SEQUENCE s000", "42P07"},
                    }) {
                create(20, String.format("s%03d", at), bad[0]);
                BatchUpdateException failure =
                        catchThrowableOfType(
                                BatchUpdateException.class, () -> statement.executeBatch());
                assertThat(failure.getSQLState()).as(bad[0]).isEqualTo(bad[1]);
                assertThat(failure.getUpdateCounts()).hasSize(at).containsOnly(new int[at]);
                assertThat(failure.getMessage()).startsWith("statement " + (at + 1) + " of the");
                assertThat(names()).hasSize(at + 1).contains("there").doesNotContain("s019");
                for (String name : names()) {
                    if (!name.equals("there")) {
                        statement.execute("DROP SEQUENCE " + name);
                    }
                }
            }
        }
    }

    @Test
    void runsInterleavedStatementsInOrder() throws SQLException {
        create(3, "", "");
        statement.addBatch("SELECT nextval('s001')");
        statement.addBatch("ALTER SEQUENCE s001 RESTART WITH 70");
        statement.addBatch("DROP SEQUENCE s000");
        statement.addBatch("create sequence\n s000 start 5");
        statement.addBatch("CREATE SEQUENCE IF NOT EXISTS s001");
        statement.addBatch("CREATE SEQUENCE IF NOT EXISTS t");
        statement.addBatch("SELECT nextval('s000'), nextval('s001')");
        statement.addBatch("CREATE SCHEMA other");
        statement.addBatch("CREATE SEQUENCE other.a");
        statement.addBatch("CREATE SEQUENCE other.b");
        statement.addBatch("DROP SCHEMA other CASCADE");
        assertThat(statement.executeBatch())
                .containsExactly(0, 0, 0, -2, 0, 0, 0, 0, 0, -2, 0, 0, 0, 0);
        List<Long> drawn = new ArrayList<>();
        try (ResultSet keys = statement.getGeneratedKeys()) {
            while (keys.next()) {
                drawn.add(keys.getLong(1));
            }
        }
        assertThat(drawn).containsExactly(1L, 5L, 70L);
        assertThat(names()).containsExactly("s000", "s001", "s002", "t");
    }

    /** A statement gives the same warnings in a batch as on its own. */
    @Test
    void keepsTheWarningsOfEach() throws SQLException {
        create(4, "", "");
        statement.executeBatch();
        statement.execute("SELECT nextval('s001')");
        statement.execute("DROP SEQUENCE s001");
        for (int i = 0; i < 5; i++) {
            statement.addBatch("CREATE SEQUENCE IF NOT EXISTS s00" + i);
        }
        statement.addBatch("CREATE SEQUENCE o ORDER CACHE 5");
        statement.addBatch("CREATE SEQUENCE p");
        assertThat(statement.executeBatch()).containsOnly(0).hasSize(7);
        List<String> warnings = new ArrayList<>();
        for (SQLWarning w = statement.getWarnings(); w != null; w = w.getNextWarning()) {
            warnings.add(w.getMessage());
        }
        assertThat(warnings).hasSize(5);
        assertThat(warnings.get(0)).contains("\"s000\" already exists, skipping");
        assertThat(warnings.get(1)).contains("had reached 1");
        assertThat(warnings.get(4)).contains("\"o\" is served from the leader's memory");
        connection.createStatement().execute("BEGIN");
        statement.addBatch("CREATE SEQUENCE q");
        statement.addBatch("CREATE SEQUENCE r");
        statement.executeBatch();
        assertThat(statement.getWarnings().getNextWarning().getMessage())
                .startsWith("CREATE SEQUENCE takes effect at once");
    }

    /** Two clients create the same sequences: each is created once, and neither client fails. */
    @Test
    void toleratesOtherClientsCreatingTheSameNames() throws Exception {
        int[][] counts = new int[2][];
        Thread[] threads = new Thread[2];
        List<Throwable> problems = new ArrayList<>();
        for (int t = 0; t < threads.length; t++) {
            int number = t;
            threads[t] =
                    new Thread(
                            () -> {
                                try (Connection own = DriverManager.getConnection(URL);
                                        Statement batch = own.createStatement()) {
                                    own.setSchema(schema);
                                    for (int i = 0; i < 300; i++) {
                                        batch.addBatch("CREATE SEQUENCE IF NOT EXISTS s" + i);
                                    }
                                    counts[number] = batch.executeBatch();
                                } catch (SQLException e) {
                                    synchronized (problems) {
                                        problems.add(e);
                                    }
                                }
                            });
            threads[t].start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(problems).isEmpty();
        assertThat(Arrays.stream(counts).mapToInt(c -> c.length).sum()).isEqualTo(600);
        assertThat(names()).hasSize(300);
    }
}
