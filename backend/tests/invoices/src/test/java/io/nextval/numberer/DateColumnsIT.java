package io.nextval.numberer;

import static io.nextval.numberer.Lab.LONG;
import static io.nextval.numberer.Lab.OFTEN;
import static io.nextval.numberer.Lab.awaitRows;
import static io.nextval.numberer.Lab.cluster;
import static io.nextval.numberer.Lab.execute;
import static io.nextval.numberer.Lab.number;
import static io.nextval.numberer.Lab.statement;
import static io.nextval.testkit.Sql.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;

import io.nextval.integrations.Postgres;
import io.nextval.jdbc.DocumentNumberer;
import io.nextval.mariadb.MariaDb;
import io.nextval.numberer.Engines.Engine;
import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.database.Connections;
import io.nextval.numbering.sql.database.JdbcColumns;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.sql.Connection;
import java.sql.Date;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Which day a row's date is, however its database stores it. */
@Timeout(120)
final class DateColumnsIT {
    private static final String YEARLY =
            "CREATE SEQUENCE inv PER YEAR FORMAT '{YYYY}-{N}' WITH ACCOUNTS";
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final String IN_BERLIN = YEARLY + " TIME ZONE 'Europe/Berlin'";

    /** It is an instant, and takes no timestamp-zone. */
    private static final String MYSQL_TIMESTAMP = "timestamp(6) NULL";

    /** The last second of 2025 in Berlin, and the first of 2026. */
    private static final List<String> NEW_YEAR =
            List.of("2025-12-31 22:59:59", "2025-12-31 23:00:00");

    @RegisterExtension static final Postgres POSTGRES = new Postgres("date_columns");
    @RegisterExtension static final MariaDb MARIADB = new MariaDb("shop");
    @RegisterExtension static final Engines ENGINES = new Engines(POSTGRES, MARIADB);
    @RegisterExtension final Lab lab = new Lab();

    /** Each with a format for the SQL of a time in UTC. */
    static Stream<Arguments> timestamps() {
        List<Arguments> all = new ArrayList<>();
        for (Engine engine : List.of(Engine.POSTGRESQL, Engine.H2)) {
            all.add(Arguments.of(engine, "timestamp with time zone", "'%s+00'"));
            all.add(Arguments.of(engine, "timestamp", "'%s'"));
            all.add(Arguments.of(engine, "varchar(40)", "'%s.123Z'"));
        }
        for (Engine engine :
                List.of(Engine.MYSQL, Engine.MARIADB, Engine.MARIADB_WITH_MYSQL_DRIVER)) {
            all.add(
                    Arguments.of(
                            engine, MYSQL_TIMESTAMP, "CONVERT_TZ('%s', '+00:00', @@time_zone)"));
            all.add(Arguments.of(engine, "datetime(6)", "'%s'"));
            all.add(Arguments.of(engine, "varchar(40)", "'%s'"));
        }
        all.add(Arguments.of(Engine.SQLITE, "datetime", "'%s.000001'"));
        all.add(Arguments.of(Engine.SQLITE, "text", "strftime('%%FT%%T-08:00', '%s', '-8 hours')"));
        all.add(Arguments.of(Engine.SQLITE, "integer", "unixepoch('%s')"));
        all.add(Arguments.of(Engine.SQLITE, "datetime", "unixepoch('%s') * 1000"));
        all.add(Arguments.of(Engine.SQLITE, "real", "julianday('%s')"));
        return all.stream();
    }

    private static String create(Engine engine, String type, String format, List<String> times)
            throws Exception {
        String url = ENGINES.create(engine, "id int PRIMARY KEY, code varchar(20), issued " + type);
        for (int i = 0; i < times.size(); i++) {
            execute(
                    url,
                    "INSERT INTO invoice VALUES (%s, NULL, %s)"
                            .formatted(i + 1, format.formatted(times.get(i))));
        }
        return url;
    }

    /** Its sessions are in neither the JVM's zone nor the sequence's. */
    private HikariDataSource inHonolulu(Engine engine, String url) {
        HikariDataSource pool = lab.pool(url);
        pool.setConnectionInitSql(
                switch (engine) {
                    case POSTGRESQL, H2 -> "SET TIME ZONE 'Pacific/Honolulu'";
                    case SQLITE -> null;
                    default -> "SET time_zone = '-10:00'";
                });
        return pool;
    }

