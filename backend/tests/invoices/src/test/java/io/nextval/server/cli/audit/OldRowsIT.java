package io.nextval.server.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.documents.Takeover;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;

/** Which rows the audit and the restore take for older than Nextval. */
@Timeout(120)
final class OldRowsIT extends InvoiceDrill {
    private void takeOver(int last, String arguments) throws SQLException {
        drill.sql(
                "SELECT advance('inv', %d, '%s', on_date => '%s'%s)"
                        .formatted(last, Takeover.REASON, DAY, arguments));
    }

    @Test
    void typedNumbersAreNotOldMerelyBecauseNothingDatesThem() throws Exception {
        drill.sql("CREATE SEQUENCE inv FORMAT 'INV-{N:5}' WITH ACCOUNTS");
        db("CREATE TABLE plain (id UUID DEFAULT RANDOM_UUID() PRIMARY KEY, code VARCHAR(20))");
        String table = "database = %s\nsequence = inv\ntable = plain\nnumber-column = code";
        drill.describe("plain", table.formatted(database));
        db("INSERT INTO plain (code) VALUES (NULL), (NULL)");
        drill.number();
        db("INSERT INTO plain (code) VALUES ('INV-00002a'), ('inv-00002'), ('INV-2')");

        assertThat(drill.audit(1)).contains("could not be checked: 3", "with where");

        drill.describe("plain", table.formatted(database), "where = code LIKE 'INV-_____'");
        drill.audit(0);
    }

    @Test
    void aTypedNumberDoesNotBecomeOldWhenLaterRowsAreNumbered() throws Exception {
        drill.sql(YEARLY);
        describe("invoice");
        insert(1, 3);
        drill.number();
        insertOld(2, "INV-2026-1a");

        assertThat(drill.audit(1)).contains("(id=2)");
    }

    @Test
    void anOldRowWithoutADateStopsNeitherAuditNorRestore() throws Exception {
        drill.sql(YEARLY);
        describe("invoice");
        db("INSERT INTO invoice (id, issued, code) VALUES (1, NULL, 'R/19/77')");
        insert(2);
        drill.number();
        drill.dump();

        drill.audit(0);
        drill.audit(0, "--from=2030-01-01");
        drill.restore(0);
    }

    @Test
    void aBackdatedRowIsNotOldIfTheTakeoverDoesNotHaveIt() throws Exception {
        drill.sql(YEARLY);
        describe("invoice", KEYED);
        insertOld(1, "INV-2026-1");
        takeOver(1, "");
        insert(2, 3, 4);
        drill.number();
        insert(0, 5);
        db("UPDATE invoice SET issued = '2019-05-05', code = 'INV-2019-7' WHERE id = 0");
        db("UPDATE invoice SET issued = '2019-05-05', code = 'R/19/8' WHERE id = 5");

        assertThat(drill.audit(1)).contains("discrepancies: 2.", "(id=0)", "(id=5)");
        assertThat(drill.audit(1, "--to=2019-12-31")).contains("discrepancies: 2.");
    }

    @Test
    void oldRowsNeedNeitherAReadableDateNorASeries() throws Exception {
        drill.sql(YEARLY + " WITH SERIES");
        db("ALTER TABLE invoice ALTER COLUMN issued VARCHAR(20)");
        describe("invoice", KEYED, "series-column = kind");
        insertOld(1, "INV-2026-1");
        insertOld(2, "INV-2026-2");
        insertOld(3, "R/26/3");
        db("UPDATE invoice SET kind = NULL WHERE id = 1");
        db("UPDATE invoice SET issued = 'Whitsun' WHERE id > 1");
        takeOver(2, ", series => 'invoice'");
        insert(4);
        db("UPDATE invoice SET issued = '" + DAY + "' WHERE id = 4");
        drill.number();
        drill.dump();

        assertThat(drill.audit(0)).contains("Not compared: 3 rows from before the first account");
        drill.restore(0);

        db("UPDATE invoice SET kind = NULL WHERE id = 4");
        assertThat(drill.audit(1)).contains("unreadable row", "(id=4)");
        assertThat(drill.restore(2)).contains("(id=4)", "Nothing was changed");
    }

    @Test
    void theGapOfAnArchivedLastOldRowNamesWhatDecidesIt(@TempDir Path directory) throws Exception {
        drill.sql(YEARLY);
        describe("invoice", KEYED);
        takeOver(5, "");
        insert(11);
        drill.number();

        assertThat(drill.audit(1))
                .contains("gap at the takeover", "--documents", "--from 2026-06-02");

        drill.audit(0, "--from=2026-06-02");
        Path archive = Files.writeString(directory.resolve("archive.csv"), "code\nINV-2026-5\n");
        drill.audit(0, "--documents=" + archive);
    }
}
