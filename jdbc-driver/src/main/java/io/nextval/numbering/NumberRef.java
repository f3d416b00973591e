package io.nextval.numbering;

import io.nextval.rules.SqlQuotes;

import java.util.List;

/**
 * Identifies a number for {@code settle} and {@code void}. An absent text is empty.
 *
 * @param text the key, the formatted number or the digits, as {@code by} says
 * @param date only with a bare number
 */
public record NumberRef(SequenceName sequence, By by, String text, String series, String date) {
    /** The reason of a number that is void because other code has given it to a row. */
    public static final String TAKEN_REASON = "another row has it";

    public enum By {
        KEY,
        CODE,
        NUMBER
    }

    public static NumberRef ofKey(SequenceName sequence, String series, String key) {
        return new NumberRef(sequence, By.KEY, key, series, "");
    }

    /** The statement with which an operator voids the number of this key. */
    public String voidStatement(String reason) {
        return "SELECT void(%s, key => %s%s, reason => %s)"
                .formatted(
                        SqlQuotes.literal(sequence.readable()),
                        SqlQuotes.literal(text),
                        series.isEmpty() ? "" : ", series => " + SqlQuotes.literal(series),
                        SqlQuotes.literal(reason));
    }

    /** Numbers with the same result can share a statement. */
    public List<Object> form() {
        return List.of(sequence, by, series.isEmpty(), date.isEmpty());
    }
}
