package io.nextval.numberer;

import static io.nextval.numberer.Lab.SEQUENCE;
import static io.nextval.numberer.Lab.awaitStates;
import static io.nextval.numberer.Lab.cluster;
import static io.nextval.numberer.Lab.number;
import static io.nextval.testkit.Sql.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import static java.util.Objects.requireNonNull;

import com.zaxxer.hikari.HikariDataSource;

import io.nextval.integrations.Postgres;
import io.nextval.jdbc.DocumentNumberer;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.Socket;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

import javax.net.SocketFactory;
import javax.sql.DataSource;

/** How a number is stored in PostgreSQL. */
@Timeout(120)
final class StoringIT {
    private static final AtomicInteger REQUESTS = new AtomicInteger();

    @RegisterExtension static final Postgres POSTGRES = new Postgres("storing");
    @RegisterExtension final Lab lab = new Lab();

    /** The driver flushes its socket once for each round trip. */
    public static final class Counting extends SocketFactory {
        @Override
        public Socket createSocket() {
            return new Socket() {
                @Override
                public OutputStream getOutputStream() throws IOException {
                    return new FilterOutputStream(super.getOutputStream()) {
                        @Override
                        public void write(byte[] bytes, int from, int length) throws IOException {
                            REQUESTS.incrementAndGet();
                            out.write(bytes, from, length);
                        }
                    };
                }
            };
        }

