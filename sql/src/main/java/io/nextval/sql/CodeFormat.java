package io.nextval.sql;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The FORMAT of a sequence, such as {@code INV/{YY}-{EE}/{N:6}}: literal text with fields in
 * braces. The state machine calls it, so its results and messages are part of the replicated state.
 * Immutable.
 *
 * <p>{@link #check} ensures that two numbers never have the same text, within one series, or in any
 * series if the text shows it. Only the series and the number vary in length. A literal that is not
 * a digit separates them, so a text splits into its fields in one way only, and the fields identify
 * the counter. The exception is a year of two digits, which repeats after a century.
 */
public final class CodeFormat {
    /** UTF-8 bytes of a format. */
    public static final int BYTES_MAX = 255;

    /** The digits of the largest bigint. */
    private static final int WIDTH_MAX = 19;

    private static final Pattern WIDTH = Pattern.compile("[0-9]{1,2}");

    /**
     * A format breaks a rule, or cannot print a value. The message names the field and the rule.
     */
    public static final class Violation extends RuntimeException {
        Violation(String message) {
            super(message, null, false, false);
        }
    }

    enum Field {
        LITERAL,
        N,
        SERIES,
        YYYY,
        YY,
        EEEE,
        EE,
        MM,
        DD,
        LUHN,
        MOD97,
        RF
    }

    /**
     * @param text of a literal
     * @param width of the number
     */
    record Part(Field field, String text, int width) {}

    private final List<Part> parts;

    private CodeFormat(List<Part> parts) {
        this.parts = parts;
    }

    /**
     * Parses a format.
     *
     * @throws Violation for an unknown field or an unmatched brace
     */
    public static CodeFormat of(String format) {
        List<Part> parts = new ArrayList<>();
        StringBuilder literal = new StringBuilder();
        int at = 0;
        while (at < format.length()) {
            char c = format.charAt(at);
            if (c < ' ' || c == 0x7F) {
                throw new Violation("FORMAT must not contain control characters");
            } else if (c != '{' && c != '}') {
                literal.append(c);
                at++;
            } else if (at + 1 < format.length() && format.charAt(at + 1) == c) {
                literal.append(c);
                at += 2;
            } else {
                int end = c == '{' ? format.indexOf('}', at) : -1;
                if (end < 0) {
                    throw new Violation(
                            "FORMAT has an unmatched "
                                    + c
                                    + " at character "
                                    + (at + 1)
                                    + ": write "
                                    + c
                                    + c
                                    + " to print a brace");
                }
                endLiteral(literal, parts);
                parts.add(field(format.substring(at + 1, end)));
                at = end + 1;
            }
        }
        endLiteral(literal, parts);
        return new CodeFormat(parts);
    }

    private static void endLiteral(StringBuilder literal, List<Part> parts) {
        if (!literal.isEmpty()) {
            parts.add(new Part(Field.LITERAL, literal.toString(), 0));
            literal.setLength(0);
        }
    }

    private static Part field(String written) {
        String name = Identifier.fold(written);
        if (name.startsWith("n:")) {
            String digits = name.substring(2);
            int width = WIDTH.matcher(digits).matches() ? Integer.parseInt(digits) : 0;
            if (width < 1 || width > WIDTH_MAX) {
                throw new Violation(
                        "FORMAT field {"
                                + written
                                + "} needs a width from 1 to "
                                + WIDTH_MAX
                                + ", as in {N:6}");
            }
            return new Part(Field.N, "", width);
        }
        Field field =
                switch (name) {
                    case "n" -> Field.N;
                    case "series" -> Field.SERIES;
                    case "yyyy" -> Field.YYYY;
                    case "yy" -> Field.YY;
                    case "eeee" -> Field.EEEE;
                    case "ee" -> Field.EE;
                    case "mm" -> Field.MM;
                    case "dd" -> Field.DD;
                    case "luhn" -> Field.LUHN;
                    case "mod97" -> Field.MOD97;
                    case "rf" -> Field.RF;
                    default ->
                            throw new Violation(
                                    "FORMAT has the unknown field {"
                                            + written
                                            + "}: the fields are {N:width}, {series}, {YYYY}, {YY}, {EEEE},"
                                            + " {EE}, {MM}, {DD}, {luhn}, {mod97} and {rf}");
                };
        return new Part(field, "", 1);
    }

    List<Part> parts() {
        return parts;
    }

    /** Whether the text depends on a date. */
    boolean hasDate() {
        return variesWithin(Numbering.Per.NONE);
    }

    /** Whether two dates of one period can give different texts. */
    boolean variesWithin(Numbering.Per per) {
        return switch (per) {
            case NONE -> hasYear() || has(Field.MM) || has(Field.DD);
            case YEAR -> has(Field.MM) || has(Field.DD);
            case MONTH -> has(Field.DD);
            case DAY -> false;
        };
    }

    private boolean hasYear() {
        return has(Field.YYYY) || has(Field.YY) || has(Field.EEEE) || has(Field.EE);
    }

    private boolean has(Field field) {
        return indexOf(field) >= 0;
    }

    private int indexOf(Field field) {
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i).field() == field) {
                return i;
            }
        }
        return -1;
    }

    private long count(Field field) {
        return parts.stream().filter(part -> part.field() == field).count();
    }

    /**
     * Checks the format against the other options of its sequence.
     *
     * @throws Violation with the first rule that it breaks
     */
    void check(Numbering numbering) {
        require(count(Field.N) == 1, "needs exactly one field for the number, such as {N:6}");
        String per = "must identify the period of PER " + numbering.per() + ": add ";
        require(numbering.per() == Numbering.Per.NONE || hasYear(), per + "a year, such as {YYYY}");
        boolean daily = numbering.per() == Numbering.Per.DAY;
        require(!(daily || numbering.per() == Numbering.Per.MONTH) || has(Field.MM), per + "{MM}");
        require(!daily || has(Field.DD), per + "{DD}");
        if (has(Field.SERIES)) {
            checkSeries(numbering);
        }
        checkCheckDigits();
        try {
            String unused = text(numbering, "", Days.MIN, 0);
        } catch (Violation e) {
            throw new Violation("FORMAT cannot print any number: " + e.getMessage());
        }
    }

    private void checkSeries(Numbering numbering) {
        require(numbering.series(), "has {series}, which requires WITH SERIES");
        require(count(Field.SERIES) == 1, "has {series} more than once");
        int series = indexOf(Field.SERIES);
        int number = indexOf(Field.N);
        require(
                parts.subList(Math.min(series, number), Math.max(series, number)).stream()
                        .anyMatch(part -> part.text().chars().anyMatch(c -> c < '0' || c > '9')),
                "needs a character other than a digit between {series} and {N}, such as a hyphen");
    }

    private void checkCheckDigits() {
        int number = indexOf(Field.N);
        require(!has(Field.LUHN) || indexOf(Field.LUHN) > number, "must have {luhn} after {N}");
        require(!has(Field.MOD97) || indexOf(Field.MOD97) > number, "must have {mod97} after {N}");
        int rf = indexOf(Field.RF);
        if (rf >= 0) {
            require(
                    rf > 0
                            && rf < number
                            && count(Field.RF) == 1
                            && parts.get(rf - 1).text().endsWith("RF"),
                    "must have {rf} once, directly after the letters RF and before {N}");
            require(
                    !has(Field.LUHN) && !has(Field.MOD97),
                    "cannot combine {rf} with {luhn} or {mod97}");
        }
    }

    private static void require(boolean holds, String rule) {
        if (!holds) {
            throw new Violation("FORMAT " + rule);
        }
    }

    String text(Numbering numbering, String series, int day, long number) {
        LocalDate date = Days.date(day);
        int firstYear = numbering.fiscalYear(date);
        int lastYear = firstYear + (numbering.startMonth() == 1 ? 0 : 1);
        StringBuilder text = new StringBuilder();
        int rf = -1;
        for (Part part : parts) {
            rf = part.field() == Field.RF ? text.length() : rf;
            text.append(
                    switch (part.field()) {
                        case LITERAL, RF -> part.text();
                        case N -> padded(number, part.width());
                        case SERIES -> series;
                        case YYYY -> padded(firstYear, 4);
                        case YY -> padded(firstYear % 100, 2);
                        case EEEE -> padded(lastYear, 4);
                        case EE -> padded(lastYear % 100, 2);
                        case MM -> padded(date.getMonthValue(), 2);
                        case DD -> padded(date.getDayOfMonth(), 2);
                        case LUHN -> CheckDigits.luhn(text.toString());
                        case MOD97 -> CheckDigits.mod97(text.toString());
                    });
        }
        if (rf >= 0) {
            text.insert(rf, CheckDigits.rf(text.substring(rf)));
        }
        return text.toString();
    }

    /** Unlike {@code lpad}, never truncates. */
    private static String padded(long value, int width) {
        String digits = Long.toString(value);
        return "0".repeat(Math.max(0, width - digits.length())) + digits;
    }
}
