package io.nextval.numbering;

import io.nextval.numbering.DocumentTable.Change;

import org.jspecify.annotations.Nullable;

import java.time.LocalDate;

/**
 * A number that a pass intends to store.
 *
 * @param row as it was read before the draw
 * @param value the text or the digits
 * @param date the date to store with it
 */
record Draw(Document row, String value, NumberRef number, @Nullable LocalDate date, Source source) {
    /** Where the number comes from. */
    enum Source {
        /** This pass has drawn it for a new key. */
        NEW,
        /** An earlier pass of this instance has drawn it, or an operator has. */
        OWN,
        /** Another instance has left it open. */
        RESUMED,
        /** It is settled, and the row has lost it. */
        RESTORED
    }

    Change change() {
        return new Change(row, row.numbered(value, date));
    }
}
