package io.nextval.server.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;

/** Which rows of a described table the audit and the restore take for documents. */
@Timeout(120)
final class TableRowsIT extends InvoiceDrill {
    @Test
    void twoKindsOfDocumentsShareATableAndTheirNumbers() throws Exception {
        db("ALTER TABLE invoice ALTER COLUMN code INTEGER");
        List<String> files = new ArrayList<>();
        for (String kind : List.of("invoice", "credit")) {
            drill.sql("CREATE SEQUENCE " + kind + " PER YEAR WITH ACCOUNTS");
            files.add(
                    drill.describe(
                            kind,
                            "database = " + database,
                            "sequence = " + kind,
                            "table = invoice",
                            "number-column = code",
                            "date-column = issued",
                            "where = kind = '" + kind + "'"));
        }
        insert(1, 2, 3, 4, 5);
        db("UPDATE invoice SET kind = 'credit' WHERE id > 3");
        drill.number();
        drill.dump();
        db("INSERT INTO invoice (id, kind) VALUES (6, 'credit'), (7, 'quote')");
        drill.number();

        drill.restore(0);
        db("INSERT INTO invoice (id, kind) VALUES (8, 'credit'), (9, 'invoice')");
        drill.number();

        assertThat(codes()).containsExactly("1", "2", "3", "1", "2", "3", "", "4", "4");
        for (String file : files) {
            assertThat(drill.runWith(0, "audit", file, "--waiting-seconds=0"))
                    .contains("No gaps: 4 settled.");
        }
    }

    /** Describes the invoices and the credit notes of one table by their conditions alone. */
    private String describeKindsByWhen(String invoiceFormat, String creditFormat) throws Exception {
        String invoices = "";
        for (String kind : List.of("credit", "invoice")) {
            drill.sql(
                    "CREATE SEQUENCE %s PER YEAR FORMAT '%s' WITH ACCOUNTS"
                            .formatted(kind, kind.equals("credit") ? creditFormat : invoiceFormat));
            invoices =
                    drill.describe(
                            kind,
                            "database = " + database,
                            "sequence = " + kind,
                            "table = invoice",
                            "number-column = code",
                            "date-column = issued",
                            "when = kind = '" + kind + "'");
        }
        insert(1, 2, 3, 4);
        db("UPDATE invoice SET kind = 'credit' WHERE id = 3");
        drill.number();
        drill.dump();
        return invoices;
    }

    @Test
    void aRowThatFitsNeitherWhenNorTheFormatIsOfAnotherSequence() throws Exception {
        String invoices = describeKindsByWhen("INV-{YYYY}-{N}", "CN-{YYYY}-{N}");

        assertThat(drill.runWith(0, "audit", invoices))
                .contains("No gaps: 3 settled.", "1 row that fits neither when nor the format");
        drill.restore(0);

        db("UPDATE invoice SET kind = 'paid' WHERE id = 1"); // so when does not select the sequence
        assertThat(drill.runWith(1, "audit", invoices, "--waiting-seconds=0")).contains("(id=3)");
    }

    @Test
    void aRestoreKeepsSuchARowIfItMayHaveANewerFormat() throws Exception {
        describeKindsByWhen("INV-{YYYY}-{N}", "CN-{YYYY}-{N}");
        db(
                "INSERT INTO invoice (id, kind, issued, code) VALUES (5, 'paid', '2099-01-01', 'NEW/1')");

        assertThat(drill.restore(2)).contains("(id=5)", "with where", "--changes");
    }

