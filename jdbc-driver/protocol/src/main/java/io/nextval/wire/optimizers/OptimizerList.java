package io.nextval.wire.optimizers;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * The optimizers that use a sequence. They are stored at the end of its comment, as in {@code Of
 * all shards [optimizers: pooled 50, none]}, so they follow it through renames, moves and backups,
 * and end with it.
 *
 * @param text the rest of the comment, which belongs to the sequence's owner
 */
public record OptimizerList(String text, List<IdOptimizer> optimizers) {
    private static final String START = "[optimizers: ";

    /** Reads a comment. One that does not end with a valid list has no optimizers. */
    public static OptimizerList of(@Nullable String comment) {
        String whole = comment == null ? "" : comment;
        int start = whole.lastIndexOf(START);
        if (start < 0 || !whole.endsWith("]")) {
            return new OptimizerList(whole, List.of());
        }
        try {
            String list = whole.substring(start + START.length(), whole.length() - 1);
            return new OptimizerList(
                    whole.substring(0, start).stripTrailing(), IdOptimizer.parseAll(list));
        } catch (IllegalArgumentException e) {
            return new OptimizerList(whole, List.of());
        }
    }

    /** Returns the listed optimizers whose ids the given one could repeat. */
    public List<IdOptimizer> overlapping(IdOptimizer optimizer, long increment) {
        return optimizers.stream().filter(each -> each.overlaps(optimizer, increment)).toList();
    }

    /**
     * Returns the listed optimizers that no application can use any more, because the increment has
     * become too small for them.
     */
    public List<IdOptimizer> obsolete(long increment) {
        return optimizers.stream().filter(each -> each.repeatsItself(increment)).toList();
    }

    /** Returns the list with one optimizer added, and others removed. */
    public OptimizerList with(IdOptimizer added, List<IdOptimizer> removed) {
        List<IdOptimizer> all = new ArrayList<>(optimizers);
        all.removeAll(removed);
        if (!all.contains(added)) {
            all.add(added);
        }
        return new OptimizerList(text, List.copyOf(all));
    }

    /** Returns the comment that stores this list. */
    public String comment() {
        return (text.isEmpty() ? "" : text + ' ') + START + IdOptimizer.text(optimizers) + ']';
    }
}
