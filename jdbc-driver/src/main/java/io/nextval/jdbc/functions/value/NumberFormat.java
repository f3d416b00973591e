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
    private static final int DOUBLE_DIGITS = 15;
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
    private int pointAt;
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
        boolean endsWithPoint = template.length() == pointAt + 1 && signAt < whole;
        if (whole + decimals > DIGITS_MAX) {
            throw ValueException.notSupported("a pattern of more than " + DIGITS_MAX + " digits");
        } else if (minus && signAt >= 0) {
            throw new ValueException(SYNTAX_ERROR, "cannot use \"S\" and \"MI\" together");
        } else if (point && whole == 0) {
            throw refused(pattern, "write 0 or 9 before the decimal point");
        } else if (point && decimals == 0 && !endsWithPoint) {
            throw refused(
                    pattern,
                    "write 0 or 9 after the decimal point, or put the point in double quotes");
        }
    }

    /** Reads the element at an offset, and returns its length. */
    private int element(String pattern, int at) {
        char c = pattern.charAt(at);
        if (Character.isLetter(c)
                && REFUSED.stream().anyMatch(word -> startsWith(pattern, at, word))) {
            throw refused(
                    pattern,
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
                pointAt = template.length();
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

    private static ValueException refused(String pattern, String hint) {
        return new ValueException(
                ValueException.FEATURE_NOT_SUPPORTED,
                "the pattern \"" + Texts.shorten(pattern) + "\" is not supported",
                hint);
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
            size = Long.signum(size) * Math.round(Math.abs(size / (double) UNIT));
            unit = larger;
        }
        return size + " " + unit;
    }

    public static String format(Object value, String pattern) {
        NumberFormat format = new NumberFormat(pattern);
        if (value instanceof Double real) {
            return format.of(real);
        }
        BigDecimal number =
                ValueCasts.decimal(value).setScale(format.decimals, RoundingMode.HALF_UP);
        return format.of(number, number.signum() < 0);
    }

    /** A double is rounded as C's printf does it: from its binary value, and with its sign. */
    private String of(double real) {
        if (!Double.isFinite(real)) {
            throw ValueException.notSupported("to_char of " + ValueCasts.text(real));
        }
        BigDecimal exact = new BigDecimal(real);
        if (decimals > 0
                && exact.setScale(0, RoundingMode.HALF_EVEN).precision() + decimals
                        > DOUBLE_DIGITS) {
            throw new ValueException(
                    ValueException.FEATURE_NOT_SUPPORTED,
                    "to_char of a double precision value with more than "
                            + DOUBLE_DIGITS
                            + " digits is not supported",
                    "cast the value to numeric, or use fewer decimals");
        }
        return of(exact.setScale(decimals, RoundingMode.HALF_EVEN), Math.copySign(1, real) < 0);
    }

    private String of(BigDecimal number, boolean negative) {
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
                boolean afterDigit = place > 0 && " .".indexOf(digits.charAt(place - 1)) < 0;
                text.append(afterDigit ? "," : filled ? " " : "");
            } else if (place < digits.length()) {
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
        if (before.length() > whole) {
            return "#".repeat(whole) + (point ? "." : "") + "#".repeat(decimals);
        }
        // FM drops the zeros at the end that only a 9 asks for.
        int shown = decimals;
        while (!filled && shown > zeroDecimals && after.charAt(shown - 1) == '0') {
            shown--;
        }
        if (before.equals("0") && shown > 0) {
            before = "";
        }
        int zeros = zerosFrom < 0 ? 0 : Math.max(0, whole - zerosFrom - before.length());
        return " ".repeat(whole - zeros - before.length())
                + "0".repeat(zeros)
                + before
                + (decimals > 0 ? "." : "")
                + after.substring(0, shown)
                + " ".repeat(decimals - shown);
    }
}
