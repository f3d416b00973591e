package io.nextval.numberer;

import static io.nextval.numberer.Lab.CLUSTER;
import static io.nextval.numberer.Lab.SEQUENCE;
import static io.nextval.numberer.Lab.awaitRows;
import static io.nextval.numberer.Lab.awaitStates;
import static io.nextval.numberer.Lab.cluster;
import static io.nextval.numberer.Lab.number;
import static io.nextval.numberer.Lab.statement;
import static io.nextval.testkit.Sql.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.integrations.Interruptions;
import io.nextval.integrations.Postgres;
import io.nextval.jdbc.DocumentNumberer;
import io.nextval.numbering.RowKey;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

import javax.sql.DataSource;

/** A table without a key gets a new name only if it is a new table. */
@Timeout(180)
final class ChangedTableIT {
    private static final String TABLE =
            "CREATE TABLE invoice (id bigint PRIMARY KEY, code text UNIQUE, kind text)";
    private static final String NAMES =
            "SELECT DISTINCT regexp_replace(key, ':.*', '') FROM nextval.numbers";
    private static final String EARLIER = "invoice.code@earlier";

    @RegisterExtension static final Postgres POSTGRES = new Postgres("changed_table");
    @RegisterExtension final Lab lab = new Lab();

    @BeforeEach
    void create() throws SQLException {
        POSTGRES.execute("DROP TABLE IF EXISTS invoice", TABLE);
        cluster(SEQUENCE);
    }

    @Test
    void theFirstNumberAfterOldOnesIsNotDrawnAgain() throws SQLException {
        POSTGRES.execute("INSERT INTO invoice VALUES (1, 'A/1'), (2, NULL)");
        DocumentNumberer numberer = lab.start(lab.invoices(POSTGRES.url()));
        assertThat(number(numberer, 2)).isEqualTo("INV-1");
        awaitStates("settled|1");

        POSTGRES.execute("UPDATE invoice SET code = NULL WHERE id = 2");

        assertThatThrownBy(() -> number(numberer, 2))
                .hasMessageContainingAll("is held", "already issued INV-1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewColumnGetsNoNumberUntilTheOldOnesAreCopied(boolean isSummarized) throws SQLException {
        insertSettled("n", 2);
        if (isSummarized) {
            cluster("ALTER SEQUENCE inv KEEP KEYS '1 second' SUMMARIZE AFTER '1 second'");
            awaitRows(CLUSTER, "SELECT DISTINCT state FROM nextval.numbers", "summarized");
        }
        POSTGRES.execute("ALTER TABLE invoice ADD no text", "INSERT INTO invoice VALUES (3)");

        lab.start(inColumnNo());

        POSTGRES.execute(statement(lab.awaitLogged("in the column code"), "the database"));
        awaitRows(POSTGRES.url(), "SELECT no FROM invoice ORDER BY id", "INV-1", "INV-2", "INV-3");
    }

    @Test
    void aSecondColumnIsNumberedForOtherRowsOrUnderADatabaseName() throws SQLException {
        insertSettled("n", 1);
        POSTGRES.execute(
                "ALTER TABLE invoice ADD no text",
                "INSERT INTO invoice VALUES (2, NULL, 'credit')");
        try (DocumentNumberer credits =
                inColumnNo().when("kind = 'credit'").start(CLUSTER, "inv")) {
            assertThat(number(credits, 2)).isEqualTo("INV-2");
        }
        assertThat(number(lab.start(inColumnNo().databaseName("second")), 1)).isEqualTo("INV-3");
    }

    private DocumentNumberer.Builder inColumnNo() {
        return DocumentNumberer.of(lab.pool(POSTGRES.url()), "invoice", "id", "no");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"bigint | n", "uuid | md5(n::text)::uuid"})
    void aRowWithoutAKeyKeepsItsTablesNameAfterManyRowsWithKeys(String type, String id)
            throws SQLException {
        POSTGRES.execute(
                "DROP TABLE invoice",
                "CREATE TABLE invoice (id %s PRIMARY KEY, code text, key uuid UNIQUE)"
                        .formatted(type));
        insertSettled(id, 1);
        String withKeys =
                "INSERT INTO invoice SELECT %s, NULL, md5(n::text)::uuid FROM generate_series(2, 301) n";
        POSTGRES.execute(withKeys.formatted(id));
        DocumentNumberer numberer = lab.start(lab.invoices(POSTGRES.url()).keyColumn("key"));
        awaitStates("settled|301");

        String last =
                rows(POSTGRES.url(), "SELECT %s FROM (SELECT 302 AS n) one".formatted(id)).get(0);
        POSTGRES.execute("INSERT INTO invoice VALUES ('" + last + "')");

        assertThat(number(numberer, last)).isEqualTo("INV-302");
        assertThat(rows(CLUSTER, "SELECT key FROM nextval.numbers WHERE number = 302"))
                .containsExactly(EARLIER + ':' + last);
    }

