package io.nextval.server.dates;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.postgres.SharedPostgres;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Runs queries of dates in PostgreSQL and in an embedded node, and compares the outcomes. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("nightly")
final class PostgresDatesIT {
    private static final long SEED = Long.getLong("nextval.seed", 2026);
    private static final int EXPRESSIONS = Integer.getInteger("nextval.expressions", 300);

    private static final String TABLE =
            """
            WITH t (id, at) AS (VALUES
                (1, timestamptz '2026-03-08 06:59:59.999999+00'), (2, timestamptz '2026-03-28 23:30+00'),
                (3, timestamptz '2026-03-29 01:00+00'), (4, timestamptz '2026-10-25 00:30:15.5+00'),
                (5, timestamptz '2026-10-25 01:30+00'), (6, timestamptz '2027-01-01 03:00+00'),
                (7, NULL))
            """;

    private final SharedPostgres server = SharedPostgres.lease();
    private final Connection postgres = server.connect();
    private final Connection nextval = DriverManager.getConnection("jdbc:nextval:mem:dates");

    PostgresDatesIT() throws IOException, SQLException {}

    @AfterAll
    void stop() throws IOException, SQLException {
        nextval.close();
        postgres.close();
        server.close();
    }

    @Test
    void answersTheListedQueriesAsPostgresDoes() throws IOException, SQLException {
        List<String> queries = queries();
        assertThat(queries).hasSizeGreaterThan(90);
        List<String> differences = new ArrayList<>();
        for (String query : queries) {
            String sql = (query.matches(".* FROM t\\b.*") ? TABLE : "") + "SELECT " + query;
            for (String zone : List.of("UTC", "Europe/Berlin", "America/New_York")) {
                if (!agree(sql, zone, differences)) {
                    break;
                }
            }
        }
        assertThat(differences).isEmpty();
    }

    @Test
    void computesRandomExpressionsAsPostgresDoes() throws SQLException {
        RandomDates random = new RandomDates(SEED);
        List<String> differences = new ArrayList<>();
        int refused = 0;
        for (int i = 0; i < EXPRESSIONS; i++) {
            String sql = TABLE + random.query();
            agree(sql, random.zone(), differences);
            refused += outcome(postgres, sql).startsWith("ERROR") ? 1 : 0;
        }
        assertThat(differences).as("seed %d", SEED).isEmpty();
        assertThat(refused).as("expressions that PostgreSQL refuses").isLessThan(EXPRESSIONS / 10);
    }

    private boolean agree(String sql, String zone, List<String> differences) throws SQLException {
        for (Connection connection : List.of(postgres, nextval)) {
            try (Statement statement = connection.createStatement()) {
                statement.execute("SET TIME ZONE '" + zone + "'");
            }
        }
        String expected = outcome(postgres, sql);
        String actual = outcome(nextval, sql);
        boolean same = withoutMessage(expected).equals(withoutMessage(actual));
        if (!same) {
            differences.add(
                    String.format(
                            "%n%s in %s%n  PostgreSQL: %s%n  Nextval:    %s",
                            sql.replace(TABLE, ""), zone, expected, actual));
        }
        return same;
    }

    private static String withoutMessage(String outcome) {
        return outcome.replaceFirst("(?s)^(ERROR \\w+).*", "$1").replace("0AX00", "0A000");
    }

    private static String outcome(Connection connection, String sql) {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            ResultSetMetaData columns = rows.getMetaData();
            List<String> cells = new ArrayList<>();
            for (int i = 1; i <= columns.getColumnCount(); i++) {
                cells.add(columns.getColumnLabel(i) + " " + columns.getColumnTypeName(i));
            }
            while (rows.next()) {
                for (int i = 1; i <= columns.getColumnCount(); i++) {
                    Object value = rows.getObject(i);
                    boolean plain = value instanceof Boolean || value instanceof Double;
                    cells.add(String.valueOf(plain ? value : rows.getString(i)));
                }
            }
            return String.join(" | ", cells);
        } catch (SQLException e) {
            return "ERROR " + e.getSQLState() + " " + e.getMessage();
        }
    }

    private static List<String> queries() throws IOException {
        try (InputStream in = PostgresDatesIT.class.getResourceAsStream("queries.txt")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList();
        }
    }
}
