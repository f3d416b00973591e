package io.nextval.jdbc.functions.value;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;

/**
 * {@code to_char} of a number, with the patterns that reports use: 9 and 0 for digits, a point or
 * D, a comma or G between groups, FM for no spaces, MI and S for the sign. Other letters are
 * refused. Beside it {@code pg_size_pretty}.
 */
public final class NumberFormat {
    private static final int DIGITS_MAX = 200;
    private static final List<String> SIZE_UNITS = List.of("kB", "MB", "GB", "TB", "PB");
    private static final long UNIT = 1024;
    private static final long UNITS_SHOWN_MAX = 10 * UNIT;

    private final String template;
    private final boolean filled;
    private int whole;
    private int decimals;
    private int zerosFrom = -1;
    private int zeroDecimals;
    private boolean signed;

    private NumberFormat(String pattern) {
        String upper = pattern.toUpperCase(Locale.ROOT).replace('D', '.').replace('G', ',');
        this.filled = !upper.contains("FM");
        this.template = upper.replace("FM", "");
        boolean behind = false;
        for (int i = 0; i < template.length(); i++) {
            char c = template.charAt(i);
            switch (c) {
                case '9', '0' -> {
                    if (behind) {
                        decimals++;
                        zeroDecimals = c == '0' ? decimals : zeroDecimals;
                    } else {
                        zerosFrom = c == '0' && zerosFrom < 0 ? whole : zerosFrom;
                        whole++;
                    }
                }
                case '.' -> behind = true;
                case 'S' -> signed = true;
                case ',', ' ', '%', '-', '/', ':', '(', ')' -> {}
                default ->
                        throw new ValueException(
                                ValueException.FEATURE_NOT_SUPPORTED,
                                "the pattern \"" + Texts.shorten(pattern) + "\" is not supported",
                                "a number's pattern may have 9 0 . , D G S FM");
            }
        }
        if (whole + decimals > DIGITS_MAX) {
            throw ValueException.notSupported("a pattern of more than " + DIGITS_MAX + " digits");
        }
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
        String digits = number.abs().unscaledValue().toString();
        String all = "0".repeat(Math.max(0, decimals + 1 - digits.length())) + digits;
        String before = all.substring(0, all.length() - decimals);
        String after = all.substring(all.length() - decimals);
        if (before.equals("0") && (decimals > 0 || zerosFrom >= 0)) {
            before = "";
        }
        boolean tooLong = before.length() > whole;
        int first = whole - before.length();
        if (zerosFrom >= 0) {
            first = Math.min(first, zerosFrom);
        }
        String padded = "0".repeat(Math.max(0, whole - before.length())) + before;
        StringBuilder text = new StringBuilder();
        boolean begun = false;
        boolean behind = false;
        int digit = 0;
        String sign = negative ? "-" : signed ? "+" : filled ? " " : "";
        for (int i = 0; i < template.length(); i++) {
            char c = template.charAt(i);
            if (c == '9' || c == '0') {
                boolean shown = behind || digit >= first;
                if (shown && !begun) {
                    text.append(sign);
                    begun = true;
                }
                char shownDigit =
                        tooLong ? '#' : behind ? after.charAt(digit) : padded.charAt(digit);
                text.append(shown ? String.valueOf(shownDigit) : filled ? " " : "");
                digit++;
            } else if (c == '.') {
                text.append(begun ? "" : sign).append('.');
                begun = true;
                behind = true;
                digit = 0;
            } else if (c == ',') {
                text.append(begun ? "," : filled ? " " : "");
            } else if (c != 'S') {
                text.append(c);
            }
        }
        return filled ? text.toString() : withoutZeros(text);
    }

    /** Zeros at the end that only a 9 asked for are not shown with FM. */
    private String withoutZeros(StringBuilder text) {
        int point = text.lastIndexOf(".");
        int end = point + 1 + decimals;
        while (point >= 0 && end > point + 1 + zeroDecimals && text.charAt(end - 1) == '0') {
            text.deleteCharAt(end - 1);
            end--;
        }
        return text.toString();
    }
}
