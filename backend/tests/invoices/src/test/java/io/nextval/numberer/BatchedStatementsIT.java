package io.nextval.numberer;

import static io.nextval.numberer.Lab.SEQUENCE;
import static io.nextval.numberer.Lab.awaitRows;
import static io.nextval.numberer.Lab.awaitStates;
import static io.nextval.numberer.Lab.cluster;
import static io.nextval.numberer.Lab.execute;
import static io.nextval.testkit.Sql.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.integrations.Postgres;
import io.nextval.mariadb.MariaDb;
import io.nextval.numberer.Engines.Engine;
import io.nextval.numbering.Log;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Connector;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.Connections;
import io.nextval.numbering.sql.database.JdbcColumns;
import io.nextval.numbering.workers.Workers;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The statements of a pass do not multiply with its rows, as the servers count them. */
@Tag("nightly")
@Timeout(120)
final class BatchedStatementsIT {
    private static final int ROWS = 250;

    @RegisterExtension static final Postgres POSTGRES = new Postgres("batched_statements");
    @RegisterExtension static final MariaDb MARIADB = new MariaDb("shop");
    @RegisterExtension static final Engines ENGINES = new Engines(POSTGRES, MARIADB);
    @RegisterExtension final Lab lab = new Lab();

    /** One UPDATE unifies the spellings of the series, and one stores the numbers and dates. */
    @ParameterizedTest
    @CsvSource({
        "MYSQL, ''",
        "MYSQL, &rewriteBatchedStatements=true&useAffectedRows=true",
        "MYSQL, &useServerPrepStmts=true",
        "MARIADB, &useBulkStmts=false",
        "MARIADB, &useBulkStmts=true&useServerPrepStmts=true",
        "MARIADB_WITH_MYSQL_DRIVER, ''"
    })
    void aPassInMySqlTakesTwoUpdatesAtMost(Engine engine, String settings) throws Exception {
        cluster("CREATE SEQUENCE inv WITH SERIES PER YEAR TIME ZONE 'UTC' WITH ACCOUNTS");
        String url =
                ENGINES.create(
                        engine, "id bigint PRIMARY KEY, shop char(4), issued date, code bigint");
        insert(url, "id, shop", ROWS, id -> id + (id % 2 == 1 ? ", 'acme'" : ", 'ACME'"));
        long updates = status(url, "Com_update");
        long statements = status(url, "Questions");
        lab.start(lab.invoices(url + settings).series("shop").dateOrToday("issued"));
        awaitStates("settled|" + ROWS);

        assertThat(status(url, "Com_update") - updates).isEqualTo(2);
        // Most of these are the checks of the start.
        assertThat(status(url, "Questions") - statements).isLessThan(ROWS);
        assertThat(
                        rows(
                                url,
                                "SELECT count(DISTINCT code) FROM invoice WHERE issued IS NOT NULL AND hex(shop) = hex('acme')"))
                .containsExactly(Integer.toString(ROWS));
    }

