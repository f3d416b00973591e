package io.nextval.server.cli.number;

import io.nextval.server.cli.tables.InvoiceTable;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/**
 * The open number at which the readers of an event log wait.
 *
 * @param seconds how long it has been open
 */
record Stall(long number, double seconds, Diagnosis diagnosis) {
    /** Why a number is still open. */
    enum Cause {
        /** Another transaction locks its row. */
        LOCKED,
        /** The numbering has an error for its row or its table. */
        FAILING,
        /** A table that may have its row cannot be read. */
        UNREACHABLE,
        /** No described table has its key. */
        NO_ROW,
        /** The row with its key will not get it. */
        CONFLICT,
        /** Its row has it, and nothing has settled it. */
        UNSETTLED,
        /** Its row waits, and this process knows of no obstacle. */
        WAITING;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A cause with its evidence.
     *
     * @param table null if the cause is in none of the tables
     * @param text the cause and its remedy, for the log
     */
    record Diagnosis(Cause cause, @Nullable InvoiceTable table, String text) {}

    /** Whether the metrics of this table of the sequence show the stall. */
    boolean concerns(InvoiceTable table) {
        return diagnosis.table == null || diagnosis.table.equals(table);
    }
}
