package io.nextval.jdbc.functions.value;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;

/**
 * {@code to_char} of a number: 9 and 0 for digits, a point or D, a comma or G between groups, FM
 * for no padding, S and MI for the sign, and literal text. PostgreSQL's other patterns are refused.
 * Also {@code pg_size_pretty}.
 */
public final class NumberFormat {
    private static final String SYNTAX_ERROR = "42601";
    private static final int DIGITS_MAX = 200;
    private static final List<String> SIZE_UNITS = List.of("kB", "MB", "GB", "TB", "PB");
    private static final long UNIT = 1024;
    private static final long UNITS_SHOWN_MAX = 10 * UNIT;

    private static final List<String> REFUSED =
            List.of("B", "C", "EEEE", "L", "PL", "PR", "RN", "SG", "SP", "TH", "V");

    /** In {@link #template}, this precedes a character that is copied. */
    private static final char LITERAL = '\\';

    /** One character for each element: 9 0 . , M (for MI), or a literal. */
    private final StringBuilder template = new StringBuilder();

    private boolean filled = true;
    private boolean point;
    private int whole;
    private int decimals;
    private int zerosFrom = -1;
    private int zeroDecimals;
    private boolean minus;

    /** How many digits precede the S; -1 without an S. */
    private int signAt = -1;

    private NumberFormat(String pattern) {
        boolean quoted = false;
        int at = 0;
        while (at < pattern.length()) {
            char c = pattern.charAt(at);
            if (c == '\\'
                    && at + 1 < pattern.length()
                    && (quoted || pattern.charAt(at + 1) == '"')) {
                template.append(LITERAL).append(pattern.charAt(at + 1));
                at += 2;
            } else if (c == '"') {
                quoted = !quoted;
                at++;
            } else if (quoted) {
                template.append(LITERAL).append(c);
                at++;
            } else {
                at += element(pattern, at);
            }
        }
        if (whole + decimals > DIGITS_MAX) {
            throw ValueException.notSupported("a pattern of more than " + DIGITS_MAX + " digits");
        } else if (minus && signAt >= 0) {
            throw new ValueException(SYNTAX_ERROR, "cannot use \"S\" and \"MI\" together");
        }
    }

    /** Reads the element at an offset, and returns its length. */
    private int element(String pattern, int at) {
        char c = pattern.charAt(at);
        if (Character.isLetter(c)
                && REFUSED.stream().anyMatch(word -> startsWith(pattern, at, word))) {
            throw new ValueException(
                    ValueException.FEATURE_NOT_SUPPORTED,
                    "the pattern \"" + Texts.shorten(pattern) + "\" is not supported",
                    "a number's pattern may have 9 0 . , D G S MI FM, and text in double quotes");
        } else if (startsWith(pattern, at, "FM")) {
            filled = false;
            return 2;
        } else if (startsWith(pattern, at, "MI")) {
            minus = true;
            template.append('M');
            return 2;
        }
        switch (c) {
            case '9', '0' -> digit(c);
            case '.', 'D', 'd' -> {
                if (point) {
                    throw new ValueException(SYNTAX_ERROR, "multiple decimal points");
                }
                point = true;
                template.append('.');
            }
            case ',', 'G', 'g' -> template.append(',');
            case 'S', 's' -> {
                if (signAt >= 0) {
                    throw new ValueException(SYNTAX_ERROR, "cannot use \"S\" twice");
                }
                signAt = whole + decimals;
            }
            default -> template.append(LITERAL).append(c);
        }
        return 1;
    }

    private void digit(char c) {
        template.append(c);
        if (point) {
            decimals++;
            zeroDecimals = c == '0' ? decimals : zeroDecimals;
        } else {
            zerosFrom = c == '0' && zerosFrom < 0 ? whole : zerosFrom;
            whole++;
        }
    }

    /** A keyword is written in upper case or in lower case. */
    private static boolean startsWith(String pattern, int at, String keyword) {
        return pattern.regionMatches(true, at, keyword, 0, keyword.length())
                && (pattern.startsWith(keyword, at)
                        || pattern.startsWith(keyword.toLowerCase(Locale.ROOT), at));
    }

    /** Returns a number of bytes in the largest unit that leaves two digits at least. */
    public static String bytes(long bytes) {
        String unit = "bytes";
        long size = bytes;
        for (String larger : SIZE_UNITS) {
            if (Math.abs(size) < UNITS_SHOWN_MAX) {
                break;
            }
            size = Math.round(size / (double) UNIT);
            unit = larger;
        }
        return size + " " + unit;
    }

    public static String format(Object value, String pattern) {
        return new NumberFormat(pattern).of(ValueCasts.decimal(value));
    }

    private String of(BigDecimal value) {
        BigDecimal number = value.setScale(decimals, RoundingMode.HALF_UP);
        boolean negative = number.signum() < 0;
        String digits = digits(number);
        boolean signLast = signAt > 0 && signAt >= whole;
        String sign =
                signAt >= 0
                        ? (negative ? "-" : "+")
                        : minus ? "" : negative ? "-" : filled ? " " : "";
        int first = whole;
        while (first > 0 && digits.charAt(first - 1) != ' ') {
            first--;
        }
        StringBuilder text = new StringBuilder();
        int place = 0;
        int at = 0;
        while (at < template.length()) {
            char c = template.charAt(at++);
            if (c == LITERAL) {
                text.append(template.charAt(at++));
            } else if (c == 'M') {
                text.append(negative ? "-" : filled ? " " : "");
            } else if (c == ',') {
                text.append(place > first ? "," : filled ? " " : "");
            } else {
                char digit = digits.charAt(place);
                text.append(place == first && !signLast ? sign : "");
                text.append(digit != ' ' || filled ? String.valueOf(digit) : "");
                place++;
                text.append(place == digits.length() && signLast ? sign : "");
            }
        }
        return text.toString();
    }

    /** Returns a character for each digit and the point of the template; a space for no digit. */
    private String digits(BigDecimal number) {
        String plain = number.abs().toPlainString();
        String before = decimals == 0 ? plain : plain.substring(0, plain.length() - decimals - 1);
        String after = plain.substring(plain.length() - decimals);
        if (before.length() > whole && !(before.equals("0") && decimals > 0)) {
            return "#".repeat(whole) + (point ? "." : "") + "#".repeat(decimals);
        }
        // FM drops the zeros at the end that only a 9 asks for.
        int shown = decimals;
        while (!filled && shown > zeroDecimals && after.charAt(shown - 1) == '0') {
            shown--;
        }
        if (before.equals("0") && (shown > 0 || whole == 0)) {
            before = "";
        }
        int zeros = zerosFrom < 0 ? 0 : Math.max(0, whole - zerosFrom - before.length());
        return " ".repeat(whole - zeros - before.length())
                + "0".repeat(zeros)
                + before
                + (point ? "." : "")
                + after.substring(0, shown)
                + " ".repeat(decimals - shown);
    }
}