    @Test
    void aPassInPostgresUnifiesSpellingsWithOneUpdate() throws Exception {
        cluster("CREATE SEQUENCE inv WITH SERIES PER YEAR TIME ZONE 'UTC' WITH ACCOUNTS");
        POSTGRES.execute(
                "CREATE COLLATION anycase (provider = icu, locale = '@colStrength=secondary', deterministic = false)");
        String url =
                ENGINES.create(
                        Engine.POSTGRESQL,
                        "id bigint PRIMARY KEY, shop text COLLATE anycase, issued date, code bigint");
        POSTGRES.execute(
                "CREATE TABLE updates ()",
                "CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO updates DEFAULT VALUES; RETURN NULL; END $$",
                "CREATE TRIGGER note AFTER UPDATE ON invoice EXECUTE FUNCTION note()");
        insert(url, "id, shop", ROWS, id -> id + (id % 2 == 1 ? ", 'acme'" : ", 'ACME'"));
        lab.start(lab.invoices(url).series("shop").dateOrToday("issued"));
        awaitStates("settled|" + ROWS);

        assertThat(rows(url, "SELECT count(*) FROM updates")).containsExactly("2");
        assertThat(
                        rows(
                                url,
                                "SELECT count(DISTINCT code) FROM invoice WHERE issued IS NOT NULL AND shop COLLATE \"C\" = 'acme'"))
                .containsExactly(Integer.toString(ROWS));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    MYSQL   | varchar(9) CHARACTER SET latin1 | 'é%d'
                    MYSQL   | binary(16)                      | unhex(lpad('%d', 32, '0'))
                    MYSQL   | bigint                          | 9007199254740992 + %d
                    MARIADB | varchar(9) CHARACTER SET latin1 | 'é%d'
                    MARIADB | binary(16)                      | unhex(lpad('%d', 32, '0'))
                    MARIADB | uuid                            | '00000000-0000-4000-8000-00000000000%d'
                    """)
    void eachTypeOfIdSelectsItsOwnNumber(Engine engine, String type, String id) throws Exception {
        cluster(SEQUENCE);
        String url = ENGINES.url(engine);
        execute(
                url,
                "DROP TABLE IF EXISTS invoice",
                "CREATE TABLE invoice (id %s PRIMARY KEY, age int, code varchar(9), nextval_key char(36))"
                        .formatted(type));
        insert(url, "id, age, nextval_key", 5, i -> id.formatted(i) + ", " + -i + ", uuid()");
        long updates = status(url, "Com_update");
        lab.start(lab.invoices(url).orderBy("age"));
        awaitStates("settled|5");

        assertThat(status(url, "Com_update") - updates).isOne();
        assertThat(rows(url, "SELECT code FROM invoice ORDER BY age"))
                .containsExactly("INV-1", "INV-2", "INV-3", "INV-4", "INV-5");
    }

    /** The server would rather scan so small a table, and then wait for the open transaction. */
    @ParameterizedTest
    @EnumSource(names = {"MYSQL", "MARIADB"})
    void anUncommittedRowHoldsUpNoUpdateEvenAfterTheIndexIsRenamed(Engine engine) throws Exception {
        cluster(SEQUENCE);
        String url =
                ENGINES.create(
                        engine, "id bigint NOT NULL, code varchar(9) UNIQUE, UNIQUE KEY ids (id)");
        insert(url, "id", 100, Integer::toString);
        try (Connection application = DriverManager.getConnection(url);
                Statement insert = application.createStatement()) {
            application.setAutoCommit(false);
            insert.execute("INSERT INTO invoice (id) VALUES (0)");
            lab.start(
                    lab.invoices(url + "&sessionVariables=innodb_lock_wait_timeout=3600")
                            .searchInterval(Lab.OFTEN));
            awaitStates("settled|100");
            application.rollback();
        }
        execute(url, "ALTER TABLE invoice RENAME INDEX ids TO `new ids`");
        insert(url, "id", 100, id -> Integer.toString(100 + id));
        awaitStates("settled|200");
        assertThat(lab.logged).noneMatch(line -> line.contains("cannot be numbered"));
    }

    /** The second numberer finds rows that have lost their settled numbers. */
    @Test
    void aPassTakesOneDrawAndOneSettlingOrThreeLookups() throws Exception {
        cluster(SEQUENCE);
        String url = ENGINES.create(Engine.POSTGRESQL, "id bigint PRIMARY KEY, code text");
        insert(url, "id", ROWS, Integer::toString);
        List<String> requests = requestsToNumber(url);

        assertThat(requests).filteredOn(sql -> sql.startsWith("SELECT nextcode(")).hasSize(1);
        assertThat(requests).filteredOn(sql -> sql.startsWith("SELECT settle(")).hasSize(1);

        execute(url, "UPDATE invoice SET code = NULL");
        assertThat(requestsToNumber(url))
                .filteredOn(sql -> sql.matches(".* AND (key IN|code =|number >) .*"))
                .hasSize(3);
    }

    /** Numbers all rows, and returns the statements that the cluster has got for that. */
    private List<String> requestsToNumber(String url) throws SQLException {
        List<String> requests = new CopyOnWriteArrayList<>();
        Connector cluster =
                () ->
                        StoringIT.recording(
                                Connection.class,
                                DriverManager.getConnection(Lab.CLUSTER),
                                requests);
        Connections connections = Connections.of(lab.pool(url));
        TableDescription table =
                new JdbcColumns(
                                "invoice",
                                "id",
                                "nextval_key",
                                "code",
                                null,
                                null,
                                null,
                                false,
                                null,
                                TableDescription.ALL,
                                TableDescription.ALL,
                                null,
                                null)
                        .describe(connections, SequenceName.of("", "inv", "invoice"));
        try (Workers workers = new Workers(cluster, new Log("io.nextval.jdbc"))) {
            workers.number(
                    new SqlTable(connections, table, table.shape()::createStatement),
                    null,
                    Duration.ofHours(1));
            awaitRows(url, "SELECT count(*) FROM invoice WHERE code = 'INV-' || id", "" + ROWS);
            awaitStates("settled|" + ROWS);
        }
        return requests;
    }

    private static void insert(String url, String columns, int count, IntFunction<String> values)
            throws SQLException {
        execute(
                url,
                IntStream.rangeClosed(1, count)
                        .mapToObj(values)
                        .collect(
                                Collectors.joining(
                                        "), (",
                                        "INSERT INTO invoice (" + columns + ") VALUES (",
                                        ")")));
    }

    private static long status(String url, String counter) throws SQLException {
        String row = rows(url, "SHOW GLOBAL STATUS LIKE '" + counter + "'").get(0);
        return Long.parseLong(row.substring(row.indexOf('|') + 1));
    }
}
