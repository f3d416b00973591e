package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.config.SecurityConfig;
import io.nextval.testkit.Sql;
import io.nextval.timeouts.Timeouts;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Date;
import java.sql.DriverManager;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.TimeUnit;

/** Series, dates and formatted numbers through PostgreSQL's protocol, with pgjdbc and psql. */
@Timeout(120)
final class NextcodeIT {
    private static final String SIMPLE = "preferQueryMode=simple";
    private static final String EXTENDED = "prepareThreshold=0";
    private static final String PREPARED = "prepareThreshold=2";
    private static final String BINARY = "prepareThreshold=-1&binaryTransferEnable=DATE";
    private static final LocalDate LAST_DAY = LocalDate.of(2026, 3, 31);
    private static final LocalDate FIRST_DAY = LocalDate.of(2026, 4, 1);

    private static PostgresNode node;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        node = PostgresNode.start(directory, SecurityConfig.TRUST);
        Sql.execute(
                node.nativeUrl(),
                "CREATE SEQUENCE inv WITH ACCOUNTS WITH SERIES PER YEAR STARTING MONTH 4 TIME ZONE 'Asia/Kolkata' FORMAT '{YY}-{EE}/{MM}{DD}/{N:3}'");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** The session's zone is far from every other zone in the test, so a conversion would show. */
    private static Connection connect(String mode) throws SQLException {
        Connection connection = node.connect("nextval", "", "?" + mode);
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET TIME ZONE 'Pacific/Pago_Pago'");
        }
        return connection;
    }

    private static Object value(PreparedStatement call) throws SQLException {
        try (ResultSet row = call.executeQuery()) {
            assertThat(row.next()).isTrue();
            return row.getObject(1);
        }
    }

    private static Object value(Connection connection, String sql, @Nullable Object... parameters)
            throws SQLException {
        try (PreparedStatement call = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                call.setObject(i + 1, parameters[i]);
            }
            return value(call);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {SIMPLE, EXTENDED, PREPARED, BINARY})
    void everyFormOfADateSelectsThatDay(String mode) throws SQLException {
        Calendar east = Calendar.getInstance(TimeZone.getTimeZone("Pacific/Kiritimati"));
        Date midnightInEast =
                new Date(
                        FIRST_DAY
                                .atStartOfDay(ZoneId.of("Pacific/Kiritimati"))
                                .toInstant()
                                .toEpochMilli());
        try (Connection connection = connect(mode);
                PreparedStatement draw =
                        connection.prepareStatement(
                                "SELECT nextcode(?, series => ?, on_date => ?)")) {
            draw.setString(1, "inv");
            draw.setString(2, "o'hara ü " + mode.hashCode());
            for (int round = 0; round < 3; round++) {
                draw.setString(3, "2026-03-31");
                assertThat(value(draw)).isEqualTo("25-26/0331/00" + (2 * round + 1));
                draw.setDate(3, Date.valueOf(LAST_DAY));
                assertThat(value(draw)).isEqualTo("25-26/0331/00" + (2 * round + 2));
                draw.setDate(3, midnightInEast, east);
                assertThat(value(draw)).isEqualTo("26-27/0401/00" + (2 * round + 1));
                draw.setObject(3, FIRST_DAY);
                assertThat(value(draw)).isEqualTo("26-27/0401/00" + (2 * round + 2));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {SIMPLE, EXTENDED, PREPARED, BINARY})
    void theOtherFunctionsAndTheViewsTakeSeriesAndDate(String mode) throws SQLException {
        long series = Math.abs((long) mode.hashCode());
        String counter = ", series => ?, on_date => ?)";
        try (Connection c = connect(mode)) {
            assertThat(
                            value(
                                    c,
                                    "SELECT setval('inv', ?, ?" + counter,
                                    10L,
                                    false,
                                    series,
                                    FIRST_DAY))
                    .isEqualTo(10L);
            assertThat(value(c, "SELECT peekcode('inv'" + counter, series, FIRST_DAY))
                    .isEqualTo("26-27/0401/010");
            for (LocalDate date : List.of(FIRST_DAY, LAST_DAY, LAST_DAY)) {
                assertThat(
                                value(
                                        c,
                                        "SELECT nextcode('inv', key => ?" + counter,
                                        "order 7",
                                        series,
                                        date))
                        .isEqualTo("26-27/0401/010");
            }
            assertThat(
                            value(
                                    c,
                                    "SELECT number_for('inv', ?" + counter,
                                    "order 7",
                                    series,
                                    FIRST_DAY))
                    .isEqualTo(10L);
            assertThat(value(c, "SELECT nextval('inv'" + counter, series, FIRST_DAY))
                    .isEqualTo(11L);
            assertThat(value(c, "SELECT settle('inv', ?" + counter, 10L, series, FIRST_DAY))
                    .isEqualTo(1L);
            assertThat(
                            value(
                                    c,
                                    "SELECT void('inv', ?, ?" + counter,
                                    11,
                                    "cancelled",
                                    series,
                                    FIRST_DAY))
                    .isEqualTo(1L);
            assertThat(value(c, "SELECT settled('inv'" + counter, series, FIRST_DAY))
                    .isEqualTo(11L);
            assertThat(value(c, "SELECT forget('inv', ?" + counter, 10L, series, FIRST_DAY))
                    .isEqualTo(1L);
            assertThat(value(c, "SELECT advance('inv', ?" + counter, 20L, series, FIRST_DAY))
                    .isEqualTo(20L);
            for (Object start : List.of(FIRST_DAY, Date.valueOf(FIRST_DAY), FIRST_DAY)) {
                assertThat(
                                value(
                                        c,
                                        "SELECT period_end FROM nextval.series WHERE series = ? AND period_start = ?",
                                        String.valueOf(series),
                                        start))
                        .isEqualTo(Date.valueOf("2027-03-31"));
            }
            assertThat(
                            value(
                                    c,
                                    "SELECT code FROM nextval.numbers WHERE series = ? AND state = 'void'",
                                    String.valueOf(series)))
                    .isEqualTo("26-27/0401/011");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {SIMPLE, EXTENDED, BINARY})
    void aBadArgumentIsNamedAndDrawsNothing(String mode) throws SQLException {
        String sql = "SELECT nextcode('inv', series => ?, on_date => ?)";
        String series = "bad " + mode.hashCode();
        try (Connection c = connect(mode)) {
            assertThatThrownBy(() -> value(c, sql, series, "2027-02-29"))
                    .hasMessageContaining("on_date")
                    .hasFieldOrPropertyWithValue("SQLState", "22008");
            assertThatThrownBy(() -> value(c, sql, series, LocalDate.of(999, 1, 1)))
                    .hasMessageContaining("on_date");
            assertThatThrownBy(() -> value(c, sql, series, FIRST_DAY.atTime(23, 30)))
                    .hasMessageContaining("on_date");
            assertThatThrownBy(() -> value(c, sql, series, null))
                    .hasMessageContaining("on_date")
                    .hasFieldOrPropertyWithValue("SQLState", "22004");
            assertThatThrownBy(() -> value(c, sql, "", FIRST_DAY))
                    .hasMessageContaining("series")
                    .hasFieldOrPropertyWithValue("SQLState", "22023");
            assertThat(
                            value(
                                    c,
                                    "SELECT count(*) FROM nextval.series WHERE series IN (?, '')",
                                    series))
                    .isEqualTo(0L);
        }
    }

    @Test
    void theStatementIsDescribedWithItsTypes() throws SQLException {
        try (Connection connection = connect(EXTENDED);
                PreparedStatement draw =
                        connection.prepareStatement(
                                "SELECT nextcode(?, on_date => ?, series => ?, key => ?)")) {
            ParameterMetaData parameters = draw.getParameterMetaData();
            assertThat(
                            List.of(
                                    parameters.getParameterTypeName(1),
                                    parameters.getParameterTypeName(2),
                                    parameters.getParameterTypeName(3),
                                    parameters.getParameterTypeName(4)))
                    .containsExactly("text", "date", "text", "text");
            assertThat(draw.getMetaData().getColumnLabel(1)).isEqualTo("nextcode");
            assertThat(draw.getMetaData().getColumnTypeName(1)).isEqualTo("text");
        }
    }

    @Test
    @Tag("thorough")
    void psqlCreatesDrawsAndLists(@TempDir Path directory) throws Exception {
        Path script =
                Files.writeString(
                        directory.resolve("script.sql"),
                        """
            CREATE SEQUENCE monthly WITH SERIES PER MONTH FORMAT '{series}-{YYYY}{MM}-{N:2}';
            \\set tenant acme
            SELECT nextcode('monthly', series => :'tenant', on_date => DATE '2026-03-31');
            PREPARE draw(text, date) AS SELECT nextcode('monthly', series => $1, on_date => $2);
            EXECUTE draw('acme', '2026-03-01');
            EXECUTE draw('acme', DATE '2026-03-31' + 1);
            SELECT peekcode('monthly', series => 'acme', on_date => '2026-03-02'::date);
            SELECT series, period_end, last_value FROM nextval.series WHERE sequence_name = 'monthly' ORDER BY 2;
            """);
        Path output = directory.resolve("output");
        Process psql =
                new ProcessBuilder(
                                "psql",
                                "-XAtq",
                                "-h",
                                "127.0.0.1",
                                "-p",
                                String.valueOf(node.port()),
                                "-U",
                                "nextval",
                                "-f",
                                script.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertThat(psql.waitFor(Timeouts.seconds(60), TimeUnit.SECONDS)).isTrue();
        } finally {
            psql.destroyForcibly();
        }
        assertThat(Files.readAllLines(output))
                .containsExactly(
                        "acme-202603-01",
                        "acme-202603-02",
                        "acme-202604-01",
                        "acme-202603-03",
                        "acme|2026-03-31|2",
                        "acme|2026-04-30|1");
    }

    @ParameterizedTest
    @ValueSource(strings = {SIMPLE, EXTENDED})
    void aTimeOfMidnightMeansTheDayThatIsWritten(String mode) throws SQLException {
        String peek = "SELECT peekcode('inv', series => 'midnight', on_date => %s)";
        try (Connection postgres = connect(mode);
                Connection own = DriverManager.getConnection(node.nativeUrl())) {
            for (Connection c : List.of(postgres, own)) {
                for (String time :
                        List.of(
                                " 00:00:00",
                                " 00:00:00Z",
                                "T00:00:00.000+14:00",
                                " 00:00:00-0800")) {
                    assertThat(value(c, peek.formatted("?"), FIRST_DAY + time))
                            .isEqualTo("26-27/0401/001");
                    assertThat(value(c, peek.formatted("'" + FIRST_DAY + time + "'::date")))
                            .isEqualTo("26-27/0401/001");
                }
                assertThatThrownBy(() -> value(c, peek.formatted("?"), "2026-03-31 23:00:00Z"))
                        .hasFieldOrPropertyWithValue("SQLState", "22007");
                assertThat(value(c, "SHOW server_version_num")).isEqualTo("150000");
                assertThat(value(c, "SELECT current_setting('server_version_num')"))
                        .isEqualTo("150000");
            }
            assertThat(value(own, peek.formatted("?"), FIRST_DAY.atStartOfDay()))
                    .isEqualTo("26-27/0401/001");
        }
    }

    @Test
    void aTypedTimestampCountsInTheZoneOfTheSession() throws SQLException {
        String peek = "SELECT peekcode('inv', series => 'typed', on_date => ?)";
        try (Connection c = connect(EXTENDED)) {
            assertThat(value(c, peek, FIRST_DAY.atStartOfDay())).isEqualTo("26-27/0401/001");
            assertThat(value(c, peek, FIRST_DAY.atStartOfDay().atOffset(ZoneOffset.UTC)))
                    .isEqualTo("26-27/0401/001");
            // In UTC, this is midnight of the next fiscal year's first day.
            assertThatThrownBy(() -> value(c, peek, LAST_DAY.atTime(13, 0)))
                    .hasMessageContaining("on_date");
        }
    }
}
