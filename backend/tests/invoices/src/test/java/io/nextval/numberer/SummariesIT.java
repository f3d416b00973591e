package io.nextval.numberer;

import static io.nextval.numberer.Lab.CLUSTER;
import static io.nextval.numberer.Lab.OFTEN;
import static io.nextval.numberer.Lab.awaitRows;
import static io.nextval.numberer.Lab.cluster;
import static io.nextval.numberer.Lab.number;
import static io.nextval.numberer.Lab.statement;
import static io.nextval.testkit.Sql.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.integrations.Postgres;
import io.nextval.jdbc.DocumentNumberer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.util.List;

/** The numbering keeps its guarantee when the cluster has summarized all accounts. */
@Timeout(180)
final class SummariesIT {
    private static final String OF_YEAR = "WITH SERIES PER YEAR FORMAT '{series}/{YY}-{N:3}'";
    private static final String CODES = "SELECT code FROM invoice ORDER BY id";

    @RegisterExtension static final Postgres POSTGRES = new Postgres("summaries");
    @RegisterExtension final Lab lab = new Lab();

    @Test
    void aMovedTableKeepsItsNameAndAnErasedNumberIsNotDrawnAgain() throws SQLException {
        summarize("bigint", "n", OF_YEAR, dated());
        String name =
                rows(CLUSTER, "SELECT last_key FROM nextval.numbers").get(0).replace(":6", "");
        List<String> before = rows(POSTGRES.url(), CODES);
        POSTGRES.execute(
                "ALTER TABLE invoice RENAME TO old",
                "CREATE TABLE invoice AS SELECT * FROM old",
                "DROP TABLE old",
                "UPDATE invoice SET code = NULL WHERE id = 3",
                "INSERT INTO invoice VALUES (7, NULL, 'a', '2026-03-03')");

        lab.start(dated());

        String held = lab.awaitLogged("invoice 3 is held");
        assertThat(held).contains("its key had a/26-003, which is summarized");
        awaitRows(POSTGRES.url(), "SELECT code FROM invoice WHERE id = 7", "a/26-007");
        assertThat(rows(CLUSTER, "SELECT key FROM nextval.numbers WHERE number > 6"))
                .containsExactly(name + ":7");
        POSTGRES.execute(statement(held, "the database"));
        assertThat(rows(POSTGRES.url(), CODES)).startsWith(before.toArray(String[]::new));
    }

    @Test
    void anOldOpenNumberDoesNotBringBackAnEarlierName() throws SQLException {
        cluster(
                Lab.SEQUENCE + " KEEP KEYS '1 second' SUMMARIZE AFTER '1 second'",
                "SELECT nextcode('inv', key => 'invoice.code@before:1')");
        POSTGRES.execute(
                "DROP TABLE IF EXISTS invoice",
                "CREATE TABLE invoice (id bigint PRIMARY KEY, code text)",
                "INSERT INTO invoice SELECT n, 'INV-' || n FROM generate_series(1, 3) n",
                "INSERT INTO invoice VALUES (4, NULL)");
        for (String key : List.of("invoice.code@after:2", "invoice.code@after:3")) {
            cluster(
                    "SELECT nextcode('inv', key => '" + key + "')",
                    "SELECT settle('inv', key => '" + key + "')");
        }
        awaitRows(
                CLUSTER,
                "SELECT sum(last_number - number + 1) FROM nextval.numbers WHERE state = 'summarized'",
                "2");

        lab.start(
                undated()
                        .listener(
                                row -> {
                                    throw new IllegalStateException("keeps the numbers open");
                                }));

        awaitRows(
                CLUSTER,
                "SELECT key FROM nextval.numbers WHERE number = 4",
                "invoice.code@after:4");
    }

    @Test
    void anErasedNumberIsNoticedAmongTheRowsOfOtherTenants() throws SQLException {
        summarize("bigint", "n", OF_YEAR, dated());
        POSTGRES.execute(
                "UPDATE invoice SET code = NULL WHERE id = 3",
                "INSERT INTO invoice SELECT n, NULL, 't' || n, '2026-03-01' FROM generate_series(7, 12) n");

        lab.start(dated());

        awaitRows(POSTGRES.url(), "SELECT id FROM invoice WHERE code IS NULL", "3");
        assertThat(lab.awaitLogged("invoice 3 is held")).contains("which is summarized");
        assertThat(rows(CLUSTER, "SELECT last_value FROM nextval.series WHERE series = 'a'"))
                .containsExactly("6");
    }

    @Test
    void aUuidGetsItsNumberBack() throws SQLException {
        summarize("uuid", "md5(n::text)::uuid", OF_YEAR, dated());
        List<String> before = rows(POSTGRES.url(), CODES);
        POSTGRES.execute("UPDATE invoice SET code = NULL WHERE code = 'a/26-002'");

        lab.start(dated());

        awaitRows(POSTGRES.url(), CODES, before.toArray(String[]::new));
    }

