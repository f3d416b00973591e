package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.routing.text.StatementShape;
import io.nextval.server.config.SecurityConfig;
import io.nextval.testkit.Seed;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;

/**
 * A statement has the same result, warnings and error whether it runs by its shape or as it is
 * written. Two nodes get the same random statements. For one of them, spaces make each statement
 * too long to have a shape.
 */
@Timeout(300)
@Tag("thorough")
final class LiteralsIT {
    private static final int TEXTS = 1_500;

    /** Marks the place of the spaces. */
    private static final String GAP = "\f";

    private static final String SPACES = " ".repeat(StatementShape.CHARS_MAX);
    private static final Pattern POSITION = Pattern.compile("(?<=Position: )\\d+");

    private static final String SEQUENCES =
            "DROP SEQUENCE IF EXISTS plain, inv;"
                    + " CREATE SEQUENCE plain WITH ACCOUNTS;"
                    + " CREATE SEQUENCE inv WITH SERIES PER YEAR FORMAT '{YYYY}/{N}' WITH ACCOUNTS";

    /** K, S, D, N, C and R are a key, a series, a date, a number, a code and a reason. */
    private static final List<String> CALLS =
            List.of(
                    "number_for('plain', K)",
                    "number_for('plain', key => K)",
                    "number_for('inv', K, series => S, on_date => D)",
                    "nextval('inv', series => S, on_date => D)",
                    "nextcode('inv', series=>S, on_date=>D, key=>K)",
                    "peekcode('inv', series => S, on_date => D)",
                    "number_of('inv', C, series => S)",
                    "settle('plain', N)",
                    "settle('plain', N, N)",
                    "settle('plain', key => K)",
                    "settle('plain', key => ARRAY[K, K])",
                    "settle('inv', code => C, series => S)",
                    "settle('inv', N, series => S, on_date => D)",
                    "void('plain', N, R)",
                    "void('plain', N, N, reason => R)",
                    "void('plain', R, key => K)",
                    "void('inv', N, R, series => S, on_date => D)",
                    "void('inv', N, series => S, reason => R, on_date => D)",
                    "number_for('missing', K)",
                    "nextcode('nowhere.inv', series => S)",
                    "nextcode('inv', series => S, series => S)",
                    "nextcode('inv', serie => S, key => K)",
                    "nextcode('inv', key => K, S)",
                    "nextval('plain', N)",
                    "number_for(lower('PLAIN'), K)",
                    "number_for('plain', K, K)");

    private static final List<String> AROUND =
            List.of(
                    "SELECT %s",
                    "SELECT %s",
                    "SELECT %s",
                    "select /* 'a' */ %s AS \"It\" -- ?\n",
                    "SELECT * FROM %s",
                    "SELECT pg_catalog.%s LIMIT 1",
                    "SELECT lpad(%s::text, 9, '0')",
                    "SELECT %s::int2 * 30000",
                    "SELECT %s, 'x'",
                    "SELECT %s FROM FROM");

    private static final List<String> ODD_VALUES =
            List.of(
                    "NULL",
                    "''",
                    "' '",
                    "'it''s'",
                    "'back\\'",
                    "E'a\\tb'",
                    "'a\nb'",
                    "'a'\n'b'",
                    "'é\u00a0名😀'",
                    "'é\u00a0名\ufffe'",
                    "'?;--/*$1'",
                    "'" + "x".repeat(300) + "'",
                    "'2'",
                    "007",
                    "0",
                    "-1",
                    "1.0",
                    "1.5",
                    "1e2",
                    "2x",
                    "999999999999999999",
                    "9223372036854775808",
                    "TRUE",
                    "1 + 1",
                    "'a' || 'b'",
                    "('a')",
                    "(('a'))",
                    "(2)",
                    "'2'::int8",
                    "('a'::text)",
                    "2::text",
                    "'a'::text[]",
                    "'a'::uuid",
                    "'A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11'::uuid",
                    "'a0eebc999c0b4ef8bb6d6bb9bd380a11'::uuid",
                    "'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a1'::uuid",
                    "'2026-04-01'::date",
                    "'2026-04-01'::text",
                    "DATE '2026-04-01'",
                    "'2026-02-30'",
                    "'2026-4-1'",
                    "'0001-01-01'",
                    "'+12026-01-01'");

    private static PostgresNode byShape;
    private static PostgresNode asWritten;

