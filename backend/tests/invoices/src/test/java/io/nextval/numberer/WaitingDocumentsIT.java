package io.nextval.numberer;

import static io.nextval.numberer.Lab.CLUSTER;
import static io.nextval.numberer.Lab.LONG;
import static io.nextval.numberer.Lab.OFTEN;
import static io.nextval.numberer.Lab.SEQUENCE;
import static io.nextval.numberer.Lab.awaitRows;
import static io.nextval.numberer.Lab.awaitStates;
import static io.nextval.numberer.Lab.cluster;
import static io.nextval.numberer.Lab.meters;
import static io.nextval.numberer.Lab.number;
import static io.nextval.testkit.Sql.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.integrations.Postgres;
import io.nextval.jdbc.DocumentNumberer;
import io.nextval.numbering.numberer.Backlog;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/** On PostgreSQL: no document waits unseen or out of turn, and none holds up the others. */
@Timeout(180)
final class WaitingDocumentsIT {
    private static final String DATED =
            "CREATE SEQUENCE inv WITH SERIES PER YEAR TIME ZONE 'UTC' FORMAT '{YY}-{N}' WITH ACCOUNTS";
    private static final String CODES = "SELECT coalesce(code, '-') FROM invoice ORDER BY id";

    @RegisterExtension static final Postgres POSTGRES = new Postgres("waiting");
    @RegisterExtension final Lab lab = new Lab();

    @BeforeEach
    void create() throws SQLException {
        POSTGRES.execute(
                "DROP TABLE IF EXISTS invoice CASCADE",
                "CREATE TABLE invoice (id int PRIMARY KEY, day date DEFAULT '2026-05-04', tenant text DEFAULT 'a', status text DEFAULT 'posted', code text, "
                        + Lab.KEY
                        + ")");
    }

    private DocumentNumberer.Builder dated() {
        return lab.invoices(POSTGRES.url()).series("tenant").date("day");
    }

    @Test
    void aRowThatStopsBeingFinalWhileItWaitsIsHeld() throws SQLException {
        cluster(SEQUENCE, "ALTER SEQUENCE inv QUOTA ACCOUNTS 0");
        POSTGRES.execute("INSERT INTO invoice SELECT generate_series(1, 3)");
        lab.start(lab.invoices(POSTGRES.url()).when("status = 'posted'").searchInterval(OFTEN));
        lab.awaitLogged("quota");
        POSTGRES.execute("UPDATE invoice SET status = 'paid' WHERE id = 2");
        cluster("ALTER SEQUENCE inv QUOTA ACCOUNTS DEFAULT");

        awaitRows(POSTGRES.url(), CODES, "INV-1", "-", "INV-2");
        assertThat(lab.awaitLogged("invoice 2 is held")).contains("must stay final");
        assertThat(meters().held()).isOne();
    }

    @Test
    void rowsThatAPolicyHidesOrProtectsAreCountedAndLogged() throws SQLException {
        cluster(SEQUENCE);
        POSTGRES.execute(
                "CREATE ROLE clerk LOGIN; GRANT ALL ON invoice TO clerk; ALTER TABLE invoice ENABLE ROW LEVEL SECURITY",
                "CREATE POLICY r ON invoice FOR SELECT USING (tenant = 'a')",
                "CREATE POLICY u ON invoice FOR UPDATE USING (status <> 'closed')",
                "INSERT INTO invoice (id, tenant, status) VALUES (1, 'b', 'posted'), (2, 'a', 'closed'), (3, 'a', 'posted')");
        DocumentNumberer numberer =
                lab.start(
                        lab.invoices(POSTGRES.url().replace("user=postgres", "user=clerk"))
                                .searchInterval(OFTEN));
        numberer.committed(1);

        assertThat(number(numberer, 3)).isEqualTo("INV-2"); // row 2 keeps its place
        assertThat(lab.awaitLogged("invoice 1 cannot be numbered")).contains("row-level security");
        assertThat(lab.awaitLogged("invoice 2 still waits")).contains("policy");
        assertThat(meters().waiting()).isEqualTo(2);
    }

