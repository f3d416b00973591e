package io.nextval.numberer;

import static io.nextval.testkit.Sql.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import static java.util.Objects.requireNonNull;

import com.zaxxer.hikari.HikariDataSource;

import io.nextval.integrations.Interruptions;
import io.nextval.integrations.Pools;
import io.nextval.integrations.Postgres;
import io.nextval.integrations.Sql;
import io.nextval.jdbc.DocumentNumberer;
import io.nextval.jdbc.DocumentNumberer.Numbered;
import io.nextval.numbering.numberer.Backlog;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;

import javax.sql.DataSource;

/** Numbering after the commit on PostgreSQL, with a pool of one connection. */
@Timeout(120)
final class DocumentNumbererIT {
    private static final String NEXTVAL = "jdbc:nextval:mem:DocumentNumbererIT";
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Duration OFTEN = Duration.ofMillis(100);
    private static final String BEFORE_THE_UPDATE = "RETURNING";
    private static final String SEQUENCE =
            "CREATE SEQUENCE inv WITH SERIES PER YEAR TIME ZONE 'UTC' FORMAT '{YY}-{N}' WITH ACCOUNTS";
    private static final String TABLE =
            "DROP TABLE IF EXISTS invoice, credit; CREATE TABLE invoice (id int PRIMARY KEY, tenant char(8) DEFAULT 'a', day date DEFAULT '2026-05-01', posted bool DEFAULT true, code text, "
                    + Lab.KEY
                    + ", UNIQUE (tenant, code))";
    private static final Logger LOGGER = Logger.getLogger("io.nextval.jdbc");

    @RegisterExtension static final Postgres POSTGRES = new Postgres("numberer");
    @RegisterExtension static final Postgres OTHER = new Postgres("numberer_other");

    private final HikariDataSource pool = new HikariDataSource();
    private final Interruptions interruptions = new Interruptions();
    private final List<DocumentNumberer> started = new ArrayList<>();
    private final List<String> logged = new CopyOnWriteArrayList<>();

    @BeforeEach
    void create() throws SQLException {
        pool.setJdbcUrl(POSTGRES.url());
        pool.setMaximumPoolSize(1);
        POSTGRES.execute(TABLE);
        Sql.execute(NEXTVAL, "DROP SEQUENCE IF EXISTS inv", SEQUENCE);
        LOGGER.setFilter(record -> logged.add(record.getMessage()));
    }

    @AfterEach
    void close() {
        started.forEach(DocumentNumberer::close);
        pool.close();
        LOGGER.setFilter(null);
    }

    private static DocumentNumberer.Builder of(DataSource source, String table) {
        return DocumentNumberer.of(source, table, "id", "code")
                .series("tenant")
                .date("day")
                .when("posted");
    }

    private DocumentNumberer.Builder invoices() {
        return of(interruptions.around(DataSource.class, pool), "invoice");
    }

    private DocumentNumberer start(DocumentNumberer.Builder builder) throws SQLException {
        DocumentNumberer numberer = builder.start(NEXTVAL, "inv");
        started.add(numberer);
        return numberer;
    }

    private static String number(DocumentNumberer numberer, Object id) throws SQLException {
        return numberer.await(id, LONG).orElseThrow().number();
    }

    private static void awaitAccounts(String... expected) {
        await().atMost(LONG)
                .untilAsserted(
                        () ->
                                assertThat(
                                                rows(
                                                        NEXTVAL,
                                                        "SELECT series || ' ' || code || ' ' || coalesce(reason, state) FROM nextval.numbers ORDER BY series, period_start, number"))
                                        .containsExactly(expected));
    }

    @Test
    void numbersOnlyFinalRowsThatHaveCommitted() throws SQLException {
        DocumentNumberer numberer = start(invoices());
        POSTGRES.execute(
                "BEGIN; INSERT INTO invoice VALUES (1); ROLLBACK",
                "INSERT INTO invoice (id, posted) VALUES (2, false), (3, true)");
        assertThatThrownBy(() -> number(numberer, 1)).hasMessageContaining("no committed row");
        assertThatThrownBy(() -> number(numberer, 2)).hasMessageContaining("is a draft");
        assertThat(numberer.await(3, LONG))
                .contains(new Numbered(3L, "26-1", "a", LocalDate.of(2026, 5, 1), null));
        POSTGRES.execute("UPDATE invoice SET posted = true");
        assertThat(List.of(number(numberer, "2"), number(numberer, 3L)))
                .containsExactly("26-2", "26-1");
        awaitAccounts("a 26-1 settled", "a 26-2 settled");
    }

