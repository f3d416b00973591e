package io.nextval.server.state.view;

/**
 * A sequence that refuses draws because it breaks an invariant. Immutable.
 *
 * @param problem what is wrong with it, or with the first of its damaged counters
 * @param remedy how its owner repairs that
 */
public record DamagedSequence(SequenceInfo sequence, String problem, String remedy) {}
