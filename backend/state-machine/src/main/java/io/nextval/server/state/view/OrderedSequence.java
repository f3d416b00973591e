package io.nextval.server.state.view;

import io.nextval.server.command.value.Target;

/**
 * What a leader needs to serve a sequence from blocks, at the time when the state was read.
 *
 * @param blockMax the most values that the next block can have; 0 if it gives none
 */
public record OrderedSequence(long id, Target name, long epoch, Access access, long blockMax) {
    /** The most by which one block moves a sequence. */
    public static final long BLOCK_DISTANCE_MAX = 1_000_000;
}
