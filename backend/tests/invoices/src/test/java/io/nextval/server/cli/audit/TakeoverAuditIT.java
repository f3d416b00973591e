package io.nextval.server.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.documents.Takeover;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;

/** Audits and restores of a table that had the numbers 1 to 5 before Nextval. */
@Timeout(120)
final class TakeoverAuditIT extends InvoiceDrill {
    private static final String GAP = "gap at the takeover";

    /** The ways to make a counter continue after a number. */
    private enum Move {
        ATTACH("SELECT advance('inv', %d, '" + Takeover.REASON + "', on_date => '" + DAY + "')"),
        ADVANCE("SELECT advance('inv', %d, on_date => '" + DAY + "')"),
        ADVANCE_WITH_REASON("SELECT advance('inv', %d, 'old system', on_date => '" + DAY + "')"),
        ADVANCE_COUNTERS("ALTER SEQUENCE inv ADVANCE COUNTERS (NULL, '" + DAY + "', %d)"),
        START_WITH("");

        private final String statement;

        Move(String statement) {
            this.statement = statement;
        }
    }

    @BeforeEach
    void insertOldRows() throws Exception {
        describe("invoice", KEYED);
        for (int id = 1; id <= 5; id++) {
            insertOld(id, "INV-2026-" + id);
        }
    }

    private void continueAfter(int last, Move move) throws SQLException {
        if (move == Move.START_WITH) {
            drill.sql(YEARLY + " START WITH " + (last + 1));
        } else {
            drill.sql(YEARLY);
            drill.sql(move.statement.replace("%d", Integer.toString(last)));
        }
    }

    private void damageOldRows() throws SQLException {
        db("UPDATE invoice SET code = 'INV-2026-1' WHERE id = 2");
        insertOld(6, "R/26/7");
        db(
                "INSERT INTO invoice (id, issued, code) VALUES (7, NULL, 'R/19/77'), (8, '2099-01-01', 'R/99/1')");
    }

    @ParameterizedTest
    @EnumSource
    void theAuditPassesIfTheNumbersContinue(Move move) throws Exception {
        continueAfter(5, move);
        insert(11);
        drill.number();

        assertThat(codes()).endsWith("INV-2026-6");
        assertThat(drill.audit(0)).contains("Not compared: 5 rows from before the first account");
    }

    @ParameterizedTest
    @EnumSource
    void aGapAtTheSeamFailsTheAuditUntilItIsExplained(Move move) throws Exception {
        continueAfter(6, move);
        insert(11);
        drill.number();

        assertThat(drill.audit(1))
                .contains("discrepancies: 1.", GAP, "INV-2026-6", "end with INV-2026-5");
        drill.audit(0, "--from=2026-07-01");
        if (move == Move.ADVANCE_COUNTERS || move == Move.START_WITH) {
            insertOld(6, "INV-2026-6");
        } else {
            drill.sql("SELECT void('inv', 6, 'never issued', on_date => '" + DAY + "')");
        }
        drill.audit(0);
    }

    @Test
    void aGapAtTheSeamShowsBeforeTheFirstDraw() throws Exception {
        continueAfter(6, Move.ADVANCE);

        assertThat(drill.audit(1)).contains("discrepancies: 1.", GAP);
    }

    @Test
    void aSequenceWithoutCountersHasASeamToo() throws Exception {
        drill.sql("CREATE SEQUENCE inv FORMAT 'INV-2026-{N}' START WITH 7 WITH ACCOUNTS");
        drill.describe(
                "invoice",
                "database = " + database,
                "sequence = inv",
                "table = invoice",
                "number-column = code",
                KEYED);
        insert(11);
        drill.number();
        assertThat(drill.audit(1)).contains("discrepancies: 1.", GAP);

        insertOld(6, "INV-2026-6");
        drill.audit(0);
        db("INSERT INTO invoice (id, token, code) VALUES (12, '" + token(12) + "', 'typed')");
        assertThat(drill.audit(1)).contains("discrepancies: 1.", "(id=12)");
    }

    @Test
    void oldGapsDuplicatesAndTextsAreShownAndFailNothing() throws Exception {
        damageOldRows();
        continueAfter(5, Move.ATTACH);
        drill.audit(0);
        insert(11);
        drill.number();

        assertThat(drill.audit(0))
                .containsPattern(
                        "Gaps among the old rows: between INV-2026-1 in .* and INV-2026-3 in ")
                .containsPattern("Duplicates among the old rows: INV-2026-1 in .*id=2")
                .contains("has \"R/26/7\"", "has \"R/19/77\"", "Not compared: 8 rows");
        db(
                "INSERT INTO invoice (id, token, issued, code) VALUES (12, '"
                        + token(12)
                        + "', '2099-01-01', 'R/99/2')");
        assertThat(drill.audit(1)).contains("discrepancies: 1.", "(id=12)");
    }

