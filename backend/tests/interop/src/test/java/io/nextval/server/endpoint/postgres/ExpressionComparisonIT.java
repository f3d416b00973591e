package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.config.SecurityConfig;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Runs expressions around sequence functions in PostgreSQL and in Nextval, through Nextval's driver
 * and through PostgreSQL's protocol. Compares labels, types, values, SQLSTATEs, and where the
 * sequences stand afterward.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("nightly")
final class ExpressionComparisonIT {
    private static final long SEED = Long.getLong("nextval.seed", 2026);
    private static final int EXPRESSIONS = Integer.getInteger("nextval.expressions", 200);

    /** With Unicode's case mapping and order, whatever the machine's locale. */
    private final EmbeddedPostgres server =
            EmbeddedPostgres.builder()
                    .setLocaleConfig("locale-provider", "builtin")
                    .setLocaleConfig("builtin-locale", "C.UTF-8")
                    .start();

    private final Connection postgres = server.getPostgresDatabase().getConnection();
    private final PostgresNode node;
    private final Map<String, Connection> nextval = new LinkedHashMap<>();

    ExpressionComparisonIT(@TempDir Path directory)
            throws IOException, InterruptedException, SQLException {
        node = PostgresNode.start(directory, SecurityConfig.TRUST);
        nextval.put("JDBC", node.connectByOwnDriver());
        nextval.put("extended", node.connect("anna", "", ""));
        nextval.put("binary", node.connect("anna", "", "?prepareThreshold=-1"));
        nextval.put("simple", node.connect("anna", "", "?preferQueryMode=simple"));
        for (Connection connection :
                List.of(postgres, Objects.requireNonNull(nextval.get("JDBC")))) {
            execute(
                    connection,
                    "CREATE SEQUENCE a MINVALUE -100; CREATE SEQUENCE b MINVALUE -100; CREATE SEQUENCE doc_7_2026");
        }
        execute(postgres, "SET TIME ZONE 'Asia/Kolkata'");
        for (Connection connection : nextval.values()) {
            execute(connection, "SET TIME ZONE 'Asia/Kolkata'");
        }
    }

    @AfterAll
    void stop() throws IOException, SQLException {
        for (Connection connection : nextval.values()) {
            connection.close();
        }
        node.close();
        postgres.close();
        server.close();
    }

    @Test
    void answersTheListedQueriesAsPostgresDoes() throws IOException, SQLException {
        List<String> queries = queries("expressions.txt");
        assertThat(queries).hasSizeGreaterThan(60);
        List<String> differences = new ArrayList<>();
        for (String sql : queries) {
            compare(sql, List.of(), 41, List.copyOf(nextval.keySet()), differences);
        }
        assertThat(differences).isEmpty();
    }

    @Test
    void refusesAsUnsupportedWhatItWouldAnswerDifferently() throws IOException, SQLException {
        Connection driver = Objects.requireNonNull(nextval.get("JDBC"));
        for (String sql : queries("unsupported-expressions.txt")) {
            assertThat(outcome(postgres, sql, List.of(), 41)).as(sql).doesNotStartWith("ERROR");
            assertThat(outcome(driver, sql, List.of(), 41)).as(sql).startsWith("ERROR 0AX00");
        }
    }

    @Test
    void takesParametersAsPostgresDoes() throws SQLException {
        List<String> differences = new ArrayList<>();
        List<String> all = List.copyOf(nextval.keySet());
        compare(
                "SELECT ? || lpad(nextval('a')::text, ?, ?)",
                List.of("INV-", 6, "0"),
                41,
                all,
                differences);
        compare(
                "SELECT nextval('a') * ? + ?, to_char(nextval('b'), ?)",
                List.of(1000, 7L, "FM0000"),
                41,
                all,
                differences);
        compare(
                "SELECT concat(?, '-', nextval('a'), ?), format(?, nextval('b'))",
                List.of(12, true, "<%s>"),
                41,
                all,
                differences);
        compare(
                "SELECT nextval('a') * ?::numeric",
                List.of(new BigDecimal("1.50")),
                41,
                all,
                differences);
        compare(
                "SELECT to_char(?::date, 'YY/') || nextval('a')",
                List.of(LocalDate.of(2026, 3, 31)),
                41,
                all,
                differences);
        compare(
                "SELECT setval('doc_' || ? || '_' || ?, ? + 1), 'D' || nextval(format('%I', 'doc_7_' || ?))",
                List.of(7, "2026", 500L, 2026), 41, all, differences);
        compare(
                "SELECT min(nextval('a')), array_agg(g::bigint * ?) FROM generate_series(?, ?) g",
                List.of(2, 3L, 5L),
                41,
                all,
                differences);
        compare("SELECT nextval('a') / ?", List.of(0), 41, all, differences);
        assertThat(differences).isEmpty();
    }

