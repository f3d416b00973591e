package io.nextval.server.state.view;

import io.nextval.server.state.SequenceName;

/**
 * Some keys of a sequence, for a dump. Immutable.
 *
 * @param packed see {@link io.nextval.server.command.PackedKeys}
 */
public record DumpedKeys(SequenceName sequence, String packed) {
    /** In so many parts all keys are given; of ten million, one takes a millisecond or two. */
    public static final int PARTS = 256;
}