    private DocumentNumberer.Builder invoices(Engine engine, String url) {
        return DocumentNumberer.of(inHonolulu(engine, url), "invoice", "id", "code");
    }

    private SqlTable table(Engine engine, String url, String type) throws SQLException {
        Connections connections = Connections.of(inHonolulu(engine, url));
        SqlTable table =
                new SqlTable(
                        connections,
                        new JdbcColumns(
                                        "invoice",
                                        "id",
                                        null,
                                        "code",
                                        null,
                                        null,
                                        "issued",
                                        false,
                                        type.equals(MYSQL_TIMESTAMP) ? null : ZoneOffset.UTC,
                                        "1 = 1",
                                        "1 = 1",
                                        null,
                                        null)
                                .describe(connections, new SequenceName("", "inv")),
                        sequence -> "");
        table.useZone(BERLIN);
        return table;
    }

    @ParameterizedTest
    @MethodSource("timestamps")
    void aTimestampIsADayInTheZoneOfTheSequence(Engine engine, String type, String format)
            throws Exception {
        String url = create(engine, type, format, NEW_YEAR);
        cluster(IN_BERLIN);
        DocumentNumberer.Builder invoices = invoices(engine, url).date("issued");
        DocumentNumberer numberer =
                lab.start(
                        type.equals(MYSQL_TIMESTAMP)
                                ? invoices
                                : invoices.timestampZone(ZoneOffset.UTC));

        assertThat(number(numberer, 1)).isEqualTo("2025-1");
        assertThat(number(numberer, 2)).isEqualTo("2026-1");
    }

    @ParameterizedTest
    @MethodSource("timestamps")
    void queriesAndRemediesCompareTimestampsAsDays(Engine engine, String type, String format)
            throws Exception {
        String url =
                create(
                        engine,
                        type,
                        format,
                        List.of(
                                NEW_YEAR.get(0),
                                NEW_YEAR.get(1),
                                "2026-01-01 22:59:59",
                                "2026-01-01 23:00:00"));
        SqlTable table = table(engine, url, type);
        List<Document> due = table.due(9);
        LocalDate newYear = LocalDate.of(2026, 1, 1);
        assertThat(table.dueBefore(due.get(2), 9)).extracting(Document::id).containsExactly(1L);

        List<String> times = rows(url, "SELECT issued FROM invoice ORDER BY id");
        for (Document row : due) {
            paste(url, table.updateStatement(row.numbered("N" + row.id(), row.date())));
        }
        assertThat(rows(url, "SELECT issued FROM invoice WHERE code LIKE 'N%' ORDER BY id"))
                .isEqualTo(times);
        execute(url, "UPDATE invoice SET code = NULL WHERE id = 1");
        paste(url, table.updateStatement(due.get(0).numbered("N1", newYear)));
        assertThat(table.read(List.of(1L), DocumentTable.Freshness.ANY).values())
                .extracting(Document::date)
                .containsExactly(newYear);
    }

    @ParameterizedTest
    @CsvSource({"POSTGRESQL, timestamp", "MYSQL, datetime", "H2, timestamp", "SQLITE, datetime"})
    void aTimestampWithoutAnOffsetIsInTheNamedZoneOrIsRefused(Engine engine, String type)
            throws Exception {
        String url = create(engine, type, "'%s'", List.of("2025-12-31 23:30:00"));
        cluster(IN_BERLIN);
        try (DocumentNumberer unnamed = lab.start(invoices(engine, url).date("issued"))) {
            assertThatThrownBy(() -> number(unnamed, 1)).hasMessageContaining("Set timestamp-zone");
            lab.awaitLogged("such a row cannot be numbered");
        }

        DocumentNumberer named =
                lab.start(invoices(engine, url).date("issued").timestampZone(BERLIN));
        assertThat(number(named, 1)).isEqualTo("2025-1");
    }