    @Test
    void waitingRowsAreCountedAndThenNumberedOldestFirstInFewStatements() throws SQLException {
        Sql.execute(NEXTVAL, "DROP SEQUENCE inv");
        POSTGRES.execute(
                "INSERT INTO invoice SELECT i, 'a', date '2026-01-01' + i % 9 FROM generate_series(1000, 1, -1) i");
        AtomicInteger updates = new AtomicInteger();
        interruptions.always(step -> updates.addAndGet(step.contains(BEFORE_THE_UPDATE) ? 1 : 0));
        DocumentNumberer numberer = start(invoices());
        await().atMost(LONG)
                .until(
                        () ->
                                logged.toString()
                                        .contains(
                                                "which wait for the next attempt: the Nextval sequence inv does not exist"));
        assertThatThrownBy(() -> number(numberer, 998))
                .hasMessageContaining("CREATE SEQUENCE inv WITH SERIES PER YEAR FORMAT");
        assertThat(requireNonNull(Backlog.ofJvm()).waiting()).isEqualTo(1000);
        assertThat(requireNonNull(Backlog.ofJvm()).oldestSeconds()).isPositive();

        Sql.execute(NEXTVAL, SEQUENCE + " WITH DATES IN ORDER");
        await().atMost(LONG).until(() -> requireNonNull(Backlog.ofJvm()).waiting() == 0);
        assertThat(
                        rows(
                                POSTGRES.url(),
                                "SELECT DISTINCT code = '26-' || row_number() OVER (ORDER BY day, id) FROM invoice"))
                .containsExactly("t");
        assertThat(updates).as("four batches").hasValue(4);
    }

    @Test
    void aRowThatCannotBeNumberedHoldsUpNoOther() throws SQLException {
        Sql.execute(NEXTVAL, "ALTER SEQUENCE inv CLOSE BEFORE '2020-01-01'");
        POSTGRES.execute(
                "INSERT INTO invoice VALUES (1, 'a', '2019-01-01'), (2, NULL, DEFAULT), (3, 'a', NULL), (4, '', DEFAULT), (5, 'old', DEFAULT), (6, 'a', DEFAULT)",
                "INSERT INTO invoice (id, tenant, code) VALUES (0, 'old', '26-1')");
        DocumentNumberer numberer = start(invoices().searchInterval(OFTEN));
        assertThat(number(numberer, 6)).isEqualTo("26-1");
        Map.of(
                        1,
                        "closed",
                        2,
                        "series is NULL",
                        3,
                        "date is NULL",
                        4,
                        "empty",
                        5,
                        "the database refuses the number 26-1")
                .forEach(
                        (id, cause) ->
                                assertThatThrownBy(() -> number(numberer, id))
                                        .hasMessageContainingAll(
                                                "invoice " + id + " cannot be numbered", cause));
        // A caller gets its error before the numberer logs it.
        await().atMost(LONG)
                .untilAsserted(
                        () ->
                                assertThat(logged)
                                        .filteredOn(line -> line.contains("cannot be numbered"))
                                        .hasSize(5));
        assertThat(requireNonNull(Backlog.ofJvm()).refused()).isEqualTo(5);

        POSTGRES.execute(
                "DELETE FROM invoice WHERE id IN (0, 2, 3, 4); UPDATE invoice SET day = DEFAULT");
        awaitAccounts("a 26-1 settled", "a 26-2 settled", "old 26-1 settled");
        await().atMost(LONG).until(Backlog::ofJvm, Backlog.Summary.EMPTY::equals);
    }

