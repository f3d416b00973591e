package io.nextval.numbering.numberer;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable.Change;
import io.nextval.numbering.NumberRef;

import org.jspecify.annotations.Nullable;

import java.time.LocalDate;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A number that a pass intends to store.
 *
 * @param row as it was read before the draw
 * @param value the text or the digits
 * @param date the date to store with it
 */
record Draw(Document row, String value, NumberRef number, @Nullable LocalDate date, Source source) {
    /** A numbering normally takes far less than this, from the draw until the number is settled. */
    static final long YOUNG_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Where the number comes from. */
    enum Source {
        /** This pass has drawn it for a new key. */
        NEW,

        /** An earlier pass has left it open. */
        RESUMED,
        /** It is settled, and the row has lost it. */
        RESTORED
    }

    Change change() {
        return new Change(row, row.numbered(value, date));
    }

    /** Whether the result of {@code DocumentTable.store} shows the number in its row. */
    boolean isIn(Map<Object, String> stored) {
        return value.stripTrailing().equals(stored.get(row.id()));
    }
}
