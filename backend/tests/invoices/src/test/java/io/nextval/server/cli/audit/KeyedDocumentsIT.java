package io.nextval.server.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cli.documents.Takeover;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.SQLException;
import java.time.Duration;

/** Audits, restores and reconciliations of a table whose rows have keys. */
@Timeout(120)
final class KeyedDocumentsIT extends InvoiceDrill {
    private static final String AGREE = "The documents agree with the accounts.";

    @BeforeEach
    void createSequence() throws Exception {
        drill.sql(YEARLY);
        describe("invoice", KEYED);
    }

    @Test
    void theKeyIdentifiesTheDocumentWhateverItsId() throws Exception {
        insert(1, 2, 3);
        drill.number();
        db("UPDATE invoice SET id = id + 10, token = UPPER(token)");
        assertThat(drill.audit(0)).contains(AGREE, "keys: 3");

        db("UPDATE invoice SET token = '" + token(7) + "' WHERE id = 11");
        db("UPDATE invoice SET token = NULL WHERE id = 12");
        assertThat(drill.audit(1))
                .contains(
                        "discrepancies: 2.",
                        "(id=11): the number was drawn with the key " + key(1),
                        "(id=12): the number was drawn with the key " + key(2));
        drill.dump();
        assertThat(drill.restore(0)).contains("drawn with another key: 2");
    }

    @Test
    void oneKeyOnTwoNumberedRowsIsADiscrepancy() throws Exception {
        createTable("refund");
        describe("refund", KEYED);
        insert(1);
        drill.number();
        db(
                "INSERT INTO refund (id, token, code) VALUES (5, '%s', '%s')"
                        .formatted(token(1), draw("imported")));
        drill.sql("SELECT settle('inv', key => 'imported')");

        assertThat(drill.audit(1))
                .contains("discrepancies: 1.", "duplicate key", "(id=1)", "(id=5)");
    }

    @Test
    void aWaitingRowIsMatchedWithItsNumberByItsKey() throws Exception {
        insert(1);
        drill.number();
        db("UPDATE invoice SET code = NULL");
        insert(2);
        assertThat(draw(key(2))).isEqualTo("INV-2026-2");

        assertThat(drill.audit(1))
                .contains(
                        "(id=1) has its key, and has lost the number",
                        "(id=2) has its key, and waits for it");
    }

    /** The numbering cannot report these gaps, and its simulation relies on the audit for them. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM invoice WHERE id = 2",
                "UPDATE invoice SET token = '00000000-0000-4000-8000-00000000ffff' WHERE id = 2"
            })
    void anOpenNumberWhoseKeyIsOnNoRowIsADiscrepancy(String loss) throws Exception {
        insert(1);
        drill.number();
        insert(2);
        assertThat(draw(key(2))).isEqualTo("INV-2026-2");
        db(loss);
        insert(3);
        drill.number();

        assertThat(drill.audit(1))
                .contains("discrepancies: 1.", "no row has it")
                .containsPattern("old open number +INV-2026-2 ");
    }

    @Test
    void aDescriptionWithoutTheKeyColumnIsNamed() throws Exception {
        insert(1);
        drill.number();
        drill.dump();
        describe("invoice");

        assertThat(drill.audit(1))
                .contains("Not compared: the keys of 1 document", "add key-column")
                .doesNotContain("different key");
        assertThat(drill.restore(0)).contains("add key-column");
    }

    @Test
    void aRestoreOpensTheNewerNumbersWithTheKeysOfTheirRows() throws Exception {
        insert(1);
        drill.number();
        insert(2, 3);
        db("UPDATE invoice SET code = '" + draw(key(2)) + "' WHERE id = 2");
        assertThat(draw(key(3))).isEqualTo("INV-2026-3");
        drill.sql("SELECT void('inv', key => '" + key(3) + "', reason => 'redated')");
        drill.dump();
        insert(4);
        drill.number();

        drill.restore(0);

        assertThat(drill.accounts())
                .containsExactly(
                        "1|settled|" + key(1),
                        "2|open|" + key(2),
                        "3|void|" + key(3),
                        "4|open|" + key(4),
                        "5|open|" + key(3) + " [attempt 2]");
        db("UPDATE invoice SET code = NULL WHERE id = 3");
        insert(5);
        assertAnnounced("INV-2026-2", "INV-2026-4", "INV-2026-5", "INV-2026-6");
        assertThat(codes())
                .containsExactly(
                        "INV-2026-1", "INV-2026-2", "INV-2026-5", "INV-2026-4", "INV-2026-6");
        drill.audit(0);
    }

    @Test
    void rowsThatWaitAtARestoreGetTheNumbersOfTheirKeys() throws Exception {
        insert(1, 2, 3);
        drill.number();
        insert(4);
        assertThat(draw(key(4))).isEqualTo("INV-2026-4");
        drill.dump();
        db("UPDATE invoice SET code = NULL WHERE id = 2");

        assertThat(drill.restore(0))
                .contains(
                        "lost their numbers: 1. The numbering stores these",
                        "rows still wait: 1. The numbering stores them");

        drill.number();
        assertThat(codes()).containsExactly("INV-2026-1", "INV-2026-2", "INV-2026-3", "INV-2026-4");
        drill.audit(0);
    }

    /** A replica that lags looks the same. */
    @Test
    void aLastSettledNumberThatItsRowLacksIsStillADoubt() throws Exception {
        insert(1, 2);
        drill.number();
        drill.dump();
        db("UPDATE invoice SET code = NULL WHERE id = 2");

        assertThat(drill.restore(1)).contains("has issued number 2, but its documents end at 1");
        drill.restore(0, "--accept=inv=missing:2026");
        drill.number();
        assertThat(codes()).containsExactly("INV-2026-1", "INV-2026-2");
    }