    @Test
    void computesRandomExpressionsAsPostgresDoes() throws SQLException {
        RandomExpressions random = new RandomExpressions(SEED);
        List<String> differences = new ArrayList<>();
        int failed = 0;
        for (int i = 0; i < EXPRESSIONS; i++) {
            List<String> ways = List.of("JDBC", List.of("extended", "binary", "simple").get(i % 3));
            failed +=
                    compare(random.query(), List.of(), random.position(), ways, differences)
                                    .startsWith("ERROR")
                            ? 1
                            : 0;
        }
        assertThat(differences).as("seed %d", SEED).isEmpty();
        assertThat(failed).as("queries that fail in PostgreSQL").isLessThan(EXPRESSIONS / 4);
    }

    /** Returns PostgreSQL's outcome. */
    private String compare(
            String sql,
            List<Object> parameters,
            long position,
            List<String> ways,
            List<String> differences)
            throws SQLException {
        String expected = outcome(postgres, sql, parameters, position);
        for (String way : ways) {
            String actual =
                    outcome(Objects.requireNonNull(nextval.get(way)), sql, parameters, position);
            if (!expected.replaceFirst("(?s) -- .*", "")
                    .equals(actual.replaceFirst("(?s) -- .*", ""))) {
                differences.add(
                        String.format(
                                "%n%s at %d%n  PostgreSQL: %s%n  %10s: %s",
                                sql, position, expected, way, actual));
                break;
            }
        }
        return expected;
    }

    private static String outcome(
            Connection connection, String sql, List<Object> parameters, long position)
            throws SQLException {
        execute(connection, "SELECT setval('a', " + position + "), setval('b', 6)");
        String outcome;
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.size(); i++) {
                statement.setObject(i + 1, parameters.get(i));
            }
            outcome = cells(statement.executeQuery());
        } catch (SQLException e) {
            // PostgreSQL may have drawn before a data error, whereas Nextval checks first.
            boolean refused = e.getSQLState().startsWith("42");
            return "ERROR "
                    + e.getSQLState()
                    + (refused ? positions(connection) : "")
                    + " -- "
                    + e.getMessage();
        }
        return outcome + positions(connection);
    }

    private static String positions(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return ", then "
                    + cells(
                            statement.executeQuery(
                                    "SELECT currval('a') AS a, currval('b') AS b, nextval('a') AS n"));
        }
    }

    private static String cells(ResultSet rows) throws SQLException {
        ResultSetMetaData columns = rows.getMetaData();
        List<String> cells = new ArrayList<>();
        for (int i = 1; i <= columns.getColumnCount(); i++) {
            cells.add(columns.getColumnLabel(i) + " " + columns.getColumnType(i));
        }
        while (rows.next()) {
            for (int i = 1; i <= columns.getColumnCount(); i++) {
                Object value = rows.getObject(i);
                if (value instanceof Array array) {
                    value = array.getBaseTypeName() + Arrays.toString((Object[]) array.getArray());
                }
                cells.add(
                        value instanceof BigDecimal number
                                ? number.toPlainString()
                                : String.valueOf(value));
            }
        }
        return String.join(" | ", cells);
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static List<String> queries(String resource) throws IOException {
        try (InputStream in = ExpressionComparisonIT.class.getResourceAsStream(resource)) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList();
        }
    }
}
