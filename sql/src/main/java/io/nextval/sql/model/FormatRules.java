package io.nextval.sql.model;

import io.nextval.rules.FormatField;
import io.nextval.rules.FormatPart;
import io.nextval.rules.FormatViolation;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The rules that a {@link CodeFormat} must keep. The state machine calls them, so their messages
 * are part of the replicated state. Immutable.
 *
 * <p>They ensure that two numbers never have the same text, within one series, or in any series if
 * the text shows it. Only the series and the number vary in length. Either a literal that is not a
 * digit separates them, or the number has a fixed width. So a text splits into its fields in one
 * way only, and the fields identify the counter. The exception is a year of two digits, which
 * repeats after a century.
 */
final class FormatRules {
    private static final String UNSEPARATED =
            "needs a character other than a digit between {series} and {N}, such as a hyphen";

    private final CodeFormat format;
    private final Numbering numbering;
    private final long maxValue;

    /**
     * @param maxValue the largest number that the format must print
     */
    FormatRules(CodeFormat format, Numbering numbering, long maxValue) {
        this.format = format;
        this.numbering = numbering;
        this.maxValue = maxValue;
    }

    /**
     * Checks the format against the other options of its sequence.
     *
     * @param fixedWidths false for the rules of release 0.2.0, which always need a separator
     * @throws FormatViolation with the first rule that it breaks
     */
    void check(boolean fixedWidths) {
        require(
                format.parts().stream().filter(part -> part.field().isNumber()).count() == 1,
                "needs exactly one field for the number, such as {N:6}");
        String missing = missingOfPeriod(format.dateParts(), numbering);
        require(
                missing.isEmpty(),
                "must identify the period of PER " + numbering.per() + ": add " + missing);
        if (format.has(FormatField.SERIES)) {
            require(numbering.series(), "has {series}, which requires WITH SERIES");
            require(count(FormatField.SERIES) == 1, "has {series} more than once");
            require(fixedWidths || !format.needsFixedWidth(), UNSEPARATED);
            require(
                    !format.needsFixedWidth() || hasFixedWidth(),
                    format.has(FormatField.BE97)
                            ? "needs " + fixedWidth() + ", because {be97} has only digits"
                            : UNSEPARATED + ", or " + fixedWidth());
        }
        require(
                !format.scrambles() || hasFixedWidth(),
                "has room for "
                        + format.number().largest()
                        + " numbers: lower MAXVALUE to that, or widen {X}");
        checkCheckDigits();
        try {
            String series =
                    format.has(FormatField.BE97)
                            ? "0"
                                    .repeat(
                                            Math.max(
                                                    1,
                                                    CheckDigits.BELGIAN_DIGITS
                                                            - digitsBefore(FormatField.BE97)))
                            : "";
            String unused =
                    format.text(
                            numbering.withSecret(new Secret("0".repeat(32))), series, Days.MIN, 0);
        } catch (FormatViolation e) {
            throw new FormatViolation(
                    "FORMAT cannot print any number: "
                            + (format.has(FormatField.BE97)
                                    ? "{be97} needs exactly 10 digits before it"
                                    : e.getMessage()));
        }
    }

    private boolean hasFixedWidth() {
        return maxValue <= format.number().largest();
    }

    private String fixedWidth() {
        return "a MAXVALUE that fixes the number's width, such as " + format.number().largest();
    }