    @Test
    void anOpenNumberOnARowWithAnotherKeyIsSettledAndListed() throws Exception {
        insert(1);
        db("UPDATE invoice SET code = '" + draw(key(9)) + "'");
        drill.dump();

        assertThat(DocumentDrill.listed(drill.restore(0)))
                .singleElement()
                .asString()
                .contains("drawn for the key " + token(9));
        assertThat(drill.accounts()).containsExactly("1|settled|" + key(9));
    }

    @Test
    void aRestoreRefusesToGiveOneKeyTwoNumbers() throws Exception {
        insert(1);
        drill.number();
        drill.dump();
        db("INSERT INTO invoice (id, token, code) VALUES (2, '" + token(1) + "', 'INV-2026-2')");

        assertThat(drill.restore(1)).contains("(id=2)", "the key already has number 1");
    }

    @Test
    void reconcileOpensTheNumbersWithinAMargin() throws Exception {
        insert(1);
        drill.number();
        drill.dump();
        insert(2);
        drill.number();
        drill.restoreWithMargin();

        drill.run(0, "reconcile");

        assertThat(drill.accounts()).contains("2|open|" + key(2));
        assertAnnounced("INV-2026-2");
    }

    @Test
    void aTableThatHasSwitchedToKeysIsAuditedAndRestored() throws Exception {
        describe("invoice");
        insert(1);
        db("INSERT INTO invoice (id) VALUES (2)");
        drill.number();
        drill.dump();
        db("INSERT INTO invoice (id) VALUES (3)");
        drill.number();
        describe("invoice", KEYED);
        insert(4);
        drill.number();
        assertThat(drill.audit(0)).contains("No gaps: 4 settled. " + AGREE);

        drill.restore(0);

        assertThat(drill.accounts().get(2)).matches("3\\|open\\|invoice.code@\\w+:3");
        assertThat(drill.accounts().get(3)).isEqualTo("4|open|" + key(4));
        assertAnnounced("INV-2026-3", "INV-2026-4");
        drill.audit(0);
    }

    @Test
    @Tag("nightly")
    void theDigestOfKeysIsComparedOnceTheTableHasSwitched() throws Exception {
        describe("invoice");
        for (int id = 1; id <= 9; id++) {
            insert(id);
            db(
                    "UPDATE invoice SET issued = '2026-0%d-01' WHERE id = %d"
                            .formatted((id + 2) / 3, id));
            drill.number();
            if (id == 2) {
                describe("invoice", KEYED);
            }
        }
        summarize();
        assertThat(drill.audit(0)).contains("keys: 9", AGREE);

        db("UPDATE invoice SET token = '" + token(70) + "' WHERE id = 7");
        assertThat(drill.audit(1))
                .contains(
                        "discrepancies: 1.",
                        "do not give the digest of the summarized numbers 7 to 9");
    }

    @Test
    @Tag("nightly")
    void theDigestOfKeysIsComparedFromATakeoverOn() throws Exception {
        insertOld(1, "INV-2026-1");
        drill.sql(
                "SELECT advance('inv', 1, '%s', on_date => '%s')".formatted(Takeover.REASON, DAY));
        insert(2, 3, 4);
        drill.number();
        summarize();
        assertThat(drill.audit(0)).contains("keys: 3");

        db("UPDATE invoice SET token = '" + token(70) + "' WHERE id = 2");
        assertThat(drill.audit(1))
                .contains("do not give the digest of the summarized numbers 2 to 4");
    }

    private void summarize() throws SQLException {
        drill.sql("ALTER SEQUENCE inv KEEP KEYS '1 second' SUMMARIZE AFTER '1 second'");
        await().atMost(Duration.ofSeconds(Timeouts.seconds(60)))
                .until(() -> drill.accounts().stream().noneMatch(row -> row.contains("|settled|")));
    }
}