    @Test
    void aLockedRowHoldsUpNoOther() throws SQLException {
        POSTGRES.execute("INSERT INTO invoice VALUES (1), (2)");
        try (Connection slow = POSTGRES.connect();
                Statement statement = slow.createStatement()) {
            statement.execute("BEGIN; SELECT FROM invoice WHERE id = 1 FOR UPDATE");
            assertThat(number(start(invoices()), 2)).isEqualTo("26-1");
        }
        awaitAccounts("a 26-1 settled", "a 26-2 settled");
    }

    @Test
    void aRowThatChangesAfterItsDrawLeavesItsNumberOpen() throws SQLException {
        POSTGRES.execute("INSERT INTO invoice VALUES (0, 'first')");
        DocumentNumberer numberer = start(invoices().searchInterval(OFTEN));
        assertThat(number(numberer, 0)).isEqualTo("26-1");
        interruptions.once(
                BEFORE_THE_UPDATE,
                step ->
                        POSTGRES.execute(
                                "DELETE FROM invoice WHERE id = 1",
                                "UPDATE invoice SET day = '2027-01-04' WHERE id = 2",
                                "UPDATE invoice SET tenant = 'b' WHERE id = 3",
                                "UPDATE invoice SET code = 'manual' WHERE id = 4"));
        POSTGRES.execute("INSERT INTO invoice SELECT generate_series(1, 4)");
        awaitAccounts(
                "a 26-1 open",
                "a 26-2 open",
                "a 26-3 open",
                "a 26-4 open",
                "b 26-1 settled",
                "first 26-1 settled");
        assertThat(rows(POSTGRES.url(), "SELECT code FROM invoice WHERE id > 0 ORDER BY id"))
                .containsExactly("", "26-1", "manual");
        assertThatThrownBy(() -> number(numberer, 2)).hasMessageContaining("is held");
    }

    @Test
    void tablesAndDatabasesWithTheSameIdsShareASequence() throws SQLException {
        POSTGRES.execute(
                "INSERT INTO invoice VALUES (1); CREATE TABLE credit (LIKE invoice INCLUDING ALL); INSERT INTO credit VALUES (1)");
        OTHER.execute(TABLE, "INSERT INTO invoice VALUES (1)");
        DocumentNumberer.Listener keepsOpen =
                document -> {
                    throw new IOException("not now");
                };
        try (HikariDataSource other = Pools.open(OTHER.url())) {
            int expected = 0;
            for (DocumentNumberer.Builder each :
                    List.of(invoices(), of(pool, "credit"), of(other, "invoice"))) {
                try (DocumentNumberer numberer = each.listener(keepsOpen).start(NEXTVAL, "inv")) {
                    assertThat(number(numberer, 1)).isEqualTo("26-" + ++expected);
                }
            }
        }
        List<String> heard = new CopyOnWriteArrayList<>();
        start(invoices().listener(document -> heard.add(document.number()))).close();
        assertThat(heard).containsExactly("26-1");
        awaitAccounts("a 26-1 settled", "a 26-2 open", "a 26-3 open");
    }

    @Test
    void theNumberingSetsTheDateOfABareNumber() throws SQLException {
        UUID id = UUID.randomUUID();
        POSTGRES.execute(
                "CREATE TABLE credit (id uuid, tenant int, day date, code numeric(9, 2), posted bool, "
                        + Lab.KEY
                        + ")",
                "INSERT INTO credit VALUES ('" + id + "', 7, NULL, NULL, true)");
        LocalDate before = LocalDate.now(ZoneOffset.UTC);
        Numbered credit =
                start(of(pool, "credit").dateOrToday("day"))
                        .await(id.toString().toUpperCase(Locale.ROOT), LONG)
                        .orElseThrow();
        assertThat(credit.date()).isBetween(before, LocalDate.now(ZoneOffset.UTC));
        assertThat(rows(POSTGRES.url(), "SELECT day, code FROM credit"))
                .containsExactly(credit.date() + "|1.00");
        awaitAccounts("7 " + requireNonNull(credit.date()).getYear() % 100 + "-1 settled");
    }

