package io.nextval.routing.text;

import java.util.Set;

/**
 * The context of a call to a global sequence.
 *
 * @param refusal why the call is rejected here; empty if it is allowed
 * @param row the 1-based row of VALUES, or 0 outside one
 * @param direct whether the call is a whole value of VALUES or SET, so that it needs no cast
 * @param label whether a result column takes its label from the call
 * @param oneRow whether the statement must change at most one row
 * @param updates whether the call draws a value for an existing row, in an UPDATE or an upsert
 * @param beside the functions next to the call, none of which may return several rows
 */
record Occurrence(
        SequenceCall call,
        String refusal,
        int row,
        boolean direct,
        boolean label,
        boolean oneRow,
        boolean updates,
        Set<String> beside) {
    boolean isLegal() {
        return refusal.isEmpty();
    }
}
