package io.nextval.server.state.sequences;

/**
 * Makes equal values share one object. Most sequences have the same schema, definition and owner as
 * many others, but each log entry decodes new copies. With a million sequences, those would take a
 * third of the memory of the state. Owned by {@link SequenceTable}.
 */
final class Interner {
    private static final int KNOWN = 256;

    /** The latest value for each hash. A collision only costs a second copy. */
    private final Object[] known = new Object[KNOWN];

    /** Returns an equal value, shared if possible. The value must be immutable. */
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
