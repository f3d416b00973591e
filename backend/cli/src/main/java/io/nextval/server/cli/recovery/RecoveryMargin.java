package io.nextval.server.cli.recovery;

import io.nextval.server.cli.backup.position.Position;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.SequenceDefinition;

/**
 * The safety margin that a recovery applies to one sequence.
 *
 * @param from the furthest position that the logs show
 * @param movedBack whether its last change moved the sequence back from that position
 * @param to the position at which the sequence continues
 */
record RecoveryMargin(SequenceInfo from, boolean movedBack, Position to) {

    String name() {
        return new SequenceName(from.schema(), from.name()).qualified();
    }

    /** A warning for the operator; empty if the sequence simply advanced. */
    String remark() {
        SequenceDefinition definition = from.definition();
        if (to.ended()) {
            String end = definition.increment() > 0 ? "MAXVALUE " : "MINVALUE ";
            long limit = definition.increment() > 0 ? definition.maxValue() : definition.minValue();
            return "is exhausted at its " + end + limit + "; widen its range with ALTER SEQUENCE";
        } else if (definition.cycle()) {
            return "has CYCLE, and continues within its cycle";
        }
        return movedBack
                ? "was moved backward by its last change, which may not have been" + " committed"
                : "";
    }
}
