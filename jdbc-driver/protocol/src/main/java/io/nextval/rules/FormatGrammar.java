package io.nextval.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The syntax of a FORMAT, such as {@code INV/{YY}-{EE}/{N:6}}: literal text with fields in braces.
 * A doubled brace is a literal one, and the case of a field does not matter.
 */
public final class FormatGrammar {
    private static final Pattern PADDED = Pattern.compile("(?is)n:.*");
    private static final Pattern VALID_PADDED = Pattern.compile("(?i)n:([0-9]{1,2})");
    private static final Pattern SCRAMBLED = Pattern.compile("(?is)x(:.*)?");
    private static final Pattern VALID_SCRAMBLED = Pattern.compile("(?i)x:([0-9]{1,2})(:base32)?");
    private static final Pattern NAME_IN_BRACES = Pattern.compile("\\{([A-Za-z]+)}");

    private FormatGrammar() {}

    /**
     * Returns the literals and fields of a format, in their order.
     *
     * @throws FormatViolation for an unknown field, an unmatched brace or a control character
     */
    public static List<FormatPart> parse(String format) {
        List<FormatPart> parts = new ArrayList<>();
        StringBuilder literal = new StringBuilder();
        int at = 0;
        while (at < format.length()) {
            char c = format.charAt(at);
            if (c < ' ' || c == 0x7F) {
                throw new FormatViolation("FORMAT must not contain control characters");
            } else if (c != '{' && c != '}') {
                literal.append(c);
                at++;
            } else if (at + 1 < format.length() && format.charAt(at + 1) == c) {
                literal.append(c);
                at += 2;
            } else {
                int end = c == '{' ? format.indexOf('}', at) : -1;
                if (end < 0) {
                    throw new FormatViolation(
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
        return parts;
    }

    private static void endLiteral(StringBuilder literal, List<FormatPart> parts) {
        if (!literal.isEmpty()) {
            parts.add(new FormatPart(FormatField.LITERAL, literal.toString(), 0));
            literal.setLength(0);
        }
    }

    private static FormatPart field(String written) {
        if (PADDED.matcher(written).matches()) {
            return padded(written);
        } else if (SCRAMBLED.matcher(written).matches()) {
            return scrambled(written);
        }
        FormatField field = FormatField.named(written);
        if (field == null) {
            throw new FormatViolation(
                    "FORMAT has the unknown field {"
                            + written
                            + "}: the fields are {N:width}, {X:width}, {series}, {YYYY}, {YY},"
                            + " {EEEE}, {EE}, {CYYY}, {CY}, {IYYY}, {IY}, {IW}, {MM}, {DD},"
                            + " {luhn}, {gs1}, {mod97}, {be97} and {rf}");
        }
        return new FormatPart(field, "", 1);
    }

    private static FormatPart padded(String written) {
        Matcher field = VALID_PADDED.matcher(written);
        int width = field.matches() ? Integer.parseInt(field.group(1)) : 0;
        if (width < 1 || width > FormatPart.WIDTH_MAX) {
            throw new FormatViolation(
                    "FORMAT field {"
                            + written
                            + "} needs a width from 1 to "
                            + FormatPart.WIDTH_MAX
                            + ", as in {N:6}");
        }
        return new FormatPart(FormatField.N, "", width);
    }

    /** NIST requires a domain of a million, and the largest number must be a bigint. */
    private static FormatPart scrambled(String written) {
        Matcher field = VALID_SCRAMBLED.matcher(written);
        boolean isValid = field.matches();
        int width = isValid ? Integer.parseInt(field.group(1)) : 0;
        boolean base32 = isValid && field.group(2) != null;
        if (width < (base32 ? 4 : 6) || width > (base32 ? 12 : 18)) {
            throw new FormatViolation(
                    "FORMAT field {"
                            + written
                            + "} needs digits or base32, and room for a million numbers: write {X:6} to {X:18}, or {X:4:base32} to {X:12:base32}");
        }
        return new FormatPart(base32 ? FormatField.X32 : FormatField.X, "", width);
    }

    /**
     * The {@linkplain FormatField#datePart parts of a date} that any text names in braces. The text
     * need not be a valid format, and a name between doubled braces counts too.
     */
    public static List<FormatField> datePartsNamedIn(String text) {
        return NAME_IN_BRACES
                .matcher(text)
                .results()
                .map(name -> FormatField.named(name.group(1)))
                .filter(Objects::nonNull)
                .map(FormatField::datePart)
                .filter(Objects::nonNull)
                .toList();
    }
}
