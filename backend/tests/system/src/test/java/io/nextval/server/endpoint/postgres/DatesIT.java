package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.config.SecurityConfig;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.temporal.ChronoUnit;
import java.util.Calendar;
import java.util.List;
import java.util.TimeZone;

/** Dates as parameters and results, through Nextval's driver and through PostgreSQL's. */
@Timeout(120)
final class DatesIT {
    /** The first time is one that Berlin's clocks skip. */
    private static final String VALUES =
            "SELECT timestamp '2026-03-29 02:30:00.5', date '1999-12-31', interval '1 day -01:30:00.25',"
                    + " interval '14 mons 3 days'";

    private static PostgresNode node;
    private static Instant started;

    @BeforeAll
    static void start(@TempDir Path directory) throws InterruptedException {
        started = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        node = PostgresNode.start(directory, SecurityConfig.TRUST);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** With a threshold of -1, pgjdbc uses binary formats at once. */
    private static Connection connect(String client) throws SQLException {
        Connection connection =
                switch (client) {
                    case "nextval" -> node.connectByOwnDriver();
                    case "text" -> node.connect("nextval", "", "");
                    default -> node.connect("nextval", "", "?prepareThreshold=-1");
                };
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET TIME ZONE 'Europe/Berlin'");
        }
        return connection;
    }

    private static ResultSet row(Connection connection, String sql, Object... parameters)
            throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
        ResultSet rows = statement.executeQuery();
        assertThat(rows.next()).isTrue();
        return rows;
    }

    @ParameterizedTest
    @ValueSource(strings = {"nextval", "text", "binary"})
    void givesResultsTheirTypes(String client) throws SQLException {
        try (Connection connection = connect(client)) {
            ResultSet row = row(connection, VALUES);
            ResultSetMetaData columns = row.getMetaData();
            assertThat(
                            List.of(
                                    columns.getColumnType(1),
                                    columns.getColumnType(2),
                                    columns.getColumnType(3)))
                    .containsExactly(
                            java.sql.Types.TIMESTAMP, java.sql.Types.DATE, java.sql.Types.OTHER);
            assertThat(columns.getColumnTypeName(3)).isEqualTo("interval");
            assertThat(row.getObject(1, LocalDateTime.class)).isEqualTo("2026-03-29T02:30:00.5");
            assertThat(row.getObject(1)).isEqualTo(Timestamp.valueOf("2026-03-29 02:30:00.5"));
            assertThat(
                            row.getTimestamp(
                                            1,
                                            Calendar.getInstance(
                                                    TimeZone.getTimeZone("Asia/Tokyo")))
                                    .toInstant())
                    .isEqualTo("2026-03-28T17:30:00.5Z");
            assertThat(row.getObject(2, LocalDate.class)).isEqualTo("1999-12-31");
            assertThat(row.getObject(2)).isEqualTo(java.sql.Date.valueOf("1999-12-31"));
            assertThat(row.getDate(2).toLocalDate()).isEqualTo("1999-12-31");
            assertThat(row.getString(3)).isEqualTo("1 day -01:30:00.25");
            assertThat(row.getObject(4).toString()).startsWith("1 year").contains("2 mons 3 days");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"nextval", "text", "binary"})
    void takesParametersInTheSessionsTimeZone(String client) throws SQLException {
        try (Connection connection = connect(client)) {
            String sql =
                    "SELECT count(*) FROM (VALUES (timestamptz '2026-06-30 22:00+00')) t (at) WHERE ";
            LocalDate day = LocalDate.of(2026, 7, 1);
            for (Object midnight :
                    List.of(
                            "2026-07-01",
                            day,
                            day.atStartOfDay(),
                            OffsetDateTime.parse("2026-07-01T00:00+02:00"),
                            Timestamp.from(Instant.parse("2026-06-30T22:00:00Z")))) {
                assertThat(row(connection, sql + "at = ?", midnight).getLong(1))
                        .as("%s", midnight)
                        .isOne();
            }
            assertThat(row(connection, sql + "at::date = ?", day).getLong(1)).isOne();
            assertThat(
                            row(connection, sql + "at - ? = '2026-06-30 22:30'", "90 minutes")
                                    .getLong(1))
                    .isOne();
            assertThat(
                            row(connection, sql + "at + ? * interval '1 day' = '2026-07-03'", 2)
                                    .getLong(1))
                    .isOne();
        }
    }

    @Test
    void convertsIntervalsToAndFromJavasTypes() throws SQLException {
        try (Connection connection = connect("nextval")) {
            ResultSet row =
                    row(
                            connection,
                            VALUES + ", ?::interval, ?::interval",
                            Duration.ofMinutes(-90),
                            Period.of(1, 2, 3));
            assertThat(row.getObject(3, Duration.class))
                    .isEqualTo(Duration.parse("PT22H29M59.75S"));
            assertThat(row.getObject(4, Period.class)).isEqualTo(Period.of(1, 2, 3));
            assertThatThrownBy(() -> row.getObject(4, Duration.class))
                    .hasMessageContaining("Duration");
            assertThat(row.getObject(5)).isEqualTo("-01:30:00");
            assertThat(row.getObject(6)).isEqualTo("1 year 2 mons 3 days");
        }
    }

    /** PostgreSQL's driver sends GMT-02:00 for a JVM in GMT+02:00. */
    @ParameterizedTest
    @CsvSource({"Asia/Tokyo, 32400", "GMT-02:00, 7200", "UTC+3:30, -12600"})
    void takesTheTimeZoneOfAPostgresClient(String zone, long offset) throws SQLException {
        try (Connection connection = node.connect("nextval", "", "");
                Statement statement = connection.createStatement()) {
            statement.execute("SET TIME ZONE '" + zone + "'");
            assertThat(row(connection, "SELECT extract(timezone FROM now())").getLong(1))
                    .isEqualTo(offset);
        }
    }

    @Test
    void datesEventsByTheWallClock() throws SQLException {
        try (Connection connection = connect("nextval");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SEQUENCE noted");
            statement.execute("DROP SEQUENCE noted");
            ResultSet row =
                    row(
                            connection,
                            "SELECT min(happened), max(happened), now() FROM nextval.events");
            for (int i = 1; i <= 3; i++) {
                assertThat(row.getObject(i, Instant.class)).isBetween(started, Instant.now());
            }
        }
    }
}
