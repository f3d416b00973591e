package io.nextval.server.state.sequences;

/**
 * Gives equal values as one object. Most sequences have the schema, the definition and the owner of
 * many others, and each entry of the log brings all three anew: with a million sequences that would
 * be a third of the state's memory. Belongs to {@link SequenceTable}.
 */
final class Interner {
    private static final int KNOWN = 256;

    /** The last value of each hash; one that is not there any more is only kept twice. */
    private final Object[] known = new Object[KNOWN];

    /** An equal, immutable value. */
    @SuppressWarnings("unchecked") // equal values of our records and of strings have one class
    <T> T of(T value) {
        int hash = value.hashCode();
        int at = (hash ^ hash >>> 16 ^ hash >>> 8) & KNOWN - 1;
        if (value.equals(known[at])) {
            return (T) known[at];
        }
        known[at] = value;
        return value;
    }
}
