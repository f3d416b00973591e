package io.nextval.server.cli.number;

import io.nextval.numbering.Backlog.Summary;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.Log;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.server.cli.number.RehearsedTable.HeldRow;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.config.StartupException;

import java.time.Duration;
import java.util.Map;

/**
 * What the numbering of one table would do now. The driver's own numbering has decided it, but on a
 * {@link RehearsedTable} and a {@link RehearsedLedger}, so nothing was drawn, stored or settled.
 *
 * @param rows the real table
 * @param drawn how many rows would get a new number
 * @param resumed how many would get the number that their key already has
 * @param held by id
 * @param rest the rows that would get no number
 * @param isCut whether the table has more due rows than a rehearsal takes
 */
record Rehearsal(
        DocumentTable rows,
        int drawn,
        int resumed,
        Map<Object, HeldRow> held,
        Summary rest,
        boolean isCut) {

    /** A retry would count its draws twice, so any failure ends the rehearsal. */
    static Rehearsal of(
            InvoiceTable described, Resources resources, Forecast forecast, Duration patience)
            throws InterruptedException {
        SqlTable rows = CheckedTable.orFail(described, resources.pool(described)).rows();
        RehearsedTable table = new RehearsedTable(rows);
        RehearsedLedger ledger = new RehearsedLedger(resources.ledger(), forecast);
        Log quiet = new Log(message -> Resources.LOG.debug("rehearsal: {}", message));
        SingleRun run = new SingleRun(table, resources.keys(rows), ledger, null, quiet);
        Summary rest = run.run(patience, false);
        if (run.isFailing()) {
            throw new StartupException(StartupException.EXIT_FAILURE, rest.problems().get(0));
        }
        return new Rehearsal(
                rows,
                ledger.newCount(),
                table.numberedCount() - ledger.newCount(),
                table.heldRows(),
                rest,
                table.isCut());
    }

    /** How many rows are locked, or wait for another process. */
    long undecided() {
        return rest.waiting() - rest.refused() - rest.held();
    }
}