    @Test
    void anyErrorOfATriggerOrAConditionIsThatRowsAlone() throws SQLException {
        cluster(SEQUENCE);
        POSTGRES.execute(
                "CREATE OR REPLACE FUNCTION frozen() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'closed' USING ERRCODE = OLD.status; END $$",
                "CREATE TRIGGER frozen BEFORE UPDATE ON invoice FOR EACH ROW WHEN (OLD.status <> 'posted') EXECUTE FUNCTION frozen()",
                "INSERT INTO invoice (id, status) VALUES (1, '55000'), (2, '42501'), (3, 'ZZ999'), (4, 'posted')");
        DocumentNumberer numberer =
                lab.start(lab.invoices(POSTGRES.url()).when("100 / (id - 5) <> 0"));
        assertThat(number(numberer, 4)).isEqualTo("INV-4");

        POSTGRES.execute("INSERT INTO invoice VALUES (5), (6)");
        assertThatThrownBy(() -> number(numberer, 5))
                .hasMessageContainingAll("invoice 5 cannot be numbered", "division by zero");
        assertThat(number(numberer, 6)).isEqualTo("INV-5");
        assertThat(meters().refused()).isEqualTo(4);
    }

    @Test
    void aMissingPrivilegeIsAnErrorOfTheTableAndRefusesNoRow() throws SQLException {
        cluster(SEQUENCE);
        POSTGRES.execute(
                "CREATE ROLE reader LOGIN; GRANT SELECT ON invoice TO reader",
                "INSERT INTO invoice VALUES (1)");
        DocumentNumberer numberer =
                lab.start(lab.invoices(POSTGRES.url().replace("user=postgres", "user=reader")));
        assertThatThrownBy(() -> number(numberer, 1)).hasMessageContaining("permission denied");
        assertThat(meters().error()).contains("permission denied");
        assertThat(meters().refused()).isZero();

        POSTGRES.execute("GRANT UPDATE ON invoice TO reader");
        awaitStates("settled|1");
        await().atMost(LONG).until(Lab::meters, Backlog.Summary.EMPTY::equals);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " WITH DATES IN ORDER"})
    void afterAFullQuotaTheOldestDocumentsGoFirst(String option) throws SQLException {
        cluster(DATED + option, "ALTER SEQUENCE inv QUOTA ACCOUNTS 2");
        DocumentNumberer numberer = lab.start(dated());
        for (int id = 1; id <= 4; id++) {
            POSTGRES.execute("INSERT INTO invoice VALUES (" + id + ")");
            numberer.committed(id);
        }
        lab.awaitLogged("quota");
        cluster("ALTER SEQUENCE inv QUOTA ACCOUNTS DEFAULT");
        POSTGRES.execute("INSERT INTO invoice VALUES (5, '2026-05-05')");

        assertThat(number(numberer, 5)).isEqualTo("26-5");
        assertThat(rows(POSTGRES.url(), CODES))
                .containsExactly("26-1", "26-2", "26-3", "26-4", "26-5");
    }

    @Test
    void aSeriesThatGetsNoCounterHoldsUpNoOther() throws SQLException {
        cluster(DATED, "ALTER SEQUENCE inv QUOTA COUNTERS 1");
        DocumentNumberer numberer = lab.start(dated());
        POSTGRES.execute("INSERT INTO invoice VALUES (1)");
        assertThat(number(numberer, 1)).isEqualTo("26-1");
        POSTGRES.execute("INSERT INTO invoice (id, tenant) VALUES (2, 'b'), (3, 'a')");
        numberer.committed(2);
        lab.awaitLogged("quota");
        assertThat(number(numberer, 3)).isEqualTo("26-2");
    }

    @Test
    void withDatesInOrderARowThatCommittedFirstIsNotOvertaken() throws SQLException {
        cluster(DATED + " WITH DATES IN ORDER");
        POSTGRES.execute("INSERT INTO invoice VALUES (0)");
        DocumentNumberer numberer = lab.start(dated());
        awaitStates("settled|1");
        POSTGRES.execute(
                "INSERT INTO invoice VALUES (1)", "INSERT INTO invoice VALUES (2, '2026-05-05')");

        assertThat(number(numberer, 2)).isEqualTo("26-3");
        assertThat(number(numberer, 1)).isEqualTo("26-2");
    }

    /** The import is larger than one search, and older than the other rows. */
    @Test
    void anImportDelaysOnlyItsOwnSeries() throws SQLException {
        cluster(DATED);
        POSTGRES.execute(
                "INSERT INTO invoice SELECT generate_series(1, 110000), '2026-01-01', 'import'",
                "INSERT INTO invoice VALUES (-1, DEFAULT, 'found')",
                "ANALYZE invoice");
        DocumentNumberer numberer = lab.start(dated());
        await().atMost(LONG)
                .until(
                        () ->
                                !rows(
                                                POSTGRES.url(),
                                                "SELECT code FROM invoice WHERE id = 1 AND code > ''")
                                        .isEmpty());
        POSTGRES.execute("INSERT INTO invoice VALUES (-2, DEFAULT, 'live')");

        assertThat(number(numberer, -2)).isEqualTo("26-1");
        assertThat(rows(POSTGRES.url(), "SELECT code FROM invoice WHERE id = -1"))
                .containsExactly("26-1");
        assertThat(rows(POSTGRES.url(), "SELECT count(code) < 30000 FROM invoice"))
                .containsExactly("t");
        cluster("DROP SEQUENCE inv"); // ends the import
    }

    @Test
    void manyOpenNumbersDoNotSlowADrawThatSetsItsDate() throws SQLException {
        cluster(DATED);
        try (Connection connection = DriverManager.getConnection(CLUSTER);
                PreparedStatement draw =
                        connection.prepareStatement(
                                "SELECT nextcode('inv', key => ?, series => ?)")) {
            for (int i = 0; i < 12_000; i++) {
                draw.setString(1, "order " + i);
                draw.setString(2, "tenant " + i % 2_000);
                draw.addBatch();
            }
            draw.executeBatch();
        }
        DocumentNumberer numberer =
                lab.start(lab.invoices(POSTGRES.url()).series("tenant").dateOrToday("day"));
        long fastest = Long.MAX_VALUE;
        for (int id = 1; id <= 5; id++) {
            POSTGRES.execute("INSERT INTO invoice VALUES (" + id + ", NULL)");
            long begin = System.nanoTime();
            number(numberer, id);
            fastest = Math.min(fastest, System.nanoTime() - begin);
        }
        System.out.println(
                "fastest await beside 12,000 open numbers: " + fastest / 1_000_000 + " ms");
        assertThat(Duration.ofNanos(fastest)).isLessThan(Duration.ofSeconds(1));
    }

    @Test
    void aTriggerSeesTheNumbersInTheirOrderAlthoughARowIsLocked() throws SQLException {
        cluster("CREATE SEQUENCE inv WITH SERIES WITH ACCOUNTS");
        POSTGRES.execute(
                "ALTER TABLE invoice ADD chained bool",
                """
                CREATE OR REPLACE FUNCTION chain() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    NEW.chained := NEW.code = '1' OR EXISTS (SELECT FROM invoice WHERE code::int = NEW.code::int - 1);
                    RETURN NEW;
                END $$""",
                "CREATE TRIGGER chain BEFORE UPDATE ON invoice FOR EACH ROW EXECUTE FUNCTION chain()",
                "INSERT INTO invoice SELECT generate_series(1, 4)");
        DocumentNumberer.Builder builder = lab.invoices(POSTGRES.url()).series("tenant");
        try (Connection application = DriverManager.getConnection(POSTGRES.url());
                Statement lock = application.createStatement()) {
            lock.execute("BEGIN; SELECT FROM invoice WHERE id = 2 FOR KEY SHARE");
            assertThat(number(lab.start(builder), 4)).isEqualTo("3");
        }

        awaitRows(
                POSTGRES.url(),
                "SELECT code FROM invoice WHERE chained ORDER BY id",
                "1",
                "4",
                "2",
                "3");
    }

    @Test
    void withDatesInOrderAnEarlierRowOfASecondTableGoesFirst() throws SQLException {
        cluster(DATED + " WITH DATES IN ORDER");
        POSTGRES.execute(
                "DROP TABLE IF EXISTS credit",
                "CREATE TABLE credit (LIKE invoice INCLUDING ALL)",
                "INSERT INTO credit (id, day) VALUES (1, '2026-03-30')");
        DocumentNumberer credits =
                lab.start(
                        DocumentNumberer.of(lab.pool(POSTGRES.url()), "credit", "id", "code")
                                .series("tenant")
                                .date("day"));
        awaitRows(POSTGRES.url(), "SELECT code FROM credit", "26-1");
        DocumentNumberer invoices = lab.start(dated());

        // Nothing reports this row, and the next search is a minute away.
        POSTGRES.execute(
                "INSERT INTO credit (id, day) VALUES (2, '2026-03-31')",
                "INSERT INTO invoice (id, day) VALUES (1, '2026-04-01')");

        assertThat(number(invoices, 1)).isEqualTo("26-3");
        assertThat(number(credits, 2)).isEqualTo("26-2");
    }
}