    @ParameterizedTest
    @CsvSource({"MYSQL", "MARIADB"})
    void aTimestampOfMySqlAllowsOnlyTheZoneOfTheServer(Engine engine) throws Exception {
        String url = create(engine, "timestamp NULL", "'%s'", List.of());
        cluster(IN_BERLIN);
        String before = rows(url, "SELECT @@global.time_zone").get(0);
        execute(url, "SET GLOBAL time_zone = '+01:00'", "ALTER TABLE invoice ADD seen datetime");
        try {
            execute(url, "INSERT INTO invoice (id, issued) VALUES (1, '2026-01-01 00:05')");
            DocumentNumberer.Builder invoices = invoices(engine, url).date("issued");
            assertThatThrownBy(() -> lab.start(invoices.timestampZone(BERLIN))) // in summer
                    .hasMessageContainingAll("timestamp-zone", "DATETIME");
            assertThat(number(lab.start(invoices.timestampZone(ZoneOffset.ofHours(1))), 1))
                    .isEqualTo("2026-1");
            assertThat(number(lab.start(invoices.timestampZone(BERLIN).touchColumn("seen")), 1))
                    .isEqualTo("2026-1");
        } finally {
            execute(url, "SET GLOBAL time_zone = '" + before + "'");
        }
    }

    @Test
    void warnsOfAZoneThatATimestampWithAnOffsetIgnores() throws Exception {
        String url = create(Engine.POSTGRESQL, "timestamptz", "'%s+00'", NEW_YEAR);
        cluster(IN_BERLIN);
        lab.start(lab.invoices(url).date("issued").timestampZone(BERLIN));
        lab.awaitLogged("timestamp-zone has no effect");
    }

    @Test
    void aSequenceWithoutAZoneRefusesTimestampsUntilTheStatementOfTheErrorHasRun()
            throws Exception {
        String url = create(Engine.POSTGRESQL, "timestamptz", "'%s+00'", NEW_YEAR);
        cluster(YEARLY);
        DocumentNumberer numberer =
                lab.start(lab.invoices(url).date("issued").searchInterval(OFTEN));
        assertThatThrownBy(() -> number(numberer, 2))
                .hasMessageContaining("ALTER SEQUENCE inv TIME ZONE");

        cluster(
                statement(lab.awaitLogged("no row can be numbered"), "Nextval")
                        .replace("UTC", BERLIN.getId()));
        awaitRows(url, "SELECT code FROM invoice ORDER BY id", "2025-1", "2026-1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "POSTGRESQL | issued::date | timestamptz | '%s+00'",
                "POSTGRESQL | (CAST(invoice.issued AS date)) | timestamptz | '%s+00'",
                "H2 | cast(issued as DATE) | timestamp with time zone | '%s+00'",
                "MYSQL | date(issued) | timestamp NULL | CONVERT_TZ('%s', '+00:00', @@time_zone)",
                "MARIADB | DATE(issued) | timestamp NULL | CONVERT_TZ('%s', '+00:00', @@time_zone)"
            })
    void aCastWarnsUntilTheSequenceHasAZoneAndThenFollowsThat(
            Engine engine, String cast, String type, String format) throws Exception {
        String url = create(engine, type, format, NEW_YEAR.subList(0, 1));
        cluster(YEARLY);
        try (DocumentNumberer withoutZone = lab.start(invoices(engine, url).date(cast))) {
            assertThat(number(withoutZone, 1)).isEqualTo("2025-1");
            cluster(
                    statement(
                                    lab.awaitLogged(
                                            "follows the time zone of the database session"),
                                    "Nextval")
                            .replace("UTC", BERLIN.getId()));
        }
        execute(
                url,
                "INSERT INTO invoice VALUES (2, NULL, " + format.formatted(NEW_YEAR.get(1)) + ")");
        assertThat(number(lab.start(invoices(engine, url).date(cast)), 2)).isEqualTo("2026-1");
    }

    @Test
    void anotherExpressionOfAZonedTimestampWarnsUnlessItNamesAZone() throws Exception {
        String url = create(Engine.POSTGRESQL, "timestamptz", "'%s+00'", NEW_YEAR);
        cluster(IN_BERLIN);
        try (DocumentNumberer named =
                lab.start(lab.invoices(url).date("(issued AT TIME ZONE 'Asia/Tokyo')::date"))) {
            assertThat(number(named, 1)).isEqualTo("2026-1");
        }
        assertThat(lab.loggedBesidesConstraint()).isEmpty();

        lab.start(lab.invoices(url).date("date_trunc('month', issued)::date"));
        lab.awaitLogged("follows the time zone of the database session");
    }