    @Test
    void aRowFromAnOldBackupIsHeldUntilItIsReleased() throws SQLException {
        summarize("bigint", "n", "FORMAT 'INV-{X:6}'", undated());
        POSTGRES.execute(
                "DELETE FROM invoice WHERE id > 4", "UPDATE invoice SET code = NULL WHERE id = 4");

        lab.start(undated());

        String held = lab.awaitLogged("invoice 4 is held");
        assertThat(held).contains("the table lacks some of the summarized numbers 1 to 6");
        String code = rows(CLUSTER, statement(held, "Nextval")).get(0);
        awaitRows(POSTGRES.url(), "SELECT code FROM invoice WHERE id = 4", code);
    }

    @Test
    void rowsAreHeldIfTheTableEndsLongBeforeTheirNumbers() throws SQLException {
        summarize(
                "uuid", "md5(n::text)::uuid", "date '2024-03-01' + n / 4 * 730", OF_YEAR, dated());
        POSTGRES.execute(
                "DELETE FROM invoice WHERE code > 'a/26-001'",
                "UPDATE invoice SET code = NULL WHERE code = 'a/26-001'");

        lab.start(dated());

        assertThat(lab.awaitLogged(" is held"))
                .contains("lacks some of the summarized numbers 1 to 3 of the period from 2026");
        POSTGRES.execute("DELETE FROM invoice WHERE day < '2026-01-01'");
        awaitRows(POSTGRES.url(), CODES, "a/26-004");
    }

    @Test
    void archivedDeletedAndEmptiedRowsHoldNoNewDocument() throws SQLException {
        summarize("bigint", "n", OF_YEAR, dated());
        POSTGRES.execute(
                "DELETE FROM invoice WHERE id IN (1, 2, 4)",
                "INSERT INTO invoice VALUES (7, NULL, 'a', '2026-03-02')");

        DocumentNumberer numberer = lab.start(dated());

        awaitRows(POSTGRES.url(), "SELECT code FROM invoice WHERE id = 7", "a/26-007");
        POSTGRES.execute(
                "TRUNCATE invoice", "INSERT INTO invoice VALUES (6, NULL, 'a', '2026-03-06')");
        assertThat(number(numberer, 6)).isEqualTo("a/26-008");
    }

    /** Without periods, a range has no dates, so it fits the date of every row. */
    @Test
    void todaysRowIsNotHeldForTheNumbersOfAnotherTable() throws SQLException {
        summarize("bigint", "n", "WITH SERIES FORMAT 'INV-{N}'", dated());
        POSTGRES.execute(
                "CREATE TABLE credit_note AS SELECT * FROM invoice WHERE id = 3",
                "DELETE FROM invoice WHERE id = 3",
                "INSERT INTO credit_note VALUES (4, NULL, 'a', current_date)");

        lab.start(
                DocumentNumberer.of(lab.pool(POSTGRES.url()), "credit_note", "id", "code")
                        .series("tenant")
                        .date("day"));

        awaitRows(POSTGRES.url(), "SELECT code FROM credit_note WHERE id = 4", "INV-7");
    }

    @Test
    void anImpossibleDateStopsNoOtherRow() throws SQLException {
        summarize("bigint", "n", OF_YEAR, dated());
        POSTGRES.execute(
                "INSERT INTO invoice VALUES (7, NULL, 'b', '20266-03-02'), (8, NULL, 'c', '0001-01-01 BC'),"
                        + " (9, NULL, 'a', '2026-03-02')");

        lab.start(dated());

        awaitRows(POSTGRES.url(), "SELECT code FROM invoice WHERE id = 9", "a/26-007");
        assertThat(lab.awaitLogged("invoice 7 ")).contains("cannot be numbered");
    }

    private DocumentNumberer.Builder undated() {
        return lab.invoices(POSTGRES.url()).searchInterval(OFTEN);
    }

    private DocumentNumberer.Builder dated() {
        return undated().series("tenant").date("day");
    }

    private static void summarize(
            String idType, String id, String options, DocumentNumberer.Builder builder)
            throws SQLException {
        summarize(idType, id, "date '2026-02-28' + n", options, builder);
    }

    /** Numbers six documents, and has the cluster summarize them and no later ones. */
    private static void summarize(
            String idType, String id, String day, String options, DocumentNumberer.Builder builder)
            throws SQLException {
        POSTGRES.execute(
                "DROP TABLE IF EXISTS invoice",
                "CREATE TABLE invoice (id %s PRIMARY KEY, code text UNIQUE, tenant text, day date)"
                        .formatted(idType),
                "INSERT INTO invoice SELECT %s, NULL, 'a', %s FROM generate_series(1, 6) n"
                        .formatted(id, day));
        cluster(
                "CREATE SEQUENCE inv %s WITH ACCOUNTS KEEP KEYS '1 second' SUMMARIZE AFTER '1 second'"
                        .formatted(options));
        DocumentNumberer numberer = builder.start(CLUSTER, "inv");
        try {
            awaitRows(
                    CLUSTER,
                    "SELECT state, sum(last_number - number + 1) FROM nextval.numbers GROUP BY state",
                    "summarized|6");
        } finally {
            numberer.close();
        }
        cluster("ALTER SEQUENCE inv NO SUMMARIZE");
    }
}
