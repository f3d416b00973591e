package io.nextval.numberer;

import static io.nextval.numberer.Lab.CLUSTER;
import static io.nextval.numberer.Lab.OFTEN;
import static io.nextval.numberer.Lab.awaitRows;
import static io.nextval.numberer.Lab.awaitStates;
import static io.nextval.numberer.Lab.cluster;
import static io.nextval.numberer.Lab.meters;
import static io.nextval.numberer.Lab.number;
import static io.nextval.numberer.Lab.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.integrations.Postgres;
import io.nextval.jdbc.DocumentNumberer;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;

/** On PostgreSQL: a row with a key keeps one number, whatever becomes of its table. */
@Timeout(180)
final class KeyedRowsIT {
    private static final String TABLE =
            "CREATE TABLE invoice (id serial PRIMARY KEY, uid uuid DEFAULT gen_random_uuid(), day date DEFAULT '2026-05-04', code text)";
    private static final String CODES = "SELECT coalesce(code, '-') FROM invoice ORDER BY id";
    private static final String KEY = "3f0c9a52-7d1e-4b86-a4c3-5e92d8b17f60";

    @RegisterExtension static final Postgres POSTGRES = new Postgres("keyed");
    @RegisterExtension final Lab lab = new Lab();

    @BeforeEach
    void create() throws SQLException {
        POSTGRES.execute("DROP TABLE IF EXISTS invoice, renamed", TABLE);
        cluster("CREATE SEQUENCE inv PER YEAR FORMAT 'INV-{N}-{YY}' WITH ACCOUNTS");
    }

    private DocumentNumberer start(String table, String number) throws SQLException {
        return lab.start(
                DocumentNumberer.of(lab.pool(POSTGRES.url()), table, "id", number)
                        .keyColumn("uid")
                        .date("day")
                        .searchInterval(OFTEN));
    }

    @Test
    void theOnlyInvoiceGetsItsNumberBackAndTheStartWarnsOfTheMissingGuard() throws SQLException {
        DocumentNumberer numberer = start("invoice", "code");
        POSTGRES.execute("INSERT INTO invoice (uid) VALUES ('" + KEY + "')");
        assertThat(number(numberer, 1)).isEqualTo("INV-1-26");
        awaitRows(CLUSTER, "SELECT key, state FROM nextval.numbers", "row@key:" + KEY + "|settled");

        POSTGRES.execute("UPDATE invoice SET code = NULL");

        lab.awaitLogged("invoice 1 had lost its number INV-1-26, and has it again");
        awaitRows(POSTGRES.url(), CODES, "INV-1-26");
        assertThat(lab.awaitLogged("guard")).contains("nextval attach");
    }

    @Test
    void aTableThatIsCreatedAnewNumbersItsReusedIds() throws SQLException {
        DocumentNumberer numberer = start("invoice", "code");
        POSTGRES.execute("INSERT INTO invoice DEFAULT VALUES");
        assertThat(number(numberer, 1)).isEqualTo("INV-1-26");

        POSTGRES.execute("DROP TABLE invoice; " + TABLE + "; INSERT INTO invoice DEFAULT VALUES");

        awaitRows(POSTGRES.url(), CODES, "INV-2-26");
    }

    @Test
    void aRenamedTableWithANewColumnGetsTheSameNumbers() throws SQLException {
        POSTGRES.execute("INSERT INTO invoice (day) VALUES ('2026-05-05'), ('2026-05-04')");
        try (DocumentNumberer first = start("invoice", "code")) {
            assertThat(number(first, 1)).isEqualTo("INV-2-26");
        }

        POSTGRES.execute(
                "ALTER TABLE invoice RENAME TO renamed", "ALTER TABLE renamed ADD reference text");
        DocumentNumberer unused = start("renamed", "reference");

        awaitRows(
                POSTGRES.url(),
                "SELECT code, reference FROM renamed ORDER BY id",
                "INV-2-26|INV-2-26",
                "INV-1-26|INV-1-26");
        awaitStates("settled|2");
    }

    @Test
    void aSecondRowWithTheSameKeyIsHeldUntilItHasItsOwn() throws SQLException {
        POSTGRES.execute(
                "INSERT INTO invoice (uid) VALUES ('%1$s'), ('%1$s'), (DEFAULT)".formatted(KEY));
        DocumentNumberer unused = start("invoice", "code");

        assertThat(lab.awaitLogged("invoice 2 is held")).contains("another row has that key");
        awaitRows(POSTGRES.url(), CODES, "INV-1-26", "-", "INV-2-26");

        POSTGRES.execute("UPDATE invoice SET uid = DEFAULT WHERE id = 2");
        awaitRows(POSTGRES.url(), CODES, "INV-1-26", "INV-3-26", "INV-2-26");
    }

    @Test
    void aRowWithoutItsKeyIsRefused() throws SQLException {
        POSTGRES.execute("INSERT INTO invoice (uid) VALUES (DEFAULT), (NULL)");
        DocumentNumberer numberer = start("invoice", "code");

        assertThat(number(numberer, 1)).isEqualTo("INV-1-26");
        assertThatThrownBy(() -> number(numberer, 2)).hasMessageContaining("its key is NULL");
        awaitStates("settled|1");
    }

    @Test
    void aRowThatWasRedatedAfterItsDrawIsHeldUntilItsNumberIsVoided() throws SQLException {
        cluster("SELECT nextcode('inv', key => 'row@key:" + KEY + "', on_date => '2025-12-31')");
        POSTGRES.execute("INSERT INTO invoice (uid) VALUES ('" + KEY + "')");
        DocumentNumberer unused = start("invoice", "code");

        String message = lab.awaitLogged("invoice 1 is held");
        assertThat(message).contains("INV-1-25", "2025-12-31");
        assertThat(meters().held()).isOne();

        cluster(statement(message, "Nextval"));
        awaitRows(POSTGRES.url(), CODES, "INV-1-26");
        awaitStates("settled|1", "void|1");
    }

    @Test
    void anotherInstanceCompletesAnInterruptedNumbering() throws SQLException {
        String other = KEY.replace('3', '4');
        cluster(
                "SELECT nextcode('inv', key => 'row@key:" + KEY + "', on_date => '2026-05-04')",
                "SELECT nextcode('inv', key => 'row@key:" + other + "', on_date => '2026-05-04')");
        POSTGRES.execute(
                "INSERT INTO invoice (uid, code) VALUES ('%s', 'INV-2-26'), ('%s', NULL)"
                        .formatted(other, KEY));
        DocumentNumberer unused = start("invoice", "code");

        awaitStates("settled|2");
        awaitRows(POSTGRES.url(), CODES, "INV-2-26", "INV-1-26");
    }
}