    @ParameterizedTest
    @EnumSource
    void archivedOldRowsAreMissedOnlyAfterARecordedTakeover(Move move) throws Exception {
        continueAfter(5, move);
        insert(11);
        drill.number();
        db("DELETE FROM invoice WHERE id < 5");
        drill.audit(0);

        db("DELETE FROM invoice WHERE id = 5");
        drill.audit(move == Move.ATTACH ? 1 : 0);
    }

    @Test
    void theLastOldNumberMayLieBetweenTwoSteps() throws Exception {
        drill.sql(YEARLY + " INCREMENT 10");
        drill.sql(
                "SELECT advance('inv', 5, '%s', on_date => '%s')".formatted(Takeover.REASON, DAY));
        insert(11);
        drill.number();

        assertThat(codes()).endsWith("INV-2026-11");
        assertThat(drill.audit(0)).contains("Not compared: 5 rows");
    }

    @Test
    void aJumpWithAReasonIsNoGap() throws Exception {
        continueAfter(5, Move.ADVANCE_COUNTERS);
        drill.sql("SELECT advance('inv', 99, 'a new book', on_date => '" + DAY + "')");
        insert(11);
        drill.number();

        assertThat(drill.audit(0)).contains("Every gap is explained: 1 settled, 94 skipped.");
    }

    @Test
    void aRowInALaterSkippedRangeIsNotOld() throws Exception {
        continueAfter(5, Move.ATTACH);
        insert(11);
        drill.number();
        drill.sql("SELECT advance('inv', 7, on_date => '" + DAY + "')");
        insertOld(12, "INV-2026-7");

        assertThat(drill.audit(1)).contains("discrepancies: 1.", "the number was skipped");
    }

    @ParameterizedTest
    @EnumSource(names = {"ATTACH", "ADVANCE", "ADVANCE_COUNTERS"})
    void aMarginAfterTheOldNumbersIsNoGap(Move move) throws Exception {
        continueAfter(5, move);
        drill.dump();
        drill.restoreWithMargin();
        insert(11);
        drill.number();

        assertThat(codes()).endsWith("INV-2026-1006");
        drill.audit(0);
    }

    @ParameterizedTest
    @EnumSource(names = {"ATTACH", "ADVANCE", "ADVANCE_COUNTERS"})
    void aDumpFromBeforeTheFirstDrawIsRestored(Move move) throws Exception {
        damageOldRows();
        continueAfter(5, move);
        drill.dump();
        insert(11, 12);
        drill.number();

        assertThat(drill.restore(0)).doesNotContain("unannounced");

        insert(13);
        assertAnnounced("INV-2026-6", "INV-2026-7", "INV-2026-8");
        if (move != Move.ATTACH) {
            db("DELETE FROM invoice WHERE id IN (7, 8)"); // no date shows that these are old
        }
        assertThat(drill.audit(0)).contains("Duplicates among the old rows");
    }

    @Test
    void aBackdatedDocumentOfANewCounterIsAnnounced() throws Exception {
        continueAfter(5, Move.ATTACH);
        insert(11);
        drill.number();
        drill.dump();
        db(
                "INSERT INTO invoice (id, token, issued) VALUES (12, '"
                        + token(12)
                        + "', '2025-12-31')");
        drill.number();

        drill.restore(0);

        assertAnnounced("INV-2025-1");
    }

    @Test
    void oldRowsAreNotAnnouncedAfterADumpFromBeforeTheTakeover() throws Exception {
        String today = LocalDate.now(ZoneOffset.UTC).toString();
        String prefix = "INV-" + today.substring(0, 4) + "-";
        db("UPDATE invoice SET issued = '%s', code = '%s' || id".formatted(today, prefix));
        drill.sql(YEARLY);
        drill.dump();
        drill.sql(
                "SELECT advance('inv', 5, '%s', on_date => '%s')"
                        .formatted(Takeover.REASON, today));
        db(
                "INSERT INTO invoice (id, token, issued) VALUES (11, '%s', '%s')"
                        .formatted(token(11), today));
        drill.number();

        assertThat(DocumentDrill.listed(drill.restore(0))).hasSize(5);

        assertAnnounced(prefix + 6);
        drill.audit(0);
    }

    @Test
    void reconcileLeavesTheTakeoverAsItIs() throws Exception {
        damageOldRows();
        continueAfter(5, Move.ATTACH);

        drill.run(0, "reconcile");

        assertThat(drill.accounts()).containsExactly("1|skipped|");
    }
}