    @Test
    void oneNumberOnTwoKindsOfRowsNamesWhereAsTheRemedy() throws Exception {
        String invoices = describeKindsByWhen("{YYYY}-{N}", "{YYYY}-{N}");

        assertThat(drill.runWith(1, "audit", invoices)).contains("duplicate", "with where");
        assertThat(drill.restore(1)).contains("has number 1 too", "with where");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/", "0"})
    void aFinalRowWithABlankNumberFailsTheAuditUnlessThatIsThePlaceholder(String blank)
            throws Exception {
        String setting = "placeholder = " + (blank.isEmpty() ? "''" : blank);
        drill.sql(YEARLY);
        describe("invoice", KEYED);
        insert(1, 2);
        db("UPDATE invoice SET code = '" + blank + "', posted = id = 1");

        assertThat(drill.run(1, "audit"))
                .contains(
                        "discrepancies: 1.",
                        "final document without a number",
                        "(id=1)",
                        "add " + setting,
                        "drafts, left out: 1");
        drill.dump();
        assertThat(drill.restore(0))
                .contains("final rows with a blank number: 1", "add " + setting);

        describe("invoice", KEYED, setting);
        assertThat(drill.audit(1)).contains("discrepancies: 1.", "it has waited");
        drill.number();
        assertThat(drill.audit(0))
                .contains("No gaps: 1 settled. The documents agree with the accounts.");
    }

    @Test
    void zeroIsANumberIfTheSequenceCanIssueIt() throws Exception {
        drill.sql("CREATE SEQUENCE inv MINVALUE 0 START WITH 0 PER YEAR WITH ACCOUNTS");
        db("ALTER TABLE invoice ALTER COLUMN code INTEGER");
        describe("invoice", KEYED);
        insert(1, 2);
        drill.number();

        assertThat(codes()).containsExactly("0", "1");
        assertThat(drill.audit(0)).contains("No gaps: 2 settled.");
    }

    @Test
    void onlyANumberedRowMustBeReadable() throws Exception {
        drill.sql(YEARLY);
        describe("invoice", KEYED);
        insert(1, 2);
        drill.number();
        drill.dump();
        db("INSERT INTO invoice (id, token, posted) VALUES (3, 'no key', FALSE)");
        drill.audit(0);

        db("UPDATE invoice SET token = 'no key' WHERE id = 2");
        assertThat(drill.audit(1))
                .contains("could not be checked: 1", "(id=2): it has the number \"INV-2026-2\"");
        assertThat(drill.restore(2)).contains("(id=2): it has the number", "Nothing was changed");
    }

    @Test
    void aNumberedRowMustKeepItsDate() throws Exception {
        drill.sql(YEARLY);
        describe("invoice", KEYED);
        insert(1);
        drill.number();
        db("UPDATE invoice SET issued = NULL");

        assertThat(drill.audit(1)).contains("it has no date, but the number was drawn for " + DAY);
    }

    @Test
    void aNumberedRowNeedsNoId() throws Exception {
        drill.sql(YEARLY);
        db("ALTER TABLE invoice ADD COLUMN order_id BIGINT");
        describe("invoice", "id-column = order_id");
        insertOld(1, draw("order 1"));
        drill.sql("SELECT settle('inv', key => 'order 1')");

        assertThat(drill.audit(0)).contains("No gaps: 1 settled.");
    }

    @Test
    void aTimestampIsADayOfTheSequencesZone() throws Exception {
        drill.sql("CREATE SEQUENCE inv PER YEAR TIME ZONE 'Pacific/Auckland' WITH ACCOUNTS");
        db("ALTER TABLE invoice ALTER COLUMN code INTEGER");
        db("ALTER TABLE invoice ALTER COLUMN issued TIMESTAMP WITH TIME ZONE");
        describe("invoice", KEYED);
        drill.dump();
        insert(1, 2);
        db("UPDATE invoice SET issued = '2026-12-31 10:59:59+00'");
        db("UPDATE invoice SET issued = '2026-12-31 11:00:00+00' WHERE id = 2");
        drill.number();

        assertThat(drill.audit(0)).contains("No gaps: 2 settled.", "dates: 2");
        drill.restore(0, "--margin=0");
        assertThat(
                        Sql.rows(
                                drill.cluster(),
                                "SELECT number, on_date FROM nextval.numbers ORDER BY on_date"))
                .containsExactly("1|2026-12-31", "1|2027-01-01");
    }
}
