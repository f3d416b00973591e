package io.nextval.numberer;

import static io.nextval.numberer.Lab.OFTEN;
import static io.nextval.numberer.Lab.awaitRows;
import static io.nextval.numberer.Lab.awaitStates;
import static io.nextval.numberer.Lab.cluster;
import static io.nextval.numberer.Lab.number;
import static io.nextval.testkit.Sql.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.integrations.Postgres;
import io.nextval.jdbc.DocumentNumberer;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;

/** On PostgreSQL: a plain log gets its numbers in the order of its inserts, and no other table. */
@Timeout(180)
final class EventOrderIT {
    private static final String INSERT = "INSERT INTO outbox DEFAULT VALUES";
    private static final String MISPLACED =
            "SELECT count(*) FROM outbox WHERE number IS DISTINCT FROM id";

    @RegisterExtension static final Postgres POSTGRES = new Postgres("event_order");
    @RegisterExtension final Lab lab = new Lab();

    @BeforeEach
    void create() throws SQLException {
        POSTGRES.execute(
                "DROP TABLE IF EXISTS outbox, delivery",
                "CREATE TABLE outbox (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, number bigint UNIQUE, "
                        + Lab.KEY
                        + ")",
                "CREATE TABLE delivery (event bigint REFERENCES outbox)");
        cluster("CREATE SEQUENCE inv WITH ACCOUNTS");
    }

    private DocumentNumberer.Builder events() {
        return DocumentNumberer.of(lab.pool(POSTGRES.url()), "outbox", "id", "number");
    }

    private static void insert(int count) throws SQLException {
        POSTGRES.execute("INSERT INTO outbox SELECT FROM generate_series(1, " + count + ")");
    }

    @Test
    void anEventThatAForeignKeyLocksKeepsItsPlace() throws SQLException {
        POSTGRES.execute(INSERT);
        try (Connection relay = POSTGRES.connect();
                Statement delivery = relay.createStatement()) {
            delivery.execute("BEGIN; INSERT INTO delivery VALUES (1)");
            POSTGRES.execute(INSERT);

            assertThat(number(lab.start(events()), 2)).isEqualTo("2");
            awaitStates("open|1", "settled|1");
            delivery.execute("COMMIT");
        }

        awaitStates("settled|2");
        assertThat(rows(POSTGRES.url(), MISPLACED)).containsExactly("0");
    }

    /** The next regular search is a minute away. */
    @Test
    void aReportedEventDoesNotOvertakeOneThatNothingHasReported() throws SQLException {
        insert(1);
        DocumentNumberer numberer = lab.start(events());
        awaitStates("settled|1");
        POSTGRES.execute(INSERT, INSERT);

        assertThat(number(numberer, 3)).isEqualTo("3");
        assertThat(number(numberer, 2)).isEqualTo("2");
    }

    /** The second row sorts before the third, and gets a lower number only in a plain log. */
    @ParameterizedTest
    @CsvSource({
        "1 = 1, , 2",
        "1 = 1, created, 2",
        "1 = 1, place DESC, 2",
        "place > 0, place, 2",
        "1 = 1, place, 3",
        "1 = 1, 'place ASC, id', 3"
    })
    void aReportedRowWaitsForOthersOnlyInAPlainLog(String where, String order, String expected)
            throws SQLException {
        String insert = "INSERT INTO outbox VALUES ('%s', %d, '2027-01-0%2$d')";
        POSTGRES.execute(
                "DROP TABLE outbox, delivery",
                "CREATE TABLE outbox (id uuid PRIMARY KEY, place int, created date, number bigint, "
                        + Lab.KEY
                        + ")",
                insert.formatted(new UUID(0, 1), 1));
        DocumentNumberer.Builder builder = events().where(where);
        DocumentNumberer numberer = lab.start(order == null ? builder : builder.orderBy(order));
        awaitStates("settled|1");
        POSTGRES.execute(
                insert.formatted(new UUID(0, 2), "place DESC".equals(order) ? 4 : 2),
                insert.formatted(new UUID(0, 3), 3));

        assertThat(number(numberer, new UUID(0, 3))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"id > 0, 1 = 1", "1 = 1, id > 0"})
    void aLockedRowOfATableWithAConditionLeavesNoGapIfItIsDeleted(String where, String when)
            throws SQLException {
        insert(2);
        try (Connection application = POSTGRES.connect();
                Statement delete = application.createStatement()) {
            delete.execute("BEGIN; DELETE FROM outbox WHERE id = 1");

            assertThat(number(lab.start(events().where(where).when(when)), 2)).isEqualTo("1");
            delete.execute("COMMIT");
        }

        awaitStates("settled|1");
    }

    @Test
    void eventsThatAnExhaustedSequenceHasRefusedKeepTheirPlaces() throws SQLException {
        cluster("ALTER SEQUENCE inv MAXVALUE 2");
        insert(600);
        DocumentNumberer numberer = lab.start(events());
        assertThatThrownBy(() -> number(numberer, 600))
                .hasMessageContaining("outbox 600 cannot be numbered");
        cluster("ALTER SEQUENCE inv NO MAXVALUE");
        insert(1);

        assertThat(number(numberer, 601)).isEqualTo("601");
        awaitRows(POSTGRES.url(), MISPLACED, "0");
    }

    @Test
    void threeInstancesKeepTheOrderOfABacklogAndOfNewEvents() throws SQLException {
        insert(3_000);
        DocumentNumberer reporting = lab.start(events());
        lab.start(events().searchInterval(OFTEN));
        lab.start(events().searchInterval(OFTEN));
        for (int id = 3_003; id <= 3_060; id += 3) {
            insert(3);
            reporting.committed(id);
        }

        awaitStates("settled|3060");
        assertThat(rows(POSTGRES.url(), MISPLACED)).containsExactly("0");
    }
}
