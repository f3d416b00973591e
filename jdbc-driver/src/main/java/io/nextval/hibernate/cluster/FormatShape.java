package io.nextval.hibernate.cluster;

import io.nextval.rules.FormatField;
import io.nextval.rules.FormatGrammar;
import io.nextval.rules.FormatPart;
import io.nextval.rules.PeriodCalendar;

import org.jspecify.annotations.Nullable;

import java.time.LocalDate;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The texts that a sequence can issue. A text of another shape cannot be repeated.
 *
 * @param like a pattern for SQL's LIKE, which matches these texts and may match others
 */
record FormatShape(String like, Pattern texts) {
    /**
     * Takes a valid FORMAT, or the empty text for bare numbers.
     *
     * @param date one in the only year that counts; null for all years
     */
    static FormatShape of(String format, PeriodCalendar calendar, @Nullable LocalDate date) {
        StringBuilder like = new StringBuilder();
        StringBuilder texts = new StringBuilder();
        for (FormatPart written : FormatGrammar.parse(format.isEmpty() ? "{N}" : format)) {
            FormatPart part = date == null ? written : inYear(written, calendar, date);
            // Databases differ in how they escape, so a wildcard stands for special characters.
            boolean isLiteral = part.field() == FormatField.LITERAL;
            like.append(isLiteral ? part.text().replaceAll("[^\\p{Alnum}/ .#-]+", "%") : "%");
            texts.append(regex(part));
        }
        return new FormatShape(like.append('%').toString(), Pattern.compile(texts + " *"));
    }

    private static FormatPart inYear(FormatPart part, PeriodCalendar calendar, LocalDate date) {
        FormatField field = part.field();
        FormatField whole = field.datePart();
        if (whole == null || whole.digits() != 4) {
            return part;
        }
        String year = String.format(Locale.ROOT, "%04d", field.of(calendar, date));
        return new FormatPart(FormatField.LITERAL, year.substring(4 - field.digits()), 0);
    }

    private static String regex(FormatPart part) {
        return switch (part.field()) {
            case LITERAL -> Pattern.quote(part.text());
            case SERIES -> ".+";
            case N -> "(?:[0-9]{" + part.width() + "}|[1-9][0-9]{" + part.width() + ",})";
            case X -> "[0-9]{" + part.width() + '}';
            case X32 -> "[0-9A-Z]{" + part.width() + '}';
            default -> "[0-9]{" + part.field().digits() + '}';
        };
    }
}
