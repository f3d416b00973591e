package io.nextval.routing.text;

import io.nextval.routing.GlobalName;

import org.jspecify.annotations.Nullable;

/**
 * A sequence function in a statement, from its first to its last token.
 *
 * @param name what its name means; for lastval() nothing
 * @param standardForm whether it is NEXT VALUE FOR s, s.NEXTVAL or the like and not a function
 * @param arguments the first token behind the name and its comma, for setval and for calls that
 *     only the cluster can execute; else 0
 */
public record SequenceCall(
        Kind kind, int first, int last, Named name, boolean standardForm, int arguments) {
    public enum Kind {
        NEXT,
        CURRENT,
        LAST,
        SET,
        /**
         * A call that only the cluster can execute: {@code number_for}, {@code nextcode}, {@code
         * peekcode}, or a function with named arguments.
         */
        CLUSTER_ONLY;

        /** What a column of it is called. */
        String label() {
            return switch (this) {
                case NEXT -> "nextval";
                case CURRENT -> "currval";
                case LAST -> "lastval";
                case SET -> "setval";
                case CLUSTER_ONLY ->
                        throw new IllegalStateException("the cluster labels its own columns");
            };
        }
    }

    /** The cluster's sequence; null for a local one and for lastval(). */
    public @Nullable GlobalName sequence() {
        return name.sequence();
    }

    /** The name of the function in a call of the form {@code f(…)} or {@code pg_catalog.f(…)}. */
    String function(SqlText sql) {
        return sql.identifier(sql.isSymbol(first + 1, ".") ? first + 2 : first);
    }

    boolean isListed() {
        return name.sequence() != null;
    }
}
