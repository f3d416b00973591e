package io.nextval.numberer;

import static io.nextval.numberer.Lab.OFTEN;
import static io.nextval.numberer.Lab.SEQUENCE;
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

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;

/** The column that gets the current time together with the number. */
@Timeout(120)
final class TouchColumnIT {
    @RegisterExtension static final Postgres POSTGRES = new Postgres("touch_column");
    @RegisterExtension static final MariaDb MARIADB = new MariaDb("shop");
    @RegisterExtension static final Engines ENGINES = new Engines(POSTGRES, MARIADB);
    @RegisterExtension final Lab lab = new Lab();

    /** Earlier than any time that a test stores, even in whole seconds. */
    private final Instant start = Instant.now().minusSeconds(1);

    private static String create(Engine engine, String type) throws Exception {
        cluster(SEQUENCE);
        String url =
                ENGINES.create(engine, "id int PRIMARY KEY, code varchar(20), updated_at " + type);
        execute(url, "INSERT INTO invoice (id) VALUES (1)");
        return url;
    }

    /** The last column reads the time as a text, in the zone before it or else in UTC. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    POSTGRESQL | timestamp    |                | updated_at::text
                    POSTGRESQL | timestamp    | Asia/Kathmandu | updated_at::text
                    POSTGRESQL | timestamp    | -03:30         | updated_at::text
                    POSTGRESQL | timestamptz  | +02:00         | (updated_at AT TIME ZONE INTERVAL '02:00')::text
                    MYSQL      | datetime(6)  | -03:30         | CAST(updated_at AS CHAR)
                    MYSQL      | timestamp(6) NULL | +02:00    | CAST(CONVERT_TZ(updated_at, @@time_zone, '+02:00') AS CHAR)
                    MARIADB    | datetime(6)  |                | CAST(updated_at AS CHAR)
                    MARIADB    | timestamp(6) NULL | +02:00    | CAST(CONVERT_TZ(updated_at, @@time_zone, '+02:00') AS CHAR)
                    H2         | timestamp    | Asia/Kathmandu | CAST(updated_at AS VARCHAR)
                    H2         | timestamp with time zone |    | FORMATDATETIME(updated_at, 'yyyy-MM-dd HH:mm:ss', 'en', 'UTC')
                    SQLITE     | datetime(6)  |                | updated_at
                    SQLITE     | text         | -03:30         | updated_at
                    SQLITE     | timestamp DEFAULT 1700000000000 | | datetime(updated_at / 1000, 'unixepoch')
                    SQLITE     | timestamp DEFAULT 1700000000 | | datetime(updated_at, 'unixepoch')
                    """)
    void getsTheCurrentTimeWhateverTheSessionsZone(
            Engine engine, String type, @Nullable ZoneId zone, String asText) throws Exception {
        String url = create(engine, type);
        HikariDataSource pool = lab.pool(url);
        pool.setConnectionInitSql(
                switch (engine) {
                    case POSTGRESQL, H2 -> "SET TIME ZONE 'Asia/Tokyo'";
                    case SQLITE -> "SELECT 1";
                    default -> "SET time_zone = '+09:00'";
                });
        DocumentNumberer.Builder invoices =
                DocumentNumberer.of(pool, "invoice", "id", "code").touchColumn("updated_at");
        number(lab.start(zone == null ? invoices : invoices.timestampZone(zone)), 1);

        String text = rows(url, "SELECT " + asText + " FROM invoice").get(0);
        assertThat(
                        LocalDateTime.parse(text.replace(' ', 'T'))
                                .atZone(zone == null ? ZoneOffset.UTC : zone)
                                .toInstant())
                .isBetween(start, Instant.now());
        if (engine == Engine.SQLITE) {
            assertThat(text).matches("\\S{10} \\S{8}(\\.\\d{6})?");
        }
    }

    @Test
    void theStatementForAHeldRowTouchesIt() throws Exception {
        String url = create(Engine.POSTGRESQL, "timestamptz");
        execute(url, "INSERT INTO invoice (id) VALUES (2)");
        lab.start(lab.invoices(url).touchColumn("updated_at").searchInterval(OFTEN));
        Lab.awaitStates("settled|2");
        cluster("SELECT forget('inv', 2)");
        execute(url, "UPDATE invoice SET code = NULL, updated_at = NULL WHERE id = 2");

        execute(url, statement(lab.awaitLogged("invoice 2 is held"), "the database"));
        assertThat(rows(url, "SELECT count(updated_at) FROM invoice")).isEqualTo(List.of("2"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    POSTGRESQL | date      | updated_at |                  | has the type date, which is no timestamp
                    MARIADB    | bigint    | updated_at |                  | has the type bigint, which is no timestamp
                    SQLITE     | date      | updated_at |                  | has the type date, which is no timestamp
                    POSTGRESQL | timestamp | changed_at |                  | does not exist
                    POSTGRESQL | timestamp | now()      |                  | is not the plain name
                    POSTGRESQL | timestamp | UPDATED_AT | updated_at::date | also gives a document its date
                    SQLITE     | text      | code       |                  | also gives a document its number
                    SQLITE     | text      | id         |                  | also gives a document its id
                    """)
    void anUnsuitableColumnFailsTheStart(
            Engine engine, String type, String touch, @Nullable String date, String cause)
            throws Exception {
        DocumentNumberer.Builder invoices = lab.invoices(create(engine, type)).touchColumn(touch);
        assertThatThrownBy(() -> lab.start(date == null ? invoices : invoices.date(date)))
                .hasMessageContainingAll("the touch column " + touch, cause, "Name a timestamp");
    }
}