    @Test
    void competingInstancesWithFailingConnectionsGiveEachRowOneNumber() throws SQLException {
        long seed = Long.getLong("nextval.seed", 1);
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        AtomicInteger failures = new AtomicInteger();
        Set<String> heard = ConcurrentHashMap.newKeySet();
        pool.setMaximumPoolSize(6);
        POSTGRES.execute("ALTER TABLE invoice ALTER id TYPE text");
        for (int i = 0; i < 3; i++) {
            start(
                    invoices()
                            .searchInterval(OFTEN)
                            .listener(
                                    document ->
                                            heard.add(document.id() + "|" + document.number())));
        }
        interruptions.always(
                step -> {
                    if (random.nextInt(40) == 0) {
                        failures.incrementAndGet();
                        throw new SQLException("lost at " + step, "08006");
                    }
                });
        try (Connection connection = POSTGRES.connect();
                Statement insert = connection.createStatement()) {
            for (int i = 0; i < 300 || failures.get() < 12; i++) {
                String id = "x [attempt " + i + "]";
                insert.execute(
                        "INSERT INTO invoice VALUES ('" + id + "', " + random.nextInt(5) + ")");
                for (DocumentNumberer each : started) {
                    var unused = each.await(id, Duration.ofMillis(1));
                }
            }
        }
        interruptions.always(step -> {});
        List<String> count = rows(POSTGRES.url(), "SELECT 'settled', count(*) FROM invoice");
        await().atMost(LONG)
                .untilAsserted(
                        () ->
                                assertThat(
                                                rows(
                                                        NEXTVAL,
                                                        "SELECT state, count(*) FROM nextval.numbers GROUP BY state"))
                                        .isEqualTo(count));
        assertThat(
                        rows(
                                POSTGRES.url(),
                                "SELECT DISTINCT count(*) = max(substr(code, 4)::int) FROM invoice GROUP BY tenant"))
                .containsExactly("t");
        assertThat(heard)
                .isEqualTo(Set.copyOf(rows(POSTGRES.url(), "SELECT id, code FROM invoice")));
    }

    @Test
    void theIndexOfTheManualServesTheSearch() throws SQLException {
        int size = Integer.getInteger("nextval.rows", 30_000);
        POSTGRES.execute(
                "ALTER TABLE invoice DROP CONSTRAINT invoice_tenant_code_key",
                "INSERT INTO invoice (id, code) SELECT generate_series(1, " + size + "), 'old'",
                "INSERT INTO invoice VALUES (0)",
                "CREATE INDEX invoice_due ON invoice (day, id) WHERE code IS NULL AND posted",
                "ANALYZE invoice");
        List<String> plan = new CopyOnWriteArrayList<>();
        interruptions.once(
                "IS NULL AND (posted) ORDER BY",
                search ->
                        plan.addAll(rows(POSTGRES.url(), "EXPLAIN (ANALYZE, BUFFERS) " + search)));
        assertThat(number(start(invoices()), 0)).isEqualTo("26-1");
        System.out.println(plan);
        assertThat(plan.toString()).contains("using invoice_due").doesNotContain("Seq Scan");
    }

    @Test
    void aWrongDescriptionFailsAtTheStart() throws SQLException {
        POSTGRES.execute("ALTER TABLE invoice ADD at boolean, ADD required text NOT NULL");
        assertThatThrownBy(() -> start(invoices().series("tenant_id")))
                .hasMessageContaining("tenant_id");
        assertThatThrownBy(() -> start(invoices().date("at")))
                .hasMessageContaining("must be a date");
        assertThatThrownBy(() -> start(DocumentNumberer.of(pool, "invoice", "id", "required")))
                .hasMessageContaining("must allow NULL");
        assertThatThrownBy(() -> start(invoices().keyColumn("uid")))
                .hasMessageContainingAll("has no key column uid", "nextval attach");
        assertThatThrownBy(() -> invoices().start(POSTGRES.url(), "inv"))
                .hasMessageContaining("jdbc:nextval://");
        assertThatThrownBy(() -> invoices().start(NEXTVAL, "shop.inv"))
                .hasMessageContaining("put the schema into the URL");
        assertThatThrownBy(() -> invoices().start(NEXTVAL + "?failFastAftr=1", "inv"))
                .hasMessageContaining("failFastAftr");
    }
}
