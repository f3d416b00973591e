package io.nextval.server.cli.attach;

import io.nextval.numbering.Document;
import io.nextval.numbering.sql.catalog.TakeoverRecord;

import org.jspecify.annotations.Nullable;

/** What the numbered rows of one table have shown. One thread. */
final class RowCounts {
    /** Follows a row's id in a message; empty unless several tables are compared. */
    final String place;

    /** The rows with a number that the sequence can give. */
    long fitting;

    /** Those of them whose date is unreadable, or not in the period of their text. */
    long misdated;

    long unfit;

    /** A row with a value that is probably a placeholder; null if there is none. */
    @Nullable Document blank;

    /** Whether a row has a number that was drawn under an inferred key. */
    boolean hasInferredKeys;

    /** The rows whose numbers are summarized. */
    long summarized;

    /** Whether a row has a number that was drawn under its own key. */
    boolean hasDrawn;

    /** The rows whose numbers the cluster has drawn for other documents. */
    final Tally issuedElsewhere = new Tally();

    private long oldRows;
    private long oldWithKey;

    RowCounts(String place) {
        this.place = place;
    }

    /** Counts a row whose number the cluster has not drawn for it. */
    void addOld(boolean hasKey) {
        oldRows++;
        oldWithKey += hasKey ? 1 : 0;
    }

    TakeoverRecord record() {
        return new TakeoverRecord(oldRows, oldWithKey);
    }
}
