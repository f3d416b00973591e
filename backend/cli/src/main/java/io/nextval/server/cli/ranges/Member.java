package io.nextval.server.cli.ranges;

import io.nextval.server.cli.ids.LocalColumn;
import io.nextval.server.cli.ids.LocalSequence;
import io.nextval.server.cli.ids.RangeRecord;

import java.util.List;

/**
 * A database's sequence that takes its ranges from one sequence of the cluster.
 *
 * @param columns those that hold its ids
 * @param references the columns that refer to them through foreign keys
 * @param reserved those of its columns that still draw from {@code id_reserve.sql}
 */
record Member(
        Site site,
        LocalSequence sequence,
        List<LocalColumn> columns,
        List<LocalColumn> references,
        List<LocalColumn> reserved) {
    /**
     * A database that has answered.
     *
     * @param index its place in the id files
     * @param holder its name in the record of a range
     * @param hasReserve whether {@code id_reserve.sql} is installed
     * @param timeoutMillis after which a statement of some role fails; 0 if none is configured
     */
    record Site(
            int index,
            String shown,
            String holder,
            long oid,
            boolean hasReserve,
            long timeoutMillis) {
        /** Whether a record names this database, and not one that it was copied from. */
        boolean holds(RangeRecord record) {
            return record.holder().equals(holder) && record.databaseOid() == oid;
        }
    }

    /** Whether the sequence exists. A takeover creates one for a column that has lost its own. */
    boolean exists() {
        return sequence.oid() != 0;
    }

    @Override
    public String toString() {
        return sequence.name() + " in " + site.shown();
    }
}
