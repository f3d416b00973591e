package io.nextval.numberer;

import static io.nextval.numberer.Lab.CLUSTER;
import static io.nextval.numberer.Lab.LONG;
import static io.nextval.numberer.Lab.OFTEN;
import static io.nextval.numberer.Lab.SEQUENCE;
import static io.nextval.numberer.Lab.awaitRows;
import static io.nextval.numberer.Lab.awaitStates;
import static io.nextval.numberer.Lab.cluster;
import static io.nextval.numberer.Lab.execute;
import static io.nextval.numberer.Lab.number;
import static io.nextval.numberer.Lab.statement;
import static io.nextval.testkit.Sql.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.integrations.Interruptions;
import io.nextval.integrations.Postgres;
import io.nextval.jdbc.DocumentNumberer;
import io.nextval.mariadb.MariaDb;
import io.nextval.numberer.Engines.Engine;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

import javax.sql.DataSource;

/** The same tests of numbering after the commit on every database that the manual calls tested. */
@Timeout(120)
final class EachDatabaseIT {
    @RegisterExtension static final Postgres POSTGRES = new Postgres("each_database");
    @RegisterExtension static final MariaDb MARIADB = new MariaDb("shop");
    @RegisterExtension static final Engines ENGINES = new Engines(POSTGRES, MARIADB);
    @RegisterExtension final Lab lab = new Lab();

    /** Creates the table and the sequence, and returns the database's URL. */
    private static String create(Engine engine, String columns) throws Exception {
        cluster(SEQUENCE);
        return ENGINES.create(engine, columns);
    }

    private static String create(Engine engine) throws Exception {
        return create(
                engine,
                "id bigint PRIMARY KEY, code varchar(20) UNIQUE, total int DEFAULT 1, CHECK (code IS NULL OR total > 0)");
    }

