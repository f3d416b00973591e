package io.nextval.server.query.run;

import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.SequenceDefinition;

/**
 * What a group knows of one of its sequences, at one place of its log.
 *
 * @param info the sequence
 * @param group number of the group that owns it
 */
public record SequenceRow(SequenceInfo info, int group) {
    public String schema() {
        return info.schema();
    }

    public String name() {
        return info.name();
    }

    public SequenceDefinition definition() {
        return info.definition();
    }

    /** The value handed out last, or the next one if {@link #isCalled} is false. */
    public long lastValue() {
        return info.lastValue();
    }

    /** Whether a value was handed out since it was made or set. */
    public boolean isCalled() {
        return info.isCalled();
    }
}
