package io.nextval.server.cli.workbook;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Tells the format of a date from that of a number. POI's test takes quoted text for a part of the
 * format, so it accepts {@code "S-"00000} and rejects {@code d "de" mmmm}.
 */
final class DateFormats {
    /** Quoted and escaped text, padding, and a colour, a locale or a condition. */
    private static final Pattern LITERAL =
            Pattern.compile("\"[^\"]*+\"|[\\\\_*].|\\[(?![hms]++])[^\\[\\]]*+]");

    /** Russian programs write the fields with Cyrillic letters. */
    private static final Pattern YEAR = Pattern.compile("yy|гг");

    private static final Pattern FIELD = Pattern.compile("[ymdhs]");

    /** A place for a digit other than a fraction of a second, or a letter that no date has. */
    private static final Pattern NOT_OF_A_DATE = Pattern.compile("[0#?@a-z&&[^ymdhsegbrapt]]");

    private static final Pattern FRACTION = Pattern.compile("(?<=s)]?[.,]0++");

    private DateFormats() {}

    /** Whether a format's code shows a positive number as a date or a time. */
    static boolean isDate(String code) {
        String fields = LITERAL.matcher(code.toLowerCase(Locale.ROOT)).replaceAll("");
        String positive = FRACTION.matcher(fields.split(";", -1)[0]).replaceAll("");
        return YEAR.matcher(positive).find()
                || (FIELD.matcher(positive).find() && !NOT_OF_A_DATE.matcher(positive).find());
    }
}