    /** What a text with these parts of a date lacks to identify its period; empty if nothing. */
    static String missingOfPeriod(Set<FormatField> shown, Numbering numbering) {
        boolean ownYear = shown.contains(FormatField.YYYY) || shown.contains(FormatField.EEEE);
        boolean year = ownYear || shown.contains(FormatField.CYYY);
        String ofYear = year ? "" : "a year, such as {YYYY}";
        String ofMonth = !year || shown.contains(FormatField.MM) ? ofYear : "{MM}";
        String ofDay = !ofMonth.isEmpty() || shown.contains(FormatField.DD) ? ofMonth : "{DD}";
        return switch (numbering.per()) {
            case NONE -> "";
            case YEAR ->
                    ownYear || !year || !numbering.isFiscal()
                            ? ofYear
                            : (numbering.startDay() == 1 ? ofMonth : ofDay).isEmpty()
                                    ? ""
                                    : "the fiscal year {YYYY}, or "
                                            + (numbering.startDay() == 1
                                                    ? "{MM}"
                                                    : "{MM} and {DD}");
            case MONTH -> ofMonth;
            case DAY -> ofDay;
            case WEEK ->
                    ofDay.isEmpty()
                                    || (shown.contains(FormatField.IYYY)
                                            && shown.contains(FormatField.IW))
                            ? ""
                            : "the ISO year {IYYY} and the week {IW}";
        };
    }

    private void checkCheckDigits() {
        int number = format.numberIndex();
        for (FormatField check :
                List.of(FormatField.LUHN, FormatField.MOD97, FormatField.GS1, FormatField.BE97)) {
            require(
                    !format.has(check) || format.indexOf(check) > number,
                    "must have {" + check.name().toLowerCase(Locale.ROOT) + "} after {N}");
        }
        int rf = format.indexOf(FormatField.RF);
        if (rf >= 0) {
            require(
                    rf > 0
                            && rf < number
                            && count(FormatField.RF) == 1
                            && format.parts().get(rf - 1).text().endsWith("RF"),
                    "must have {rf} once, directly after the letters RF and before {N}");
            require(
                    !format.has(FormatField.LUHN) && !format.has(FormatField.MOD97),
                    "cannot combine {rf} with {luhn} or {mod97}");
        }
        boolean ofDigits = format.has(FormatField.GS1) || format.has(FormatField.BE97);
        require(
                !ofDigits || (rf < 0 && !format.has(FormatField.X32)),
                "cannot combine {gs1} or {be97} with {rf} or base32");
        if (format.has(FormatField.BE97)) {
            checkInReference("before {be97}");
        }
    }

    /**
     * Checks that two numbers never have one creditor reference, which ignores punctuation. Release
     * 0.2.0 has created sequences that break this rule, so it applies only to new formats.
     */
    void checkCreditorReference() {
        if (format.has(FormatField.RF)) {
            checkInReference("after {rf}");
            require(
                    !format.has(FormatField.SERIES)
                            || hasFixedWidth()
                            || format.separates(c -> c <= 0x7F && Character.isLetter(c)),
                    "could give two numbers one creditor reference, which ignores spaces and punctuation: put a letter between {series} and {N}, or specify "
                            + fixedWidth());
        }
    }

    private void checkInReference(String where) {
        List<FormatPart> reference = reference(format);
        require(
                missingOfPeriod(CodeFormat.dateParts(reference), numbering).isEmpty()
                        && format.has(FormatField.SERIES)
                                == reference.stream()
                                        .anyMatch(part -> part.field() == FormatField.SERIES),
                "must have the series and the period "
                        + where
                        + ", so that each number has a reference of its own");
    }

    /** The parts that a payment reference's check digits cover; empty if the format has none. */
    static List<FormatPart> reference(CodeFormat format) {
        List<FormatPart> parts = format.parts();
        return format.has(FormatField.RF)
                ? parts.subList(format.indexOf(FormatField.RF) + 1, parts.size())
                : parts.subList(0, Math.max(0, format.indexOf(FormatField.BE97)));
    }

    private int digitsBefore(FormatField field) {
        return format.parts().subList(0, format.indexOf(field)).stream()
                .mapToInt(
                        part ->
                                part.field().isNumber()
                                        ? part.width()
                                        : part.field().digits()
                                                + CheckDigits.digits(part.text()).length())
                .sum();
    }

    private long count(FormatField field) {
        return format.parts().stream().filter(part -> part.field() == field).count();
    }

    private static void require(boolean holds, String rule) {
        if (!holds) {
            throw new FormatViolation("FORMAT " + rule);
        }
    }
}
