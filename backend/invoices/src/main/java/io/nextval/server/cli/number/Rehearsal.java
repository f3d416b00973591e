package io.nextval.server.cli.number;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.numbering.Log;
import io.nextval.numbering.ledger.Connector;
import io.nextval.numbering.numberer.Backlog.Summary;
import io.nextval.numbering.numberer.Numberer;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.server.cli.number.RehearsedTable.HeldRow;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.config.StartupException;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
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
        SqlTable rows,
        int drawn,
        int resumed,
        Map<Object, HeldRow> held,
        Summary rest,
        boolean isCut) {
    /** What to tell the operator if {@link #mayMissHolds}. */
    static final String MISSED_HOLDS =
            "only a draw shows whether a due row has had a number, because accounts were deleted from its sequence. Run --once, whose warnings name each held row and its remedy";

    /** A retry would count its draws twice, so any failure ends the rehearsal. */
    static Rehearsal of(
            InvoiceTable described, Resources resources, Forecast forecast, Duration patience)
            throws InterruptedException {
        SqlTable rows = CheckedTable.orFail(described, resources.pool(described)).rows();
        RehearsedTable table = new RehearsedTable(rows);
        RehearsedLedger ledger = new RehearsedLedger(resources.ledger(), forecast);
        Log quiet = new Log(message -> Resources.LOG.debug("rehearsal: {}", message));
        SingleRun run = new SingleRun(ledger);
        Numberer numberer = run.add(table, null, quiet);
        run.run(patience, false);
        Summary rest = SingleRun.rest(described, numberer);
        if (numberer.isFailing()) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    Resources.about(described, rest.problems().get(0)));
        }
        return new Rehearsal(
                rows,
                ledger.newCount(),
                table.numberedCount() - ledger.newCount(),
                table.heldRows(),
                rest,
                table.isCut());
    }

    /**
     * Whether a row that seems to be new may be held. A key outlives its deleted account, and only
     * a real draw shows such a key.
     */
    boolean mayMissHolds(Connector cluster) throws SQLException {
        if (drawn == 0) {
            return false;
        }
        try (Connection connection = cluster.open()) {
            for (String source :
                    List.of(
                            "nextval.series WHERE sequence_schema = ? AND sequence_name = ?",
                            "nextval.sequence_usage WHERE \"schema\" = ? AND name = ?")) {
                String sql = "SELECT 1 FROM " + source + " AND forgotten_up_to IS NOT NULL LIMIT 1";
                if (Jdbc.hasRow(
                        connection, sql, rows.sequence().schema(), rows.sequence().name())) {
                    return true;
                }
            }
            return false;
        }
    }

    /** How many rows are locked, or wait for another process. */
    long undecided() {
        return rest.waiting() - rest.refused() - rest.held();
    }
}
