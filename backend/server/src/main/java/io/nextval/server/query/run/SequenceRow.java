package io.nextval.server.query.run;

import io.nextval.server.state.estimate.FurthestCounters;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

/**
 * The state of a sequence at one index of its group's log.
 *
 * @param info the sequence
 * @param group number of the group that owns it
 * @param counters those of that group; may be null if the sequence has none
 */
public record SequenceRow(SequenceInfo info, int group, @Nullable FurthestCounters counters) {
    /** The sequence at the position that is closest to exhaustion. May scan all of its counters. */
    public SequenceInfo furthest() {
        return counters == null ? info : counters.positioned(info);
    }

    public String schema() {
        return info.schema();
    }

    public String name() {
        return info.name();
    }

    public SequenceDefinition definition() {
        return info.definition();
    }

    /** The value issued last, or the next one if {@link #isCalled} is false. */
    public long lastValue() {
        return info.lastValue();
    }

    /** Whether a value has been issued since the sequence was created or set. */
    public boolean isCalled() {
        return info.isCalled();
    }
}
