package io.nextval.server.cluster.reads;

import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.SequenceInfo;

import org.jspecify.annotations.Nullable;

/** Reads a value from one sequence. It blocks the group's log, so it must be fast. */
@FunctionalInterface
public interface NameLookup<T> {
    /** Finds the {@link SequenceInfo}. */
    NameLookup<SequenceInfo> INFO = (state, name) -> state.sequenceInfo(name.schema(), name.name());

    /** Returns what it finds in the state of the group that owns the name's slot, or null. */
    @Nullable T find(GroupState state, SequenceName name);
}
