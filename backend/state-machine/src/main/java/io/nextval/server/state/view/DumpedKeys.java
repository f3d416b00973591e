package io.nextval.server.state.view;

import io.nextval.server.state.value.SequenceName;

/**
 * Some keys of a sequence, for a dump. Immutable.
 *
 * @param packed see {@link io.nextval.server.command.value.PackedKeys}
 */
public record DumpedKeys(SequenceName sequence, String packed) {
    /** The keys are read in this many parts. With ten million keys, a part takes 1 to 2 ms. */
    public static final int PARTS = 256;
}
