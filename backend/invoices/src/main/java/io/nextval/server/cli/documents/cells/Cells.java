package io.nextval.server.cli.documents.cells;

import org.jspecify.annotations.Nullable;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads numbers and keys as spreadsheets save them, and refuses what they have damaged. */
public final class Cells {
    private static final Pattern PLAIN = Pattern.compile("([+-]?\\d+)(?:[.,]0{1,2}|[.,]0{4,})?");
    private static final Pattern GROUPED =
            Pattern.compile(
                    "([+-]?[1-9]\\d{0,2}([.,' \u2019\u00a0\u202f])(?:\\d{2,3}\\2){0,9}\\d{3})(?:(?!\\2)[.,]0{1,2})?");
    private static final Pattern SCIENTIFIC = Pattern.compile("[+-]?\\d([.,]\\d+)?E[+-]\\d+");

    /** Thousands, or a whole number with three decimals. */
    private static final Pattern AMBIGUOUS = Pattern.compile("[+-]?\\d{1,3}([.,])000");

    /** How a spreadsheet is told that a cell is text. */
    private static final Pattern FORMULA = Pattern.compile("=\"([^\"]*)\"");

    private Cells() {}

    /** A cell's value without the formula that kept it a text. */
    public static String text(String cell) {
        if (!cell.startsWith("=")) {
            return cell;
        }
        Matcher formula = FORMULA.matcher(cell);
        return formula.matches() ? formula.group(1) : cell;
    }

    /** Whether the cell has a long number that a spreadsheet has rounded, as in 1.23457E+11. */
    public static boolean isRounded(String cell) {
        return cell.indexOf('E') >= 0 && SCIENTIFIC.matcher(cell.strip()).matches();
    }

    /** The separator in a cell such as 1,000, whose meaning only other cells tell; else null. */
    public static @Nullable String ambiguousSeparator(String cell) {
        Matcher ambiguous = AMBIGUOUS.matcher(cell.strip());
        return ambiguous.matches() ? ambiguous.group(1) : null;
    }

    /** The separator of thousands that a cell proves; null if it proves none. */
    public static @Nullable String thousandsSeparator(String cell) {
        Matcher grouped = GROUPED.matcher(cell.strip());
        return grouped.matches() && ambiguousSeparator(cell) == null ? grouped.group(2) : null;
    }

    /** The whole number in a cell; null if there is none of 64 bits. */
    public static @Nullable Long number(String cell) {
        if (cell.isEmpty() || Character.isLetter(cell.charAt(0))) {
            return null;
        }
        Matcher grouped = GROUPED.matcher(cell.strip());
        Matcher plain = PLAIN.matcher(cell.strip());
        String digits =
                grouped.matches()
                        ? grouped.group(1).replace(grouped.group(2), "")
                        : plain.matches() ? plain.group(1) : null;
        try {
            return digits == null ? null : Long.valueOf(digits);
        } catch (NumberFormatException tooLong) {
            return null;
        }
    }
}
