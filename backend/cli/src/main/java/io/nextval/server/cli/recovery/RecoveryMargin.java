package io.nextval.server.cli.recovery;

import io.nextval.server.cli.backup.Position;
import io.nextval.server.state.SequenceName;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.SequenceDefinition;

/**
 * How far a sequence is moved on.
 *
 * @param from where it was, as far as anything in the directory says
 * @param back whether its last change put it back behind {@code from}
 * @param to where it goes on
 */
record RecoveryMargin(SequenceInfo from, boolean back, Position to) {

    /**
     * Moves on by the margin, and by a block more if drivers reserve any: one entry that is missing
     * may have reserved that many.
     *
     * @param now what the log says last
     * @param furthest the same, or where it was before its last changes
     */
    static RecoveryMargin of(SequenceInfo now, SequenceInfo furthest, long margin) {
        SequenceDefinition definition = now.definition();
        long block = definition.cache() > 1 && !definition.ordered() ? definition.cache() : 0;
        long least = definition.minValue();
        long greatest = definition.maxValue();
        long last = Math.max(least, Math.min(greatest, furthest.lastValue()));
        boolean called = furthest.isCalled() || last != furthest.lastValue();
        long by = margin > Long.MAX_VALUE - block ? Long.MAX_VALUE : margin + block;
        return new RecoveryMargin(
                furthest, !furthest.equals(now), Position.of(definition, last, called, by));
    }

    String name() {
        return new SequenceName(from.schema(), from.name()).qualified();
    }

    /** What happened to it that its owner must know; empty if it moved on as all do. */
    String remark() {
        SequenceDefinition definition = from.definition();
        if (to.ended()) {
            String end = definition.increment() > 0 ? "MAXVALUE " : "MINVALUE ";
            long limit = definition.increment() > 0 ? definition.maxValue() : definition.minValue();
            return "has no numbers left before its " + end + limit + "; see ALTER SEQUENCE";
        } else if (definition.cycle()) {
            return "cycles, and goes on within its cycle";
        }
        return back ? "was put back by its last change, which may not have counted" : "";
    }
}
