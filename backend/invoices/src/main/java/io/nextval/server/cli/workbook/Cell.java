package io.nextval.server.cli.workbook;

import org.jspecify.annotations.Nullable;

/**
 * A cell of a sheet.
 *
 * @param text its value, whatever its format: a number has all its digits, and a date is written as
 *     in 2026-03-31 or 2026-03-31 14:05:00
 * @param label what a format such as {@code 000000} or {@code "INV-"0000} makes of a whole number;
 *     for any other cell, the text
 * @param problem why the cell has no usable value, and the remedy, as the rest of a sentence about
 *     the cell; null if it has one
 */
public record Cell(String text, String label, @Nullable String problem) {
    public static final Cell EMPTY = of("");

    static Cell of(String text) {
        return new Cell(text, text, null);
    }

    static Cell unusable(String text, String problem) {
        return new Cell(text, text, problem);
    }
}
