package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;

import io.nextval.server.config.Auth;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * Scrambled numbers, later formats and ordered dates, through Nextval's driver and PostgreSQL's.
 */
@Timeout(120)
final class FormatsIT {
    private static final String SECRET = "00112233445566778899aabbccddeeff";
    private static final String PASSWORD = "a password";

    @TempDir private static Path directory = Path.of("");
    private static PostgresNode node;

    @BeforeAll
    static void start() throws InterruptedException, IOException, SQLException {
        Path password = Files.writeString(directory.resolve("password"), PASSWORD);
        node =
                PostgresNode.start(
                        directory,
                        new SecurityConfig(Auth.SCRAM, "boss", password, false, TlsConfig.OFF));
        run("boss", true, "CREATE USER clerk PASSWORD '" + PASSWORD + "'");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void dropSequence() {
        run("DROP SEQUENCE IF EXISTS s");
    }

    /** Returns all cells and warnings, or the SQLSTATE and the text of the error. */
    private static String run(String user, boolean pgjdbc, String sql) {
        try (Connection connection =
                        pgjdbc
                                ? node.connect(user, PASSWORD, "")
                                : DriverManager.getConnection(node.nativeUrl(), user, PASSWORD);
                Statement statement = connection.createStatement()) {
            StringJoiner result = new StringJoiner(" ");
            if (statement.execute(sql)) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                        result.add(rows.getString(column));
                    }
                }
            }
            return result
                    + (statement.getWarnings() == null
                            ? ""
                            : " " + statement.getWarnings().getMessage());
        } catch (SQLException e) {
            return e.getSQLState() + " " + e.getMessage();
        }
    }

    private static String run(String sql) {
        return run("boss", false, sql);
    }

    private static String draw(String date, String more) {
        return run("SELECT nextcode('s', on_date => '" + date + "'" + more + ")");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyPrivilegedUsersGetFromATextToItsNumberOrTheSecret(boolean pgjdbc) {
        run(
                "boss",
                pgjdbc,
                "CREATE SEQUENCE s WITH SERIES PER YEAR FORMAT '{YY}-{X:6:base32}' WITH ACCOUNTS");
        run("GRANT USAGE ON SEQUENCE s TO clerk");
        String code =
                run(
                        "clerk",
                        pgjdbc,
                        "SELECT nextcode('s', series => 'a', on_date => '2026-05-05')");
        assertThat(code)
                .matches("26-[0-9A-HJKMNP-TV-Z]{6}")
                .isNotEqualTo(draw("2026-05-05", ", series => 'b'"));
        String typed =
                code.toLowerCase(Locale.ROOT).substring(3).replace('0', 'o').replace('1', 'l');
        String numberOf = "SELECT number_of('s', '26-" + typed + "', series => 'a')";

        assertThat(run("clerk", pgjdbc, numberOf)).startsWith("42501");
        run("GRANT SELECT ON SEQUENCE s TO clerk");
        assertThat(run("clerk", pgjdbc, numberOf)).isEqualTo("1");
        assertThat(run("clerk", pgjdbc, numberOf.replace("'a'", "'b'"))).isEqualTo("null");
        assertThat(run("clerk", pgjdbc, "SELECT number_of('s', '" + code + "')"))
                .contains("requires a series");
        assertThat(
                        run(
                                "clerk",
                                pgjdbc,
                                "SELECT settle('s', code => '26-" + typed + "', series => 'a')"))
                .isEqualTo("1");
        assertThat(run("SELECT number, state FROM nextval.numbers WHERE code = '" + code + "'"))
                .isEqualTo("1 settled");

        assertThat(run("clerk", pgjdbc, "SELECT secret_of('s')")).startsWith("42501");
        run("ALTER SEQUENCE s OWNER TO clerk");
        assertThat(run("clerk", pgjdbc, "SELECT secret_of('s')")).matches("[0-9a-f]{64}");
        assertThat(run("ALTER SEQUENCE s SECRET '" + SECRET + "'")).startsWith("55000");
    }

    @Test
    void noViewLogOrErrorShowsTheSecret() {
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        Logger audit = (Logger) LoggerFactory.getLogger("io.nextval.audit");
        audit.setLevel(Level.INFO);
        audit.addAppender(log);
        List<String> shown = new ArrayList<>();
        try {
            for (String sql :
                    List.of(
                            "CREATE SEQUENCE s FORMAT '{X:8}' SECRET '%s'",
                            "ALTER SEQUENCE s START 5 SECRET '%s'",
                            "SELECT nextcode('s')",
                            "EXPLAIN ALTER SEQUENCE s SECRET '%s'",
                            "ALTER SEQUENCE s SECRET %s",
                            "ALTER SEQUENCE s SECRET = '%s'",
                            "ALTER SEQUENCE s SECRET '%s",
                            "ALTER SEQUENCE s SECRET \"%s\"",
                            "ALTER SEQUENCE s SECERT '%s'",
                            "ALTER SEQUENCE s SECRET '%sx'",
                            "ALTER SEQUENCE s '%s'",
                            "CREATE SEQUENCE other SECRET '%s'",
                            "SHOW CREATE SEQUENCE s",
                            "DESCRIBE s")) {
                shown.add(run(sql.replace("%s", SECRET)));
                shown.add(run("boss", true, sql.replace("%s", SECRET)));
            }
        } finally {
            audit.detachAppender(log);
        }
        for (String view :
                run("SELECT table_name FROM information_schema.tables WHERE table_schema = 'nextval'")
                        .split(" ", -1)) {
            shown.add(run("SELECT * FROM nextval." + view));
        }
        log.list.forEach(event -> shown.add(event.getFormattedMessage()));

        // pgjdbc writes this error itself, and sends nothing.
        shown.removeIf(line -> line.startsWith("42601 Unterminated string literal started"));

        assertThat(run("SELECT secret_of('s')")).isEqualTo(SECRET);
        assertThat(shown)
                .hasSizeGreaterThan(45)
                .anyMatch(line -> line.contains("START WITH 5 SECRET"))
                .noneMatch(line -> line.contains(SECRET.substring(4, 16)));
    }

    @Test
    void theSequenceEndsWithTheDomain() {
        run("CREATE SEQUENCE s START 999999 FORMAT '{X:6}'");
        assertThat(run("SELECT nextcode('s')")).matches("\\d{6}");
        assertThat(run("SELECT nextcode('s')")).startsWith("2200H");
        assertThat(run("ALTER SEQUENCE s MAXVALUE 1000000"))
                .contains("22023", "room for 999999 numbers");
    }

    @Test
    void aNewFormatBeginsWithAnUnusedPeriodAndEarlierTextsStay() {
        run("CREATE SEQUENCE s PER YEAR FORMAT 'RE-{YYYY}-{N:3}' WITH ACCOUNTS");
        assertThat(draw("2026-12-01", ", key => 'order 1'")).isEqualTo("RE-2026-001");
        String alter = "ALTER SEQUENCE s FORMAT 'INV-{YYYY}-{N:5}'";
        assertThat(run(alter)).contains("55000", "add FROM");
        assertThat(run(alter + " FROM '2026-01-01'")).contains("55000", "FROM '2027-01-01'");
        assertThat(run(alter + " FROM '2027-02-01'")).contains("22023", "FROM '2028-01-01'");
        assertThat(run(alter + " FROM '2027-01-01'")).isEmpty();
        assertThat(run("ALTER SEQUENCE s FORMAT 'Z{YY}{X:6}' FROM '2028-01-01'")).isEmpty();

        assertThat(draw("2027-01-02", ", key => 'order 1'")).startsWith("RE-2026-001 ");
        assertThat(draw("2026-12-31", "")).isEqualTo("RE-2026-002");
        assertThat(draw("2027-01-02", "")).isEqualTo("INV-2027-00001");
        String scrambled = draw("2028-01-02", "");
        assertThat(
                        run(
                                "SELECT settle('s', code => ARRAY['RE-2026-001', 'INV-2027-00001', '"
                                        + scrambled
                                        + "'])"))
                .isEqualTo("3");
        assertThat(run("SELECT settle('s', code => 'INV-2026-00002')")).startsWith("22023");
        assertThat(run("ALTER SEQUENCE s FORMAT 'RE-{YYYY}-{N:3}' FROM '2027-01-01'"))
                .contains("FROM '2029-01-01'");

        run("ALTER SEQUENCE s FORMAT 'Y{YY}{X:8}' FROM '2029-01-01'");
        assertThat(run("SELECT max_value FROM nextval.sequences WHERE name = 's'"))
                .isEqualTo("99999999");
        run("ALTER SEQUENCE s FORMAT 'Z{YY}{X:6}' FROM '2029-01-01'");
        assertThat(run("SELECT format_changes FROM nextval.sequences WHERE name = 's'"))
                .isEqualTo(
                        "FORMAT 'INV-{YYYY}-{N:5}' FROM '2027-01-01' FORMAT 'Z{YY}{X:6}' FROM '2028-01-01'");
        assertThat(run("SELECT number_of('s', '" + scrambled + "')")).isEqualTo("1");
    }

    @Test
    void aCounterKeepsItsDatesInOrderUntilSetvalCorrectsThem() {
        run("CREATE SEQUENCE s PER YEAR WITH ACCOUNTS");
        draw("2026-03-02", ", key => 'first'");
        run("ALTER SEQUENCE s WITH DATES IN ORDER");
        assertThat(draw("2026-03-01", "")).contains("55000", "refuses 2026-03-01 after 2026-03-02");
        assertThat(draw("2026-12-03", "")).isEqualTo("2");
        assertThat(draw("2026-03-02", ", key => 'first'")).isEqualTo("1");
        assertThat(draw("2025-12-31", "")).isEqualTo("1");
        assertThat(run("SELECT peekcode('s', on_date => '2026-03-12')")).startsWith("55000");
        run("SELECT setval('s', 2, on_date => '2026-03-02')");
        assertThat(draw("2026-03-12", "")).isEqualTo("3");
        assertThat(run("SELECT max(latest_date) FROM nextval.series")).isEqualTo("2026-03-12");
        run("SELECT setval('s', 20, on_date => '2026-01-01')");
        assertThat(draw("2026-03-11", "")).startsWith("55000");
    }

    @Test
    void restartDoesNotUnlockTheSecret() {
        run("CREATE SEQUENCE s FORMAT '{X:6}'");
        run("SELECT nextcode('s')");
        run("ALTER SEQUENCE s START 2 RESTART");
        assertThat(run("ALTER SEQUENCE s SECRET '" + SECRET + "'")).startsWith("55000");
        assertThat(run("ALTER SEQUENCE s NO FORMAT")).startsWith("55000");
    }

    @Test
    void twoSeriesNeverShareACreditorReference() {
        run("CREATE SEQUENCE s WITH SERIES MAXVALUE 999 FORMAT 'RF{rf} {series} {N:3}'");
        for (String first : List.of("AB", "c-1")) {
            assertThat(run("SELECT nextcode('s', series => '" + first + "')")).startsWith("RF");
            for (String same : first.equals("AB") ? List.of("ab", "A-B") : List.of("C1", "c 1")) {
                assertThat(run("SELECT nextcode('s', series => '" + same + "')"))
                        .contains("22023", first);
            }
        }
        assertThat(run("ALTER SEQUENCE s NO MAXVALUE")).contains("22023", "one creditor reference");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "FORMAT '{X:5}' | room for a million",
                "FORMAT '{X:3:base32}' | room for a million",
                "FORMAT '{X:8}{N}' | exactly one field",
                "FORMAT '{X:8}' LOADING | only with its SECRET",
                "FORMAT '{X:8}' SECRET 'abc' | hexadecimal digits",
                "WITH SERIES FORMAT 'RF{rf} {series} {N}' | one creditor reference",
                "PER YEAR FORMAT '{YY} RF{rf}{N}' | the period after {rf}",
                "WITH SERIES FORMAT '{series}{N:9}' | MAXVALUE that fixes",
                "FORMAT '{N:9}{be97}' | exactly 10 digits",
                "PER WEEK FORMAT '{YYYY}-{IW}-{N}' | {IYYY}",
                "PER YEAR STARTING MONTH 7 FORMAT '{CYYY}-{N}' | the fiscal year",
                "PER YEAR STARTING MONTH 2 DAY 29 | between 1 and 28",
                "FORMAT '{N}' FORMAT 'A{N}' FROM '2027-01-01' | requires PER"
            })
    void refusesAnInvalidDefinitionWithAReason(String options, String words) {
        assertThat(run("CREATE SEQUENCE s " + options)).startsWith("22023").contains(words);
    }

    @Test
    void warnsOfAFiscalYearBesideAMonthAndKeepsItsTexts() {
        assertThat(run("CREATE SEQUENCE s PER YEAR STARTING MONTH 7 FORMAT 'FA{YY}{MM}-{N:4}'"))
                .contains("{CY}");
        assertThat(draw("2027-01-05", "")).isEqualTo("FA2601-0001");
        assertThat(
                        run(
                                "SELECT nextcode('s', on_date => '2027-01-03') || nextval('t', series => '17')"))
                .contains("must be the only sequence function");
    }
}
