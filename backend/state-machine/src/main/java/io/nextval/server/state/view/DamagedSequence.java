package io.nextval.server.state.view;

/**
 * A sequence that refuses draws because it breaks an invariant. Immutable.
 *
 * @param problem describes the damage to the sequence, or to its first damaged counter
 * @param remedy how its owner repairs that
 */
public record DamagedSequence(SequenceInfo sequence, String problem, String remedy) {}
