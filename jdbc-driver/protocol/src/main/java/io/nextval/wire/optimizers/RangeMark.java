package io.nextval.wire.optimizers;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The record that databases hold ranges of a sequence. It follows the owner's text in the
 * sequence's comment, as in {@code Of all shards [has ranges: 77b1 9f3a] [optimizers: none]}. A
 * node that does not know it takes it for a part of that text, and can still read the {@link
 * OptimizerList}.
 *
 * @param holders the end of the name that each database has in the records of its ranges; empty if
 *     they are unknown
 */
public record RangeMark(List<String> holders) {
    public static final RangeMark UNKNOWN = new RangeMark(List.of());
    public static final String START = "[has ranges";

    /** The comment with which the owner removes the mark. */
    public static final String REMOVAL = "[no ranges]";

    private static final Pattern MARK = Pattern.compile(" ?\\[has ranges(?:: ([\\w ]+))?]$");
    private static final String COUNT = "total";
    private static final int HOLDER_CHARS = 4;

    /** A comment has a limit. */
    private static final int HOLDERS_MAX = 100;

    /** Returns the mark for the databases of these names. Beyond its limit, it only counts them. */
    public static RangeMark naming(Collection<String> holders) {
        List<String> ends =
                holders.stream()
                        .filter(name -> !name.startsWith(COUNT))
                        .map(name -> name.substring(Math.max(0, name.length() - HOLDER_CHARS)))
                        .distinct()
                        .sorted()
                        .toList();
        return new RangeMark(
                ends.size() <= HOLDERS_MAX
                        ? ends
                        : Stream.concat(
                                        ends.stream().limit(HOLDERS_MAX),
                                        Stream.of(COUNT + ends.size()))
                                .toList());
    }

    /** Whether each of its databases is among these. */
    public boolean isCoveredBy(Collection<String> names) {
        return holders.stream()
                .allMatch(
                        end ->
                                end.matches(COUNT + "\\d{1,9}")
                                        ? names.size()
                                                >= Integer.parseInt(end.substring(COUNT.length()))
                                        : names.stream().anyMatch(name -> name.endsWith(end)));
    }

    /** Whether it names databases, and none of these. */
    public boolean namesOnlyOthersThan(Collection<String> names) {
        return !holders.isEmpty()
                && holders.size() <= HOLDERS_MAX
                && holders.stream().noneMatch(end -> names.stream().anyMatch(n -> n.endsWith(end)));
    }

    /** Returns null if the comment has none. */
    public static @Nullable RangeMark of(@Nullable String comment) {
        Matcher mark = MARK.matcher(OptimizerList.of(comment).text());
        if (!mark.find()) {
            return null;
        }
        return mark.group(1) == null
                ? UNKNOWN
                : new RangeMark(List.of(mark.group(1).split(" ", -1)));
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
        String mark = START + (holders.isEmpty() ? "" : ": " + String.join(" ", holders)) + ']';
        String marked = text.isEmpty() ? mark : text + ' ' + mark;
        return list.optimizers().isEmpty()
                ? marked
                : new OptimizerList(marked, list.optimizers()).comment();
    }
}
