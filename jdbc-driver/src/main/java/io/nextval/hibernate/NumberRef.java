package io.nextval.hibernate;

import java.util.List;

/**
 * Identifies a number for {@code settle} and {@code void}. An absent text is empty.
 *
 * @param text the key, the formatted number or the digits, as {@code by} says
 * @param date only with a bare number
 */
record NumberRef(SequenceName sequence, By by, String text, String series, String date) {
    enum By {
        KEY,
        CODE,
        NUMBER
    }

    /** Numbers with the same result can share a statement. */
    List<Object> form() {
        return List.of(sequence, by, series.isEmpty(), date.isEmpty());
    }
}