    @ParameterizedTest
    @CsvSource({
        "'', ''",
        "'', TIME ZONE 'Pacific/Pago_Pago'",
        "?date_precision=seconds, TIME ZONE 'Pacific/Pago_Pago'",
        "?date_class=text, TIME ZONE 'Pacific/Pago_Pago'",
        "?date_class=text&date_string_format=dd.MM.yyyy, ''",
        "?date_class=real, TIME ZONE 'Pacific/Pago_Pago'"
    })
    void aDateThatSqlitesDriverHasStoredKeepsItsDay(String options, String zone) throws Exception {
        String url = create(Engine.SQLITE, "date", "", List.of()) + options;
        cluster(YEARLY + " " + zone);
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO invoice VALUES (1, NULL, ?)")) {
            insert.setDate(1, Date.valueOf("2026-01-01"));
            insert.execute();
        }
        assertThat(lab.start(lab.invoices(url).date("issued")).await(1, LONG).orElseThrow().date())
                .isEqualTo("2026-01-01");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "text, '2026-03-02'",
                "date, '2026-03-02 00:00:00+01:00'",
                "date, '2026-03-02 00:00:00'",
                "date, 1772449200"
            })
    void sqlitesDaysNeedNoZone(String type, String value) throws Exception {
        String url = create(Engine.SQLITE, type, "%s", List.of(value));
        cluster(YEARLY);
        assertThat(lab.start(lab.invoices(url).date("issued")).await(1, LONG).orElseThrow().date())
                .isEqualTo("2026-03-02");
    }

    @ParameterizedTest
    @CsvSource({
        "POSTGRESQL, date, 20266-01-01",
        "POSTGRESQL, date, infinity",
        "POSTGRESQL, timestamptz, -infinity",
        "POSTGRESQL, timestamp, infinity",
        "POSTGRESQL, text, 2026-02-30",
        "MARIADB, date, 0000-00-00",
        "MARIADB_WITH_MYSQL_DRIVER, date, 0000-00-00",
        "MARIADB, datetime, 0000-00-00",
        "MARIADB, timestamp NULL, 0000-00-00",
        "H2, timestamp, 20266-01-01",
        "SQLITE, datetime, 20260302",
        "SQLITE, date, soon"
    })
    void anImpossibleDateRefusesOnlyItsRowAndNoDraft(Engine engine, String type, String value)
            throws Exception {
        String url = create(engine, type, "'%s'", List.of(value, value, "2026-03-02"));
        cluster(IN_BERLIN + " WITH DATES IN ORDER");
        DocumentNumberer.Builder invoices = lab.invoices(url).date("issued").when("id <> 2");
        // MariaDB's TIMESTAMP has a zone of its own.
        DocumentNumberer numberer =
                lab.start(
                        type.equals("timestamp NULL") ? invoices : invoices.timestampZone(BERLIN));

        assertThat(number(numberer, 3)).isEqualTo("2026-1");
        assertThatThrownBy(() -> number(numberer, 1))
                .hasMessageContaining("invoice 1 cannot be numbered: its date");
        assertThatThrownBy(() -> number(numberer, 2)).hasMessageContaining("is a draft");
        Connections connections = Connections.of(lab.pool(url));
        SqlTable drafts =
                new SqlTable(
                        connections,
                        new JdbcColumns(
                                        "invoice", "id", null, "code", null, null, "issued", false,
                                        null, "1 = 1", "1 = 0", null, null)
                                .describe(connections, new SequenceName("", "inv")),
                        sequence -> "");
        assertThat(drafts.read(List.of(2L), DocumentTable.Freshness.ANY).values())
                .extracting(Document::problem)
                .containsExactly((String) null);
    }

    @ParameterizedTest
    @CsvSource({"POSTGRESQL, timestamptz", "MARIADB, datetime", "SQLITE, datetime"})
    void todayIsNotStoredInATimestampButInAText(Engine engine, String type) throws Exception {
        String url = create(engine, type, "", List.of());
        cluster(IN_BERLIN);
        assertThatThrownBy(() -> lab.start(lab.invoices(url).dateOrToday("issued")))
                .hasMessageContaining("Leave out default-today");

        create(engine, "varchar(10)", "%s", List.of("NULL"));
        LocalDate day =
                lab.start(lab.invoices(url).dateOrToday("issued"))
                        .await(1, LONG)
                        .orElseThrow()
                        .date();
        assertThat(rows(url, "SELECT issued FROM invoice")).containsExactly(String.valueOf(day));
    }

    private static void paste(String url, String line) throws SQLException {
        try (Connection session = DriverManager.getConnection(url)) {
            Lab.paste(session, line);
        }
    }
}
