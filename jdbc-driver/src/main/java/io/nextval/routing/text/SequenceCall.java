package io.nextval.routing.text;

import io.nextval.routing.url.GlobalName;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A sequence call in a statement, from its first to its last token.
 *
 * @param name the resolved name; {@link Named#LOCAL} for lastval()
 * @param standardForm whether it has a form such as NEXT VALUE FOR s or s.NEXTVAL
 * @param arguments the first token after the name and its comma, for setval and for calls that only
 *     the cluster can execute; otherwise 0
 */
public record SequenceCall(
        Kind kind, int first, int last, Named name, boolean standardForm, int arguments) {
    private static final Set<String> DRAWING = Set.of("nextval", "number_for", "nextcode");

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

        /** Returns the default label of the call's result column. */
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

    /** Returns the global sequences from which these calls may take a new number. */
    static List<NamedSequence> drawn(SqlText sql, List<SequenceCall> calls) {
        Set<NamedSequence> drawn = new LinkedHashSet<>();
        for (SequenceCall call : calls) {
            GlobalName sequence = call.sequence();
            boolean draws =
                    call.kind == Kind.NEXT
                            || (call.kind == Kind.CLUSTER_ONLY
                                    && DRAWING.contains(call.function(sql)));
            if (sequence != null && draws) {
                drawn.add(new NamedSequence(call.name.qualifier(), sequence));
            }
        }
        return List.copyOf(drawn);
    }

    /** Returns the global sequences whose current value these calls read before any draw. */
    static List<NamedSequence> current(List<SequenceCall> calls) {
        Set<NamedSequence> current = new LinkedHashSet<>();
        Set<GlobalName> drawn = new HashSet<>();
        for (SequenceCall call : calls) {
            GlobalName sequence = call.sequence();
            if (sequence != null && call.kind == Kind.NEXT) {
                drawn.add(sequence);
            } else if (sequence != null && call.kind == Kind.CURRENT && !drawn.contains(sequence)) {
                current.add(new NamedSequence(call.name.qualifier(), sequence));
            }
        }
        return List.copyOf(current);
    }

    static boolean readsLast(List<SequenceCall> calls) {
        return calls.stream().anyMatch(call -> call.kind == Kind.LAST);
    }

    /** Returns whether the whole text is a SELECT of this call, with or without a label. */
    boolean isSelectedAlone(SqlText sql) {
        int end = sql.size() - (sql.isSymbol(sql.size() - 1, ";") ? 1 : 0);
        int label = last + (sql.isWord(last + 1, "as") ? 2 : 1);
        return sql.isWord(0, "select") && first == 1 && end <= label + 1;
    }

    boolean isListed() {
        return name.sequence() != null;
    }
}
