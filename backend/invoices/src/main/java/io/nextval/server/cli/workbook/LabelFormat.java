package io.nextval.server.cli.workbook;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A number format that shows a whole number as an identifier, such as {@code 000000} or {@code
 * "INV-2026-"0000}. POI's {@code DataFormatter} would take the zero in that year for a digit of the
 * number, and its {@code CellFormat} needs AWT.
 *
 * @param parts from left to right
 */
record LabelFormat(List<Part> parts) {
    /** A digit, a text, or a colour or locale. */
    private static final Pattern PART =
            Pattern.compile(
                    "(?<digit>[0#]|(?i:General))|\"(?<quoted>[^\"]*)\"|\\\\(?<escaped>.)"
                            + "|\\[(?:\\p{L}+\\d*|\\$-\\w+)]|(?<plain>[^\\[.,%?*_@;Ee])");

    /** A place for a digit, with what it shows if the number is too short; or else a fixed text. */
    record Part(boolean isDigit, String text) {}

    /** Null for the format of an amount: with thousands, decimals, an exponent or conditions. */
    static @Nullable LabelFormat of(String code) {
        List<Part> parts = new ArrayList<>();
        Matcher part = PART.matcher(code);
        // What follows a semicolon is for numbers that are not positive.
        for (int at = 0; at < code.length() && code.charAt(at) != ';'; at = part.end()) {
            if (!part.region(at, code.length()).lookingAt()) {
                return null;
            }
            String digit = part.group("digit");
            String text =
                    Stream.of(part.group("quoted"), part.group("escaped"), part.group("plain"))
                            .filter(Objects::nonNull)
                            .findFirst()
                            .orElse("");
            parts.add(
                    digit == null
                            ? new Part(false, text)
                            : new Part(true, digit.equals("0") ? "0" : ""));
        }
        return parts.stream().anyMatch(Part::isDigit) ? new LabelFormat(parts) : null;
    }

    /** Fills the places from the right. The first place takes all the remaining digits. */
    String apply(String digits) {
        StringBuilder label = new StringBuilder();
        long places = parts.stream().filter(Part::isDigit).count();
        int left = digits.length();
        for (int i = parts.size() - 1; i >= 0; i--) {
            Part part = parts.get(i);
            if (part.isDigit() && left > 0) {
                int from = --places == 0 ? 0 : left - 1;
                label.insert(0, digits.substring(from, left));
                left = from;
            } else {
                label.insert(0, part.text());
            }
        }
        return label.toString();
    }
}
