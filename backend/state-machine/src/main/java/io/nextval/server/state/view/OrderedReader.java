package io.nextval.server.state.view;

import org.jspecify.annotations.Nullable;

/** Reads the ordered sequences of a group. */
public interface OrderedReader {
    /** Whether the group has an ordered sequence. Thread-safe. */
    boolean exists();

    /** The sequence with this id; null unless it is ordered. The applying thread only. */
    @Nullable OrderedSequence find(long id);
}
