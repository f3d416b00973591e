package io.nextval.server.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.nextval.jdbc.SqlErrorDetail;
import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Series, periods and formats through JDBC, compared with fixed expected texts. */
@Timeout(90)
class SeriesIT {
    private static final String URL = "jdbc:nextval:mem:SeriesIT";
    private static final String INVOICES =
            " WITH SERIES MAXVALUE 999999 PER YEAR STARTING MONTH 4 TIME ZONE 'Asia/Kolkata' FORMAT 'INV/{YY}-{EE}/{N:6}'";

    private static Connection connection;

    @BeforeAll
    static void connect() throws SQLException {
        connection = DriverManager.getConnection(URL);
    }

    @AfterAll
    static void disconnect() throws SQLException {
        connection.close();
    }

    @BeforeEach
    void dropSequence() throws SQLException {
        run("DROP SEQUENCE IF EXISTS s");
    }

    /** Returns the value, if there is one, followed by the SQLSTATEs of the warnings. */
    private static String run(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            StringJoiner result = new StringJoiner(" ");
            if (statement.execute(sql)) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    result.add(rows.getString(1));
                }
            }
            for (SQLWarning w = statement.getWarnings(); w != null; w = w.getNextWarning()) {
                result.add(w.getSQLState());
            }
            return result.toString();
        }
    }

    private static String error(String sql) {
        SQLException e = catchThrowableOfType(SQLException.class, () -> run(sql));
        return e == null ? "no error" : e.getSQLState() + " " + e.getMessage();
    }

    private static String acme(String function, String date, String more) {
        return "SELECT "
                + function
                + "('s'"
                + more
                + ", series => 'acme', on_date => '"
                + date
                + "')";
    }

    private static String code(String date) throws SQLException {
        return run(acme("nextcode", date, ""));
    }

    @ParameterizedTest
    @CsvSource({"concepts/keys, 2", "concepts/accounts, 9", "reference/formats, 8"})
    void theExamplesOfTheManualGiveTheirResults(String name, int fewer)
            throws IOException, SQLException {
        assertThat(checkResults(sqlBlocks(name))).isGreaterThan(fewer);
    }

    @Test
    void theManualMovesTheCountersOfItsExampleSeries() throws IOException, SQLException {
        assertThat(checkResults(sqlBlocks("develop/series"))).isGreaterThan(29);
        List<String> moves =
                sqlBlocks("operate/move-forward").stream()
                        .filter(block -> block.contains("ADVANCE COUNTERS"))
                        .toList();
        assertThat(checkResults(moves)).isPositive();
    }

    private static List<String> sqlBlocks(String name) throws IOException {
        String page = Files.readString(SourceTree.DOCS.resolve("" + name + ".md"));
        Matcher blocks = Pattern.compile("```sql\n(.*?)```", Pattern.DOTALL).matcher(page);
        return blocks.results().map(block -> block.group(1)).toList();
    }

    /** A comment after a statement is its expected result. Returns how many there were. */
    private static int checkResults(List<String> blocks) throws SQLException {
        int results = 0;
        for (String block : blocks) {
            Matcher statement = Pattern.compile("([^;]+);(?: +-- (.*))?").matcher(block);
            while (statement.find()) {
                String sql = statement.group(1);
                String expected = Objects.requireNonNullElse(statement.group(2), "");
                assertThat(
                                expected.startsWith("fails")
                                        ? "fails with " + error(sql).substring(0, 5)
                                        : run(sql))
                        .as(sql)
                        .isEqualTo(expected);
                results += statement.group(2) == null ? 0 : 1;
            }
        }
        return results;
    }

    @Test
    void aSeriesAndADateSelectTheCounterAndFillTheText() throws SQLException {
        run("CREATE SEQUENCE s" + INVOICES);
        assertThat(code("2026-03-31")).isEqualTo("INV/25-26/000001").hasSize(16);
        assertThat(code("2026-04-01")).isEqualTo("INV/26-27/000001");
        assertThat(code("2026-01-15")).isEqualTo("INV/25-26/000002");
        assertThat(run("SELECT nextcode('s', on_date => DATE '2026-01-15', series => 'Acme')"))
                .isEqualTo("INV/25-26/000001");
        assertThat(run(acme("nextcode", "2026-03-31", ", key => 'k'")))
                .isEqualTo("INV/25-26/000003");
        assertThat(run(acme("nextcode", "2026-04-01", ", key => 'k'")))
                .isEqualTo("INV/25-26/000003 01NV6");
        assertThat(code("2026-04-01")).isEqualTo("INV/26-27/000002");
        assertThat(run(acme("peekcode", "2027-03-31", ""))).isEqualTo("INV/26-27/000003");
        assertThat(run(acme("peekcode", "2027-03-31", ""))).isEqualTo("INV/26-27/000003");
        assertThat(code("2027-03-31")).isEqualTo("INV/26-27/000003");
        assertThat(code("2028-02-29")).isEqualTo("INV/27-28/000001");
        assertThat(error(acme("nextcode", "2027-02-29", ""))).startsWith("22008 on_date");
        assertThat(code("2100-03-31")).isEqualTo("INV/99-00/000001");
        assertThat(run(acme("setval", "2026-04-01", ", 999998"))).isEqualTo("999998");
        assertThat(code("2026-04-01")).isEqualTo("INV/26-27/999999");
        assertThat(error(acme("nextcode", "2026-04-01", ""))).startsWith("2200H");
        run("ALTER SEQUENCE s CLOSE BEFORE '2026-04-01'");
        assertThat(error(acme("nextcode", "2026-03-31", "")))
                .startsWith("55000")
                .contains("closed before 2026-04-01");
        assertThat(run(acme("nextcode", "2026-03-31", ", key => 'k'")))
                .isEqualTo("INV/25-26/000003");

        assertThat(run(acme("number_for", "2030-01-01", ", 'k'"))).isEqualTo("3 01NV6");
        assertThat(
                        run(
                                "SELECT nextcode('s', series => 'beta', on_date => '2026-05-01'::date, key => 'k')"))
                .isEqualTo("INV/26-27/000001");
        assertThat(run(acme("nextval", "2028-02-29", ""))).isEqualTo("2");
        assertThat(error("ALTER SEQUENCE s CLOSE BEFORE '2026-03-01'")).startsWith("55000");
        assertThat(error("ALTER SEQUENCE s CLOSE BEFORE '2620-04-01'")).startsWith("22023");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "FORMAT '{N:4}' | 10000 | 10000",
                "PER YEAR STARTING MONTH 7 FORMAT 'FY{EEEE}-{N:1}' | 1 | FY2027-1",
                "FORMAT '{N:1}{luhn}' | 7992739871 | 79927398713",
                "FORMAT '{N:1}{luhn}' | 19 | 190",
                "FORMAT 'INV-2026-{N:4}-{luhn}' | 2 | INV-2026-0002-9",
                "FORMAT '{N:1}{mod97}' | 794 | 79444",
                "FORMAT '{N:1}{mod97}' | 32 | 3202",
                "FORMAT '{N:1}{mod97}' | 97 | 9798",
                "FORMAT 'INV-2026-{N:4}-{mod97}' | 1 | INV-2026-0001-67",
                "FORMAT 'RF{rf}{N:1}' | 539007547034 | RF18539007547034",
                "FORMAT 'RF{rf}{N:1}' | 20260002 | RF0420260002",
                "FORMAT 'RF{rf}AB2G{N:1}' | 5 | RF68AB2G5",
                "PER DAY FORMAT '{{{yyyy}{MM}{DD}}}{N}' | 7 | {20260701}7",
                "CACHE 20 | 7 | 7"
            })
    void aFormatWritesTheNumber(String options, long start, String text) throws SQLException {
        run("CREATE SEQUENCE s START " + start + " " + options);
        assertThat(run("SELECT peekcode('s', on_date => '2026-07-01')")).isEqualTo(text);
        assertThat(run("SELECT nextcode('s', on_date => '2026-07-01')")).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "PER MONTH FORMAT '{MM}-{N:3}' | must identify the period",
                "WITH SERIES FORMAT '{series}{N:3}' | between {series} and {N}",
                "FORMAT 'RF{rf}ABC{N:19}' | at most 21",
                "FORMAT 'INV' | exactly one",
                "FORMAT '{N}-{N}' | exactly one",
                "FORMAT '{series}-{N}' | WITH SERIES",
                "FORMAT '{year}-{N}' | unknown field {year}",
                "FORMAT '{N:0}' | width",
                "FORMAT '{N' | unmatched",
                "FORMAT '{N}' MINVALUE -1 | negative",
                "FORMAT '{N}' CACHE 5 | CACHE",
                "WITH SERIES CYCLE | CYCLE",
                "PER YEAR STARTING MONTH 13 | STARTING MONTH",
                "PER MONTH STARTING MONTH 4 | PER YEAR",
                "TIME ZONE 'Asia/Delhi' | TIME ZONE",
                "TIME ZONE '+05:30' | TIME ZONE"
            })
    void aBadDefinitionIsRefusedWithItsRule(String options, String rule) throws SQLException {
        assertThat(error("CREATE SEQUENCE s " + options)).startsWith("22023").contains(rule);
        run("CREATE SEQUENCE s");
        assertThat(error("ALTER SEQUENCE s " + options)).startsWith("22023").contains(rule);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "SELECT next_code('s', series => 'a') | did you mean nextcode",
                "SELECT nextval('s', 'a') | series => 'acme'",
                "SELECT nextcode('s', series => acme) | single quotes",
                "SELECT nextcode('s', on_date => 2026-04-01) | in quotes",
                "SELECT nextcode('s', on_date => now()) | AT TIME ZONE",
                "SELECT void('s', 'INV/26-27/000001', 'why') | bare number",
                "ALTER SEQUENCE s ADVANCE COUNTERS ('a', 41) | last value",
                "ALTER SEQUENCE s PER YEAR START MONTH 4 | STARTING MONTH"
            })
    void aCommonMistakeGetsItsRemedy(String sql, String remedy) {
        SQLException e = catchThrowableOfType(SQLException.class, () -> run(sql));
        assertThat(SqlErrorDetail.of(e).hint()).contains(remedy);
    }

    @Test
    void aRefusedCallDrawsNothing() throws SQLException {
        run("CREATE SEQUENCE s WITH SERIES PER YEAR FORMAT 'RF{rf}{series}X{YY}{N}' WITH ACCOUNTS");
        String date = ", on_date => '2026-01-01')";
        assertThat(error("SELECT nextcode('s'" + date))
                .startsWith("22023")
                .contains("requires a series");
        assertThat(error("SELECT nextval('s')")).startsWith("22023").contains("requires a series");
        assertThat(error("SELECT nextcode('s', series => 'a')"))
                .startsWith("22023")
                .contains("requires on_date");
        assertThat(error("SELECT nextcode('s', series => ''" + date)).startsWith("22023 series");
        assertThat(error("SELECT nextcode('s', series => '" + "é".repeat(32) + "'" + date))
                .startsWith("22023 series")
                .contains("63 bytes");
        assertThat(error("SELECT nextcode('s', series => NULL" + date)).startsWith("22004 series");
        assertThat(error("SELECT nextcode('s', series => 'a', on_date => '01/02/2026')"))
                .startsWith("22007 on_date");
        assertThat(error("SELECT nextcode('s', tenant => 'a'" + date))
                .startsWith("42883")
                .contains("tenant");
        assertThat(error("SELECT nextcode('s', 'a'" + date)).startsWith("42883");
        String tooLong = "series => '" + "A".repeat(19) + "'" + date;
        assertThat(error("SELECT nextcode('s', " + tooLong))
                .startsWith("22023")
                .contains("cannot be formatted");
        assertThat(error("SELECT nextcode('s', key => 1, " + tooLong))
                .startsWith("22023")
                .contains("cannot be formatted");
        assertThat(run("SELECT peekcode('s', series => 'a'" + date)).endsWith("aX261");

        run("ALTER SEQUENCE s NO FORMAT"); // only possible while no counter exists
        assertThat(run("SELECT nextcode('s', key => 1, " + tooLong)).isEqualTo("1");
        assertThat(error("ALTER SEQUENCE s PER MONTH")).startsWith("55000");
        assertThat(error("ALTER SEQUENCE s FORMAT '{YY}{N}'")).startsWith("55000");
        assertThat(error("ALTER SEQUENCE s RESTART")).startsWith("55000");
    }

    /** The two zones are 25 hours apart, so they never have the same date. */
    @Test
    void withoutADateTheLeaderTakesTodayInTheZone() throws SQLException {
        run("CREATE SEQUENCE s PER DAY FORMAT '{YYYY}-{MM}-{DD}/{N}'");
        for (String zone : List.of("Pacific/Kiritimati", "Pacific/Pago_Pago")) {
            run("ALTER SEQUENCE s TIME ZONE '" + zone + "'");
            String before = LocalDate.now(ZoneId.of(zone)) + "/";
            List<String> texts =
                    List.of(
                            run("SELECT peekcode('s')"),
                            run("SELECT nextcode('s')"),
                            run("SELECT nextcode('s', key => '" + zone + "')"));
            String after = LocalDate.now(ZoneId.of(zone)) + "/";
            assertThat(texts).allMatch(text -> text.startsWith(before) || text.startsWith(after));
        }
        run("ALTER SEQUENCE s NO TIME ZONE");
        assertThat(error("SELECT nextcode('s')")).startsWith("22023");
    }

    @Test
    void aBareNumberOfASequenceWithPeriodsNeedsItsDate() throws SQLException {
        run("CREATE SEQUENCE s PER YEAR TIME ZONE 'utc' WITH ACCOUNTS");
        assertThat(run("SELECT nextval('s', on_date => '1999-12-31')")).isEqualTo("1");
        assertThat(run("SELECT nextval('s')")).isEqualTo("1");

        for (String call : List.of("void('s', 1, 'typo')", "settle('s', 1)", "forget('s', 1)")) {
            assertThat(error("SELECT " + call)).startsWith("22023").contains("requires on_date");
        }

        assertThat(run("SELECT void('s', 1, 'typo', on_date => '1999-12-31')")).isEqualTo("1");
        assertThat(run("SELECT settled('s')")).isEqualTo("null");
    }

    @Test
    void plainCallsUseTodaysCounter() throws SQLException {
        run("CREATE SEQUENCE s TIME ZONE 'utc' FORMAT '{YYYY}-{N}' WITH ACCOUNTS");
        assertThat(run("SELECT nextval('s') FROM generate_series(1, 3)")).isEqualTo("1 2 3");
        assertThat(run("SELECT currval('s')")).isEqualTo("3");
        assertThat(run("SELECT number_for('s', 'k')")).isEqualTo("4");
        assertThat(run("SELECT nextcode('s', key => 'k', on_date => '1999-01-01')"))
                .matches("2\\d{3}-4");
        assertThat(run("SELECT settle('s', 1, 2)")).isEqualTo("2");
        assertThat(run("SELECT settled('s')")).isEqualTo("2");
        assertThat(error("SELECT setval('s', greatest(last_value, 0)) FROM s")).startsWith("0AX00");
        assertThat(run("SELECT setval('s', 10)")).isEqualTo("10");
        assertThat(run("SELECT nextcode('s', on_date => '1999-01-01')")).isEqualTo("1999-11");
        assertThat(error("SELECT nextcode('s', series => 'a')"))
                .startsWith("22023")
                .contains("takes no series");
    }

    @Test
    void aDateParameterIsTheSameDateInEverySessionZone() throws SQLException {
        run("CREATE SEQUENCE s" + INVOICES);
        try (Connection east = DriverManager.getConnection(URL);
                Statement session = east.createStatement();
                PreparedStatement draw =
                        east.prepareStatement("SELECT nextcode(?, on_date => ?, series => ?)")) {
            session.execute("SET TIME ZONE 'Asia/Kolkata'");
            draw.setString(1, "s");
            draw.setInt(3, 7);
            List<String> texts = new ArrayList<>();
            for (Object date :
                    List.of(
                            LocalDate.of(2026, 4, 1),
                            java.sql.Date.valueOf("2026-04-01"),
                            "2026-04-01")) {
                draw.setObject(2, date);
                try (ResultSet row = draw.executeQuery()) {
                    row.next();
                    texts.add(row.getString("nextcode"));
                }
            }
            assertThat(texts)
                    .containsExactly("INV/26-27/000001", "INV/26-27/000002", "INV/26-27/000003");
            draw.setObject(2, Instant.parse("2026-03-31T18:30:00Z"));
            assertThat(catchThrowableOfType(SQLException.class, draw::execute).getSQLState())
                    .isEqualTo("22007");
            draw.setObject(2, null);
            assertThat(catchThrowableOfType(SQLException.class, draw::execute).getSQLState())
                    .isEqualTo("22004");
        }
    }

    @Test
    void eachCounterHasItsOwnAccounts() throws SQLException {
        run("CREATE SEQUENCE s" + INVOICES + " WITH ACCOUNTS");
        run(acme("nextcode", "2026-03-30", ", key => 'a'"));
        code("2026-03-31");
        code("2026-04-01");
        assertThat(run(acme("void", "2025-04-01", ", 1, 'cancelled'"))).isEqualTo("1");
        assertThat(run(acme("nextcode", "2026-06-01", ", key => 'a'")))
                .isEqualTo("INV/25-26/000001 01NV3");
        assertThat(run(acme("settled", "2026-03-31", ""))).isEqualTo("1");
        assertThat(run(acme("settled", "2026-04-01", ""))).isEqualTo("null");
        assertThat(error(acme("settle", "2026-04-01", ", 2"))).contains("2");
        assertThat(error(acme("setval", "2026-03-31", ", 1"))).doesNotStartWith("no error");
        assertThat(run(acme("advance", "2026-04-01", ", 50"))).isEqualTo("50");

        run("ALTER SEQUENCE s CLOSE BEFORE '2026-04-01'");
        assertThat(run(acme("settle", "2026-03-31", ", 2"))).isEqualTo("1");
        assertThat(run(acme("forget", "2026-03-31", ", 2"))).isEqualTo("2");
        assertThat(error(acme("settle", "2026-03-31", ", 2")))
                .startsWith("55000")
                .contains("closed");
        assertThat(code("2026-04-02")).isEqualTo("INV/26-27/000051");
    }

    @Test
    void setvalForgetsOnlyTheKeysWhoseNumbersComeAgain() throws SQLException {
        run("CREATE SEQUENCE s" + INVOICES);
        for (String key : List.of("a", "b")) {
            run(acme("nextcode", "2026-03-31", ", key => 'old " + key + "'"));
            run(acme("nextcode", "2026-04-01", ", key => '" + key + "'"));
        }
        assertThat(run(acme("setval", "2026-04-01", ", 1"))).isEqualTo("1 01NV4");
        assertThat(run(acme("nextcode", "2026-04-01", ", key => 'c'")))
                .isEqualTo("INV/26-27/000002");
        assertThat(run(acme("nextcode", "2026-04-01", ", key => 'b'")))
                .isEqualTo("INV/26-27/000003");
        assertThat(run(acme("nextcode", "2026-04-01", ", key => 'a'")))
                .isEqualTo("INV/26-27/000001");
        assertThat(run(acme("nextcode", "2026-04-01", ", key => 'old b'")))
                .isEqualTo("INV/25-26/000002 01NV6");
    }

    @Test
    void manyCountersAreAdvancedAtOnceOrNotAtAll() throws SQLException {
        run("CREATE SEQUENCE s" + INVOICES);
        String advance = "ALTER SEQUENCE s ADVANCE COUNTERS ";
        assertThat(error(advance + "('acme', '2026-04-01', 90), ('beta', '2026-04-01', 1000000)"))
                .startsWith("22003");
        assertThat(error(advance + "('acme', NULL, 90)")).startsWith("22023");
        run(
                advance
                        + "('acme', '2026-12-24', 41), ('acme', '2025-04-01', 7, false), ('acme', '2026-04-01', 5)");
        assertThat(code("2026-04-01")).isEqualTo("INV/26-27/000042");
        assertThat(code("2026-03-01")).isEqualTo("INV/25-26/000007");

        run("ALTER SEQUENCE s QUOTA COUNTERS 3");
        run("ALTER SEQUENCE s NEW COUNTERS SKIP 1000");
        assertThat(run(acme("peekcode", "2027-04-01", ""))).isEqualTo("INV/27-28/001001");
        assertThat(code("2027-04-01")).isEqualTo("INV/27-28/001001 01NV5");
        assertThat(error(acme("nextcode", "2028-04-01", "")))
                .startsWith("54000")
                .contains("3 counters");
        assertThat(code("2027-04-01")).isEqualTo("INV/27-28/001002");
        assertThat(error("ALTER SEQUENCE s MAXVALUE 1000"))
                .startsWith("22023")
                .contains("acme", "1002");
    }
}