    @BeforeAll
    static void start(@TempDir Path first, @TempDir Path second) throws InterruptedException {
        byShape = PostgresNode.start(first, SecurityConfig.TRUST);
        asWritten = PostgresNode.start(second, SecurityConfig.TRUST);
    }

    @AfterAll
    static void stop() {
        byShape.close();
        asWritten.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc", "batch", "extended", "simple"})
    void aShapeChangesNoResultAndNoError(String way) throws SQLException {
        Random random = new Random(Seed.next("LiteralsIT") + way.hashCode());
        int shaped = 0;
        int succeeded = 0;
        try (Connection one = connect(byShape, way);
                Connection other = connect(asWritten, way)) {
            assertThat(outcome(one, List.of(SEQUENCES), false)).doesNotContain("error");
            assertThat(outcome(other, List.of(SEQUENCES), false)).doesNotContain("error");
            for (int i = 0; i < TEXTS; i++) {
                List<String> texts = new ArrayList<>(List.of(statement(random)));
                if (random.nextInt(4) == 0) {
                    texts.add(statement(random));
                }
                boolean batch = way.equals("batch");
                String expected = outcome(other, replaced(texts, SPACES), batch);

                assertThat(outcome(one, replaced(texts, ""), batch))
                        .as("%s", texts)
                        .isEqualTo(expected);

                if (StatementShape.of(texts.get(0).replace(GAP, "")) != null) {
                    shaped++;
                    succeeded += expected.contains("error") ? 0 : 1;
                }
            }
        }
        assertThat(succeeded).as("shapes with a result").isGreaterThan(TEXTS / 15);
        assertThat(shaped - succeeded).as("shapes with an error").isGreaterThan(TEXTS / 15);
    }

    private static Connection connect(PostgresNode node, String way) throws SQLException {
        return way.equals("jdbc") || way.equals("batch")
                ? node.connectByOwnDriver()
                : node.connect("anna", "", "?preferQueryMode=" + way);
    }

    private static List<String> replaced(List<String> texts, String gap) {
        return texts.stream().map(text -> text.replace(GAP, gap)).toList();
    }

    private static String statement(Random random) {
        String call = any(CALLS, random);
        StringBuilder text = new StringBuilder();
        for (String word : call.substring(0, call.length() - 1).split("\\b", -1)) {
            text.append(word.matches("[KSDNCR]") ? value(word, random) : word);
        }
        return any(AROUND, random).replace("%s", text + GAP + ")");
    }

    private static String value(String kind, Random random) {
        if (random.nextInt(4) == 0) {
            return any(ODD_VALUES, random);
        }
        return switch (kind) {
            case "K" -> "'order " + random.nextInt(60) + "'";
            case "S" -> "'shop " + random.nextInt(2) + "'";
            case "D" -> "'202" + (5 + random.nextInt(2)) + "-04-0" + (1 + random.nextInt(9)) + "'";
            case "N" -> "" + random.nextInt(40);
            case "C" -> "'2026/" + random.nextInt(20) + "'";
            default -> "'cancelled'";
        };
    }

    private static String any(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Runs the statements as one batch or as one text, and describes all that the caller sees. */
    private static String outcome(Connection connection, List<String> texts, boolean batch)
            throws SQLException {
        List<String> seen = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            try {
                if (batch) {
                    for (String text : texts) {
                        statement.addBatch(text);
                    }
                    seen.add(statement.executeBatch().length + " done");
                    addRows(statement.getGeneratedKeys(), seen);
                } else {
                    boolean rows = statement.execute(String.join(";", texts));
                    for (; rows; rows = statement.getMoreResults()) {
                        addRows(statement.getResultSet(), seen);
                    }
                }
            } catch (SQLException e) {
                seen.add("error " + e.getSQLState() + " " + e.getMessage());
            }
            for (SQLWarning each = statement.getWarnings();
                    each != null;
                    each = each.getNextWarning()) {
                seen.add(each.getSQLState() + " " + each.getMessage());
            }
        }
        return POSITION.matcher(String.join("\n", seen))
                .replaceAll(position -> "" + Integer.parseInt(position.group()) % SPACES.length());
    }

    private static void addRows(ResultSet rows, List<String> seen) throws SQLException {
        while (rows.next()) {
            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                seen.add(rows.getMetaData().getColumnLabel(i));
                seen.add(rows.getMetaData().getColumnTypeName(i) + " " + rows.getString(i));
            }
        }
    }
}
