package io.nextval.server.cli.ids;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;

/**
 * The extreme ids of a column that is not empty, in the direction of its sequence.
 *
 * @param lastInReach the last id that the sequence's bound allows; null if there is none
 */
record StoredIds(BigInteger first, BigInteger last, @Nullable BigInteger lastInReach) {
    boolean passesBound() {
        return !last.equals(lastInReach);
    }
}