    /** Inserts rows that were numbered before the server's last restart. */
    private static void insertSettled(String id, int count) throws SQLException {
        POSTGRES.execute(
                "INSERT INTO invoice SELECT %s, 'INV-' || n FROM generate_series(1, %d) n"
                        .formatted(id, count));
        for (String each : rows(POSTGRES.url(), "SELECT id FROM invoice ORDER BY code")) {
            String key = "'inv', key => '" + EARLIER + ':' + each + "'";
            cluster("SELECT nextcode(" + key + ")", "SELECT settle(" + key + ")");
        }
    }

    @Test
    void aTableThatIsDroppedAndCreatedIsNew() throws SQLException {
        assertThatItIsNewAfter("DROP TABLE invoice; " + TABLE, POSTGRES.url());
    }

    @Test
    void aTableThatIsTruncatedBehindAPolicyIsNew() throws SQLException {
        POSTGRES.execute(
                "CREATE ROLE behind_policy LOGIN",
                "GRANT ALL ON invoice TO behind_policy",
                "ALTER TABLE invoice ENABLE ROW LEVEL SECURITY",
                "CREATE POLICY every_row ON invoice USING (true)");
        assertThatItIsNewAfter(
                "TRUNCATE invoice", POSTGRES.url().replace("user=postgres", "user=behind_policy"));
    }

    private void assertThatItIsNewAfter(String change, String url) throws SQLException {
        POSTGRES.execute("INSERT INTO invoice VALUES (1)");
        DocumentNumberer numberer = lab.start(lab.invoices(url));
        assertThat(number(numberer, 1)).isEqualTo("INV-1");
        awaitStates("settled|1");

        POSTGRES.execute(change, "INSERT INTO invoice VALUES (1)");

        assertThat(number(numberer, 1)).isEqualTo("INV-2");
        assertThat(lab.logged)
                .filteredOn(line -> line.contains("counts as a new table"))
                .hasSize(1);
    }

    /** A pooler in transaction mode causes 42P05, and XX000 stands for any other error. */
    @ParameterizedTest
    @CsvSource({
        "pg_postmaster_start_time, 42P05",
        "pg_postmaster_start_time, XX000",
        "row_security_active, XX000"
    })
    void anUnknownErrorDoesNotChangeTheName(String query, String state) throws SQLException {
        numberAgainAfterAnError(query, state);

        assertThat(lab.logged).anyMatch(line -> line.contains("the test's error"));
        assertThat(rows(CLUSTER, NAMES).stream().map(RowKey::withoutGeneration).distinct())
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"42883", "42501"})
    void aMissingFunctionOrPrivilegeSelectsAnotherQuery(String state) throws SQLException {
        numberAgainAfterAnError("pg_postmaster_start_time", state);

        assertThat(lab.logged).noneMatch(line -> line.contains("the test's error"));
    }

    private void numberAgainAfterAnError(String query, String state) throws SQLException {
        POSTGRES.execute("INSERT INTO invoice VALUES (1)");
        try (DocumentNumberer first = lab.invoices(POSTGRES.url()).start(CLUSTER, "inv")) {
            assertThat(number(first, 1)).isEqualTo("INV-1");
            awaitStates("settled|1");
        }
        POSTGRES.execute("DELETE FROM invoice");
        Interruptions interruptions = new Interruptions();
        DocumentNumberer numberer = lab.start(interrupted(interruptions));
        AtomicBoolean hasFailed = new AtomicBoolean();
        interruptions.once(
                query,
                step -> {
                    hasFailed.set(true);
                    throw new SQLException("the test's error", state);
                });
        POSTGRES.execute("INSERT INTO invoice VALUES (1)");
        numberer.committed(1);
        awaitRows(POSTGRES.url(), "SELECT code FROM invoice", "INV-2");
        assertThat(hasFailed).isTrue();
    }

    @Test
    void anUnknownErrorDoesNotTurnOffAClause() throws SQLException {
        Interruptions interruptions = new Interruptions();
        List<String> steps = new CopyOnWriteArrayList<>();
        interruptions.always(
                step -> {
                    boolean isFirst = steps.stream().noneMatch(each -> each.endsWith(" LIMIT 1"));
                    steps.add(step);
                    if (isFirst && step.endsWith(" LIMIT 1")) {
                        throw new SQLException("the test's error", "XX000");
                    }
                });
        POSTGRES.execute("INSERT INTO invoice VALUES (1)");

        assertThat(number(lab.start(interrupted(interruptions)), 1)).isEqualTo("INV-1");
        assertThat(steps)
                .anyMatch(step -> step.endsWith(" LIMIT 1"))
                .noneMatch(step -> step.contains("FETCH FIRST"));
    }

    private DocumentNumberer.Builder interrupted(Interruptions interruptions) {
        return DocumentNumberer.of(
                interruptions.around(DataSource.class, lab.pool(POSTGRES.url())),
                "invoice",
                "id",
                "code");
    }
}
