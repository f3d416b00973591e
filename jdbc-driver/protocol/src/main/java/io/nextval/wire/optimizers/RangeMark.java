package io.nextval.wire.optimizers;

import org.jspecify.annotations.Nullable;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The record that databases hold ranges of a sequence. It follows the owner's text in the
 * sequence's comment, as in {@code Of all shards [has ranges: 2, 9f3a] [optimizers: none]}. A node
 * that does not know it takes it for a part of that text, and can still read the {@link
 * OptimizerList}.
 *
 * @param databases how many hold a range; 0 if that is unknown
 * @param holder the name that one of them has in the records of its ranges
 */
public record RangeMark(int databases, String holder) {
    public static final RangeMark UNKNOWN = new RangeMark(0, "");
    public static final String START = "[has ranges";

    /** The comment with which the owner removes the mark. */
    public static final String REMOVAL = "[no ranges]";

    private static final Pattern MARK =
            Pattern.compile(" ?\\[has ranges(?:: (\\d{1,9}), (\\w+))?]$");

    /** Returns null if the comment has none. */
    public static @Nullable RangeMark of(@Nullable String comment) {
        Matcher mark = MARK.matcher(OptimizerList.of(comment).text());
        if (!mark.find()) {
            return null;
        }
        return mark.group(1) == null
                ? UNKNOWN
                : new RangeMark(Integer.parseInt(mark.group(1)), mark.group(2));
    }

    public static boolean isIn(@Nullable String comment) {
        return of(comment) != null;
    }

    /** Returns the comment with this mark, unless it has one. */
    public String addTo(@Nullable String comment) {
        return comment != null && isIn(comment) ? comment : replaceIn(comment);
    }

    /** Returns the comment with this mark in place of any other. */
    public String replaceIn(@Nullable String comment) {
        OptimizerList list = OptimizerList.of(comment);
        String text = MARK.matcher(list.text()).replaceFirst("");
        String mark = START + (databases == 0 ? "" : ": " + databases + ", " + holder) + ']';
        String marked = text.isEmpty() ? mark : text + ' ' + mark;
        return list.optimizers().isEmpty()
                ? marked
                : new OptimizerList(marked, list.optimizers()).comment();
    }
}