        @Override
        public Socket createSocket(String host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress local, int localPort) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
            throw new UnsupportedOperationException();
        }
    }

    @BeforeEach
    void create() throws SQLException {
        POSTGRES.execute(
                "DROP TABLE IF EXISTS invoice, commits",
                "CREATE TABLE invoice (id int PRIMARY KEY, code text, " + Lab.KEY + ")");
        cluster(SEQUENCE);
    }

    /** In a plain log, the row also waits for a search, which gives it its place. */
    @ParameterizedTest
    @CsvSource({"id > 0, 3", "1 = 1, 4"})
    void anInvoiceTakesFewRoundTripsWithItsInsert(String when, int expected) throws SQLException {
        HikariDataSource pool =
                lab.pool(
                        POSTGRES.url()
                                + "&sslmode=disable&socketFactory="
                                + Counting.class.getName());
        DocumentNumberer numberer =
                lab.start(DocumentNumberer.of(pool, "invoice", "id", "code").when(when));
        List<Integer> trips = new ArrayList<>();
        for (int id = 1; id <= 21; id++) {
            int before = REQUESTS.get();
            try (Connection connection = pool.getConnection();
                    Statement insert = connection.createStatement()) {
                insert.execute("INSERT INTO invoice VALUES (" + id + ")");
            }
            number(numberer, id);
            awaitStates("settled|" + id);
            trips.add(REQUESTS.get() - before);
        }
        // The pool also tests a connection that has been idle.
        assertThat(Collections.min(trips)).as("%s", trips).isEqualTo(expected);
    }

    /** A search, a locking read and an update, even if the series ignores case. */
    @Test
    void aPolledInvoiceTakesThreeStatementsAndNoTransaction() throws Exception {
        POSTGRES.execute(
                "CREATE COLLATION anycase (provider = icu, locale = '@colStrength=secondary', deterministic = false)",
                "ALTER TABLE invoice ADD document uuid DEFAULT gen_random_uuid(), ADD shop text COLLATE anycase DEFAULT 'acme'");
        cluster("DROP SEQUENCE inv", "CREATE SEQUENCE inv WITH SERIES WITH ACCOUNTS");
        List<String> calls = new CopyOnWriteArrayList<>();
        lab.start(
                DocumentNumberer.of(
                                recording(DataSource.class, lab.pool(POSTGRES.url()), calls),
                                "invoice",
                                "id",
                                "code")
                        .keyColumn("document")
                        .series("shop")
                        .searchInterval(Lab.OFTEN));
        Predicate<String> isSearch = sql -> sql.contains("FOR UPDATE) ORDER BY");
        List<Integer> counts = new ArrayList<>();
        for (int id = 1; id <= 5; id++) {
            calls.clear();
            POSTGRES.execute("INSERT INTO invoice VALUES (" + id + ")");
            awaitStates("settled|" + id);
            assertThat(calls).anyMatch(isSearch);
            counts.add(1 + (int) calls.stream().filter(isSearch.negate()).count());
        }
        // The first one includes the checks of the start, and a search can meet an open number.
        assertThat(Collections.min(counts)).as("%s; the last: %s", counts, calls).isEqualTo(3);
    }

    /** Notes the SQL of each prepared statement, and each other statement and transaction. */
    static <T> T recording(Class<T> type, T target, List<String> calls) {
        InvocationHandler handler =
                (proxy, method, arguments) -> {
                    if (method.getName()
                            .matches("prepareStatement|createStatement|commit|rollback")) {
                        calls.add(arguments == null ? method.getName() : arguments[0].toString());
                    }
                    try {
                        Object result = method.invoke(target, arguments);
                        return result instanceof Connection connection
                                ? recording(Connection.class, connection, calls)
                                : result;
                    } catch (InvocationTargetException e) {
                        throw requireNonNull(e.getCause());
                    }
                };
        return type.cast(
                Proxy.newProxyInstance(
                        StoringIT.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** Without the index scans of the numbering, each of these searches reads every dead entry. */
    @Test
    void anIdleSearchSkipsTheIndexEntriesOfNumberedRows() throws Exception {
        POSTGRES.execute(
                "ALTER TABLE invoice SET (autovacuum_enabled = off)",
                "CREATE INDEX waiting ON invoice (id) WHERE code IS NULL",
                "INSERT INTO invoice SELECT generate_series(1, 600)");
        HikariDataSource pool = lab.pool(POSTGRES.url());
        pool.setConnectionInitSql(
                "SET enable_seqscan = off; SET random_page_cost = 1e6; SET cpu_operator_cost = 0");
        lab.start(DocumentNumberer.of(pool, "invoice", "id", "code").searchInterval(Lab.OFTEN));
        awaitStates("settled|600");

        await().atMost(Lab.LONG)
                .untilAsserted(
                        () ->
                                assertThat(
                                                rows(
                                                        POSTGRES.url()
                                                                + "&options=-c%20enable_seqscan=off%20-c%20enable_indexscan=off",
                                                        "EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF) SELECT * FROM invoice WHERE code IS NULL"))
                                        .filteredOn(
                                                line ->
                                                        line.contains(
                                                                "Bitmap Index Scan on waiting"))
                                        .singleElement(STRING)
                                        .containsPattern("rows=(1?\\d?\\d|2[0-5]\\d) "));
    }

    @Test
    void aNumberCommitsDurablyAlthoughTheSessionDoesNot() throws SQLException {
        POSTGRES.execute(
                "CREATE TABLE commits (setting text)",
                "CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO commits VALUES (current_setting('synchronous_commit')); RETURN NULL; END $$",
                "CREATE CONSTRAINT TRIGGER note AFTER UPDATE ON invoice INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION note()",
                "INSERT INTO invoice VALUES (1)");
        HikariDataSource pool = lab.pool(POSTGRES.url());
        pool.setMaximumPoolSize(1);
        pool.setConnectionInitSql("SET synchronous_commit = off");
        number(lab.start(DocumentNumberer.of(pool, "invoice", "id", "code")), 1);

        assertThat(rows(POSTGRES.url(), "TABLE commits")).containsExactly("on");
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SHOW synchronous_commit")) {
            assertThat(row.next() ? row.getString(1) : null).isEqualTo("off");
        }
    }

    /** The index has a dead NULL for each row that was numbered since the last vacuum. */
    @Test
    void theUpdateDoesNotSearchTheIndexOfTheNumbersForNull() throws SQLException {
        POSTGRES.execute(
                "CREATE UNIQUE INDEX codes ON invoice (code)",
                "INSERT INTO invoice SELECT id, 'OLD-' || id FROM generate_series(101, 5000) id",
                "ANALYZE invoice",
                "CREATE TABLE commits (at serial, scans bigint)",
                "CREATE FUNCTION note_scans() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO commits (scans) VALUES (pg_stat_get_xact_numscans('codes'::regclass)); RETURN NULL; END $$",
                "CREATE TRIGGER first BEFORE UPDATE OF code ON invoice EXECUTE FUNCTION note_scans()",
                "CREATE TRIGGER last AFTER UPDATE OF code ON invoice EXECUTE FUNCTION note_scans()",
                "INSERT INTO invoice SELECT generate_series(1, 20)");
        DocumentNumberer numberer = lab.start(lab.invoices(POSTGRES.url()));
        for (int id = 1; id <= 20; id++) {
            number(numberer, id);
        }

        assertThat(
                        rows(
                                POSTGRES.url(),
                                "SELECT max(scans) - min(scans) FROM commits GROUP BY (at + 1) / 2"))
                .isNotEmpty()
                .containsOnly("0");
    }

    /** The settings force the hash join that the planner prefers in a table of moderate size. */
    @Test
    void theUpdateDoesNotCompareEveryRowOfATableWithItsIds() throws SQLException {
        POSTGRES.execute(
                "INSERT INTO invoice SELECT id, CASE WHEN id > 200 THEN 'OLD' END FROM generate_series(1, 10000) id",
                "ANALYZE invoice",
                "CREATE TABLE commits (scans bigint)",
                "CREATE FUNCTION note_table_scans() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO commits VALUES (pg_stat_get_xact_tuples_returned('invoice'::regclass) + pg_stat_get_xact_tuples_returned('invoice_pkey'::regclass)); RETURN NULL; END $$",
                "CREATE TRIGGER first BEFORE UPDATE OF code ON invoice EXECUTE FUNCTION note_table_scans()",
                "CREATE TRIGGER last AFTER UPDATE OF code ON invoice EXECUTE FUNCTION note_table_scans()");
        HikariDataSource pool = lab.pool(POSTGRES.url());
        pool.setConnectionInitSql(
                "SET enable_seqscan = off; SET enable_nestloop = off; SET enable_mergejoin = off");
        lab.start(DocumentNumberer.of(pool, "invoice", "id", "code"));
        awaitStates("settled|200");

        assertThat(rows(POSTGRES.url(), "SELECT max(scans) - min(scans) < 1000 FROM commits"))
                .containsExactly("t");
    }

    @Test
    void rowsWithoutAUsableIdAreRefusedAlone() throws SQLException {
        POSTGRES.execute(
                "DROP TABLE invoice",
                "CREATE TABLE invoice (id numeric, code text, " + Lab.KEY + ")",
                "INSERT INTO invoice VALUES (NULL), (0.5), (1), (1), (2)");
        assertThat(number(lab.start(lab.invoices(POSTGRES.url())), 2)).isEqualTo("INV-1");
        lab.awaitLogged("invoice null cannot be numbered");
        lab.awaitLogged("invoice 0.5 cannot be numbered");
        lab.awaitLogged("invoice 1 cannot be numbered: another row has the same id");
    }
}