    @ParameterizedTest
    @EnumSource
    void numbersFinalRowsBySeriesAndSetsTheirDates(Engine engine) throws Exception {
        String url =
                create(
                        engine,
                        "id int PRIMARY KEY, shop char(4), issued date, status varchar(9), code bigint");
        cluster(
                "DROP SEQUENCE inv",
                "CREATE SEQUENCE inv WITH SERIES PER YEAR TIME ZONE 'UTC' WITH ACCOUNTS WITH DATES IN ORDER");
        execute(
                url,
                "INSERT INTO invoice VALUES (1, 'a', '2020-05-02', 'paid', NULL), (2, 'a', '2020-05-01', 'posted', NULL), (3, 'b', NULL, 'posted', NULL), (4, 'a', NULL, 'draft', NULL)");
        LocalDate before = LocalDate.now(ZoneOffset.UTC);
        DocumentNumberer numberer =
                lab.start(
                        lab.invoices(url)
                                .series("shop")
                                .dateOrToday("issued")
                                .when("status <> 'draft'"));

        assertThat(numberer.await(3, LONG).orElseThrow().date())
                .isBetween(before, LocalDate.now(ZoneOffset.UTC));
        awaitRows(
                url,
                "SELECT id, code FROM invoice WHERE code > 0 AND issued IS NOT NULL ORDER BY id",
                "1|2",
                "2|1",
                "3|1");
        awaitStates("settled|3");
        assertThatThrownBy(() -> number(numberer, 4)).hasMessageContaining("is a draft");
        assertThat(lab.loggedBesidesConstraint()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aRowThatTheDatabaseRefusesHoldsUpNoOtherAndTheLogHasTheRemedy(Engine engine)
            throws Exception {
        String url = create(engine);
        execute(
                url,
                "INSERT INTO invoice VALUES (0, 'INV-4', 1), (1, NULL, 1), (2, NULL, 0), (3, NULL, 1), (4, NULL, 1), (5, NULL, 1)");
        DocumentNumberer numberer = lab.start(lab.invoices(url));

        assertThat(number(numberer, 5)).isEqualTo("INV-5");
        assertThatThrownBy(() -> number(numberer, 2))
                .hasMessageContaining(
                        "invoice 2 cannot be numbered: the database refuses the number INV-2");
        String taken = lab.awaitLogged("invoice 4 cannot be numbered");
        assertThat(taken)
                .contains("stop the code that still gives numbers")
                .doesNotContain("advance")
                .endsWith("reason => 'another row has it')");
        cluster(statement(taken, "Nextval"));
        assertThat(number(numberer, 4)).isEqualTo("INV-6");
        execute(url, "UPDATE invoice SET total = 1");
        assertThat(number(numberer, 2)).isEqualTo("INV-2");
        awaitStates("settled|5", "void|1");
    }

    @ParameterizedTest
    @EnumSource(mode = Mode.EXCLUDE, names = "SQLITE")
    void aLockedRowKeepsItsPlaceHoldsUpNoOtherAndIsReported(Engine engine) throws Exception {
        String url = create(engine);
        execute(url, "INSERT INTO invoice (id) VALUES (1), (2)");
        try (Connection slow = DriverManager.getConnection(url);
                Statement statement = slow.createStatement()) {
            slow.setAutoCommit(false);
            statement.execute("UPDATE invoice SET total = 2 WHERE id = 1");
            assertThat(number(lab.start(lab.invoices(url).searchInterval(OFTEN)), 2))
                    .isEqualTo("INV-2");
            lab.awaitLogged("invoice 1 still waits");
            slow.commit();
        }
        awaitRows(url, "SELECT code FROM invoice ORDER BY id", "INV-1", "INV-2");
        awaitStates("settled|2");
    }

    @ParameterizedTest
    @EnumSource
    void aRowThatLostItsNumberGetsItBack(Engine engine) throws Exception {
        String url = create(engine);
        execute(url, "INSERT INTO invoice (id) VALUES (1), (2)");
        lab.start(lab.invoices(url).searchInterval(OFTEN));
        awaitStates("settled|2");

        execute(url, "UPDATE invoice SET code = NULL");

        awaitRows(url, "SELECT code FROM invoice ORDER BY id", "INV-1", "INV-2");
        awaitStates("settled|2");
    }

    @ParameterizedTest
    @EnumSource
    void aTableWithoutAKeyIsRefusedAtTheStart(Engine engine) throws Exception {
        String url = create(engine, "code varchar(20), id int PRIMARY KEY");

        assertThatThrownBy(() -> lab.start(lab.invoices(url)))
                .hasMessageContainingAll("invoice has no key column nextval_key", "nextval attach");
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB"})
    void aTableThatWasNumberedWithoutKeysWaitsForItsSwitch(Engine engine) throws Exception {
        String url = create(engine);
        cluster("SELECT nextcode('inv', key => 'invoice.code@shop:1')");
        execute(url, "INSERT INTO invoice (id, code) VALUES (1, 'INV-1'), (2, NULL)");

        lab.start(lab.invoices(url).searchInterval(OFTEN));

        assertThat(lab.awaitLogged("nextval attach --apply --switch")).contains("INV-1");
        awaitStates("settled|1");
    }

    /** The rows have got their keys by hand, because nextval attach does not support H2. */
    @Test
    void aRowThatHasDrawnUnderAnInferredKeyDrawsNoSecondNumber() throws Exception {
        String url = create(Engine.H2);
        cluster(
                "SELECT nextcode('inv', key => 'invoice.code@shop:1')",
                "SELECT nextcode('inv', key => 'invoice.code@shop:2')");
        execute(url, "INSERT INTO invoice (id, code) VALUES (1, 'INV-1'), (2, NULL), (3, NULL)");
        Set<String> sent = ConcurrentHashMap.newKeySet();

        DocumentNumberer numberer =
                lab.start(
                        lab.invoices(url)
                                .searchInterval(OFTEN)
                                .listener(row -> sent.add(row.id() + " " + row.number())));

        assertThat(number(numberer, 3)).isEqualTo("INV-3");
        try (Connection session = DriverManager.getConnection(url)) {
            Lab.paste(session, statement(lab.awaitLogged("invoice 2 is held"), "the database"));
        }
        awaitStates("settled|3");
        assertThat(sent).containsOnly("1 INV-1", "2 INV-2", "3 INV-3");
    }

    @ParameterizedTest
    @EnumSource
    void aUuidInCapitalsGetsItsNumberAndGetsItBack(Engine engine) throws Exception {
        String url = create(engine, "id char(36) PRIMARY KEY, code varchar(20)");
        UUID id = UUID.fromString("0a1b2c3d-0000-4000-8000-00000000000f");
        DocumentNumberer numberer = lab.start(lab.invoices(url));
        execute(
                url,
                "INSERT INTO invoice (id) VALUES ('"
                        + id.toString().toUpperCase(Locale.ROOT)
                        + "')");
        assertThat(number(numberer, id)).isEqualTo("INV-1");
        awaitStates("settled|1");
        assertThat(number(numberer, id)).isEqualTo("INV-1");

        numberer.close();
        execute(url, "UPDATE invoice SET code = NULL");
        assertThat(number(lab.start(lab.invoices(url)), id)).isEqualTo("INV-1");
        awaitStates("settled|1");
    }

    @ParameterizedTest
    @EnumSource(
            mode = Mode.EXCLUDE,
            names = {"POSTGRESQL", "SQLITE"})
    void anIdMayBeABinaryUuid(Engine engine) throws Exception {
        String url = create(engine, "id binary(16) PRIMARY KEY, code varchar(20)");
        UUID id = UUID.randomUUID();
        execute(url, "INSERT INTO invoice (id) VALUES (X'" + id.toString().replace("-", "") + "')");
        DocumentNumberer numberer = lab.start(lab.invoices(url));
        assertThat(numberer.await(id, LONG).orElseThrow().id()).isEqualTo(id);
        awaitStates("settled|1");

        Object other = UUID.randomUUID();
        execute(
                url,
                "INSERT INTO invoice (id) VALUES (X'" + other.toString().replace("-", "") + "')");
        assertThat(number(numberer, other)).isEqualTo("INV-2");
    }

    /** Neither the order of the ids nor the restart of the application may matter. */
    @ParameterizedTest
    @EnumSource(
            mode = Mode.EXCLUDE,
            names = {"MYSQL", "SQLITE"}) // their keys follow from the ids
    void aTestThatEmptiesItsTableKeepsGettingNewNumbers(Engine engine) throws Exception {
        String url = create(engine);
        DocumentNumberer numberer = lab.start(lab.invoices(url));
        int count = 0;
        for (List<Integer> ids :
                List.of(List.of(2, 3), List.of(1, 2), List.of(2), List.of(7, 2), List.of(2, 7))) {
            if (ids.get(0) == 7) {
                numberer.close();
            }
            execute(url, "DELETE FROM invoice");
            numberer = ids.get(0) == 7 ? lab.start(lab.invoices(url)) : numberer;
            for (int id : ids) {
                execute(url, "INSERT INTO invoice (id) VALUES (" + id + ")");
                assertThat(number(numberer, id)).isEqualTo("INV-" + ++count);
            }
        }
        awaitStates("settled|" + count);
    }

    @ParameterizedTest
    @EnumSource
    void aRowThatIsDeletedAfterItsDrawLeavesAnOpenNumber(Engine engine) throws Exception {
        String url = create(engine);
        Interruptions interruptions = new Interruptions();
        DocumentNumberer numberer =
                lab.start(
                        DocumentNumberer.of(
                                interruptions.around(DataSource.class, lab.pool(url)),
                                "invoice",
                                "id",
                                "code"));
        execute(url, "INSERT INTO invoice (id) VALUES (1)");
        assertThat(number(numberer, 1)).isEqualTo("INV-1");
        awaitStates("settled|1");

        AtomicBoolean deleted = new AtomicBoolean();
        interruptions.always(
                step -> {
                    if (rows(CLUSTER, "SELECT 1 FROM nextval.numbers").size() == 2
                            && !deleted.getAndSet(true)) {
                        execute(url, "DELETE FROM invoice WHERE id = 2");
                    }
                });
        execute(url, "INSERT INTO invoice (id) VALUES (2)");
        numberer.committed(2);
        lab.awaitLogged("invoice 2 was final, but has disappeared");
        awaitStates("open|1", "settled|1");
    }

    @ParameterizedTest
    @EnumSource(
            mode = Mode.EXCLUDE,
            names = {"H2", "SQLITE"})
    void aNumberStaysOpenWhileAViewHidesItsRow(Engine engine) throws Exception {
        String url = create(engine);
        execute(
                url,
                "CREATE VIEW shown AS SELECT id, code, total, nextval_key FROM invoice WHERE total < 9",
                "INSERT INTO invoice (id) VALUES (1), (2)");
        DocumentNumberer.Listener failing =
                row -> {
                    throw new IOException("not now");
                };
        try (DocumentNumberer first =
                DocumentNumberer.of(lab.pool(url), "shown", "id", "code")
                        .listener(failing)
                        .start(CLUSTER, "inv")) {
            assertThat(number(first, 2)).isEqualTo("INV-2");
        }
        execute(url, "UPDATE invoice SET total = 9 WHERE id = 2");

        lab.start(DocumentNumberer.of(lab.pool(url), "shown", "id", "code").searchInterval(OFTEN));
        awaitStates("open|1", "settled|1");
        execute(url, "UPDATE invoice SET total = 1");
        awaitStates("settled|2");
    }

    /** Some pools take a connection back without ending its transaction. */
    @ParameterizedTest
    @EnumSource(mode = Mode.EXCLUDE, names = "SQLITE")
    void theOldSnapshotOfABorrowedConnectionHidesNoRow(Engine engine) throws Exception {
        String url = create(engine);
        Queue<Connection> stale = new ConcurrentLinkedQueue<>();
        for (int i = 0; i < 3; i++) {
            stale.add(withSnapshot(url));
        }
        DataSource pool =
                (DataSource)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {DataSource.class},
                                (proxy, method, arguments) -> {
                                    Connection old = stale.poll();
                                    return old != null ? old : withSnapshot(url);
                                });
        DocumentNumberer numberer = lab.start(DocumentNumberer.of(pool, "invoice", "id", "code"));
        for (int id = 1; id <= 5; id++) {
            for (int i = 0; i < 4; i++) {
                stale.add(withSnapshot(url));
            }
            execute(url, "INSERT INTO invoice (id) VALUES (" + id + ")");
            assertThat(number(numberer, id)).isEqualTo("INV-" + id);
        }
        awaitStates("settled|5");
        numberer.close();
        for (Connection unused : stale) {
            unused.close();
        }
    }

    private static Connection withSnapshot(String url) throws SQLException {
        Connection connection = DriverManager.getConnection(url);
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute("SELECT count(*) FROM invoice");
        }
        return connection;
    }

    @ParameterizedTest
    @CsvSource({"MARIADB, 1020", "MYSQL, 1412"})
    void anOutdatedSnapshotIsRetriedAndRefusesNoRow(Engine engine, int error) throws Exception {
        String url = create(engine);
        execute(
                url,
                "INSERT INTO invoice (id) VALUES (1)",
                "DROP TABLE IF EXISTS attempt",
                "CREATE TABLE attempt (n int) ENGINE = MEMORY", // outlasts the rollback
                """
                CREATE TRIGGER conflict BEFORE UPDATE ON invoice FOR EACH ROW \
                IF NOT EXISTS (SELECT 1 FROM attempt) THEN INSERT INTO attempt VALUES (1); \
                SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = %s; END IF"""
                        .formatted(error));

        assertThat(number(lab.start(lab.invoices(url)), 1)).isEqualTo("INV-1");
        assertThat(Sql.rows(url, "SELECT n FROM attempt")).containsExactly("1");
        assertThat(lab.logged).noneMatch(line -> line.contains("cannot be numbered"));
    }

    @ParameterizedTest
    @EnumSource(names = "MARIADB_WITH_MYSQL_DRIVER", mode = Mode.EXCLUDE)
    void aNumberThatAnotherRowHasStopsTheOtherTablesUntilTheCounterHasPassed(Engine engine)
            throws Exception {
        String columns = "id bigint PRIMARY KEY, uid varchar(36), code varchar(20) UNIQUE";
        String url = create(engine, columns);
        execute(url, "DROP TABLE IF EXISTS refund", "CREATE TABLE refund (" + columns + ")");
        String due = "INSERT INTO %s (id, uid) VALUES (9, '%s')";
        execute(
                url,
                "INSERT INTO invoice (id, code) VALUES (1, 'INV-1'), (2, 'INV-2')",
                due.formatted("invoice", UUID.randomUUID()));
        DocumentNumberer invoices = lab.start(lab.invoices(url).keyColumn("uid"));
        DocumentNumberer refunds =
                lab.start(
                        DocumentNumberer.of(lab.pool(url), "refund", "id", "code")
                                .keyColumn("uid"));
        assertThatThrownBy(() -> number(invoices, 9)).hasMessageContaining("INV-1");

        execute(url, due.formatted("refund", UUID.randomUUID()));
        refunds.committed(9);
        await().atMost(Lab.LONG)
                .until(
                        () ->
                                lab.logged.toString().contains("may be behind")
                                        || !Sql.rows(url, "SELECT code FROM refund").contains(""));
        assertThat(Sql.rows(url, "SELECT code FROM refund")).containsExactly("");

        cluster(statement(lab.awaitLogged("may be behind"), "Nextval"));
        cluster("SELECT advance('inv', 2)");
        assertThat(number(invoices, 9)).isEqualTo("INV-3");
        assertThat(number(refunds, 9)).isEqualTo("INV-4");
    }
}
