package io.nextval.server.state.view;

/**
 * An invariant that a sequence, or one of its counters, breaks. Immutable.
 *
 * @param counter the counter's key, see {@link io.nextval.server.state.value.CounterKeys}; {@link
 *     #WHOLE} for the sequence itself
 * @param rule the first rule, in the order of {@link Rule}, that it breaks
 * @param reached the furthest number that it is known to have issued or skipped; 0 for {@link
 *     Rule#DEFINITION}
 */
public record Violation(long counter, Rule rule, long reached) {

    public static final long WHOLE = -1;

    /** See {@link io.nextval.server.state.sequences.Invariants}. Snapshots store the ordinal. */
    public enum Rule {
        DEFINITION,
        ONE_ACCOUNT_PER_NUMBER,
        PAST_ACCOUNTS,
        PAST_KEYS,
        WITHIN_BOUNDS
    }
}
