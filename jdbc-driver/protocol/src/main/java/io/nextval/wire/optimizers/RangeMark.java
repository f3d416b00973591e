package io.nextval.wire.optimizers;

import org.jspecify.annotations.Nullable;

/**
 * The record that databases hold ranges of a sequence. It follows the owner's text in the
 * sequence's comment, as in {@code Of all shards [has ranges] [optimizers: none]}. A node that does
 * not know it takes it for a part of that text, and can still read the {@link OptimizerList}.
 */
public final class RangeMark {
    private static final String MARK = "[has ranges]";

    private RangeMark() {}

    public static boolean isIn(@Nullable String comment) {
        return OptimizerList.of(comment).text().endsWith(MARK);
    }

    /** Returns the comment with the mark, which it may already have. */
    public static String addTo(@Nullable String comment) {
        OptimizerList list = OptimizerList.of(comment);
        String text = list.text();
        String marked = text.endsWith(MARK) ? text : text.isEmpty() ? MARK : text + ' ' + MARK;
        return list.optimizers().isEmpty()
                ? marked
                : new OptimizerList(marked, list.optimizers()).comment();
    }
}
