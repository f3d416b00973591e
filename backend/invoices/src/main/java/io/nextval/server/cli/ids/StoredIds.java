package io.nextval.server.cli.ids;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.Objects;

/**
 * The ids of one column.
 *
 * @param last the furthest in the direction of the sequence; null if the column is empty
 * @param lastInReach the furthest that the sequence's bound allows; null if there is none
 */
record StoredIds(ColumnRange range, @Nullable BigInteger last, @Nullable BigInteger lastInReach) {
    boolean passesBound() {
        return !Objects.equals(last, lastInReach);
    }
}
