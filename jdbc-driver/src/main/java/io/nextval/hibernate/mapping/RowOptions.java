package io.nextval.hibernate.mapping;

import io.nextval.hibernate.NextvalSequence;

import org.jspecify.annotations.Nullable;

/**
 * What an annotation with {@code afterCommit} says about the rows of its table. Null stands for an
 * element that is not set.
 *
 * @param placeholder the value that stands for no number, as a text
 * @param scope the SQL condition for the rows of the sequence
 */
public record RowOptions(
        @Nullable String keyColumn,
        @Nullable String touchColumn,
        @Nullable String placeholder,
        @Nullable String scope) {
    static final RowOptions NONE = new RowOptions(null, null, null, null);

    /** The default of the element, for which the empty text is a value. */
    public static final String NO_PLACEHOLDER = "\0";

    public static RowOptions of(NextvalSequence annotation) {
        return new RowOptions(
                annotation.keyColumn().isBlank() ? null : annotation.keyColumn().strip(),
                annotation.touchColumn().isBlank() ? null : annotation.touchColumn().strip(),
                annotation.placeholder().equals(NO_PLACEHOLDER) ? null : annotation.placeholder(),
                annotation.where().isBlank() ? null : annotation.where());
    }

    boolean isPlaceholder(Object value) {
        if (placeholder == null) {
            return false;
        } else if (value instanceof String text) {
            return text.stripTrailing().equals(placeholder.stripTrailing()); // CHAR pads it
        }
        Long number = IdType.number(value);
        return number != null && number.equals(IdType.number(placeholder));
    }
}
