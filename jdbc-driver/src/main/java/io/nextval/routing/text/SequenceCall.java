package io.nextval.routing.text;

import io.nextval.routing.GlobalName;

import org.jspecify.annotations.Nullable;

/**
 * A sequence function in a statement, from its first to its last token.
 *
 * @param name what its name means; for lastval() nothing
 * @param standardForm whether it is NEXT VALUE FOR s, s.NEXTVAL or the like and not a function
 * @param arguments the first token behind the name and its comma, for setval and number_for; else 0
 */
public record SequenceCall(
        Kind kind, int first, int last, Named name, boolean standardForm, int arguments) {
    public enum Kind {
        NEXT,
        CURRENT,
        LAST,
        SET,
        /** {@code number_for}. */
        KEY;

        /** What a column of it is called. */
        String label() {
            return switch (this) {
                case NEXT -> "nextval";
                case CURRENT -> "currval";
                case LAST -> "lastval";
                case SET -> "setval";
                case KEY -> "number_for";
            };
        }
    }

    /** The cluster's sequence; null for a local one and for lastval(). */
    public @Nullable GlobalName sequence() {
        return name.sequence();
    }

    boolean isListed() {
        return name.sequence() != null;
    }
}
