package io.nextval.jdbc.functions.time;

import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.wire.IntervalValue;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the text of an interval: {@code 1 day 2 hours ago}, {@code 1 02:30:00}, {@code 1-6} or ISO
 * 8601's {@code P1DT2H}. A fraction of a unit goes into smaller units, as in PostgreSQL.
 */
final class IntervalReader {
    private static final int CHARS_MAX = 256;
    private static final String NUMBER = "[+-]?(?:\\d+\\.?\\d*|\\.\\d+)";

    private static final Pattern PART =
            Pattern.compile(
                    "[\\s,]*(?:(?<sign>[+-]?)\\s*(?:(?<first>\\d+):(?<second>\\d+)(?::(?<third>\\d+))?(?<fraction>\\.\\d+)?"
                            + "|(?<years>\\d+)-(?<months>\\d+)"
                            + "|(?<number>\\d+\\.?\\d*|\\.\\d+)(?![.\\d])\\s*(?<unit>[a-z]*)))");

    private static final Pattern ISO =
            Pattern.compile(
                    "p(?=.)(?:(#)y)?(?:(#)m)?(?:(#)w)?(?:(#)d)?(?:t(?:(#)h)?(?:(#)m)?(?:(#)s)?)?"
                            .replace("#", NUMBER));

    private static final List<TimeField> ISO_UNITS =
            List.of(
                    TimeField.YEAR,
                    TimeField.MONTH,
                    TimeField.WEEK,
                    TimeField.DAY,
                    TimeField.HOUR,
                    TimeField.MINUTE,
                    TimeField.SECOND);

    private final String text;
    private final String fields;
    private final Set<TimeField> seen = EnumSet.noneOf(TimeField.class);
    private long months;
    private long days;
    private long micros;

    private IntervalReader(String text, String fields) {
        this.text = text;
        this.fields = fields;
    }

    /**
     * @param fields what follows the literal, as in {@code hour} or {@code day_to_second}; empty
     *     for nothing. Its last unit is that of a bare number, and what is smaller is cut off
     */
    static IntervalValue read(String text, String fields) {
        try {
            return new IntervalReader(text, fields).read();
        } catch (ArithmeticException e) {
            ValueException overflow = TimeErrors.badIntervalField(text);
            overflow.addSuppressed(e);
            throw overflow;
        }
    }

    private IntervalValue read() {
        TimeField last =
                fields.isEmpty()
                        ? TimeField.SECOND
                        : TimeField.of(
                                fields.substring(fields.lastIndexOf('_') + 1), TypeNames.INTERVAL);
        String rest = text.strip().toLowerCase(Locale.ROOT);
        if (rest.length() > CHARS_MAX) {
            throw bad();
        }
        boolean ago = rest.endsWith(" ago");
        Matcher iso = ISO.matcher(rest);
        if (iso.matches()) {
            for (int i = 0; i < ISO_UNITS.size(); i++) {
                if (iso.group(i + 1) != null) {
                    add(new BigDecimal(iso.group(i + 1)), ISO_UNITS.get(i));
                }
            }
        } else {
            readParts(
                    rest.substring(rest.startsWith("@") ? 1 : 0, rest.length() - (ago ? 4 : 0))
                            .strip(),
                    last);
        }
        if (seen.isEmpty()) {
            throw bad();
        }
        IntervalValue value =
                new IntervalValue(Math.toIntExact(months), Math.toIntExact(days), micros);
        value = ago ? TimeArithmetic.negate(value) : value;
        return last == TimeField.SECOND || last == TimeField.WEEK
                ? value
                : Truncation.of(last, value);
    }

    private void readParts(String parts, TimeField last) {
        Matcher part = PART.matcher(parts);
        BigDecimal bare = null;
        for (int at = 0; at < parts.length(); at = part.end()) {
            if (!part.region(at, parts.length()).lookingAt()) {
                throw bad();
            }
            BigDecimal sign = BigDecimal.valueOf(part.group("sign").equals("-") ? -1 : 1);
            String unit = part.group("unit");
            if (bare != null) {
                // A number without a unit is days before a time or before hours.
                if (part.group("first") == null
                        && (unit == null
                                || (unit.isEmpty() ? last : TimeField.find(unit))
                                        != TimeField.HOUR)) {
                    throw bad();
                }
                add(bare, TimeField.DAY);
                bare = null;
            }
            if (part.group("first") != null) {
                addTime(part, sign);
            } else if (part.group("years") != null) {
                add(
                        sign.multiply(
                                below(12, part.group("months"))
                                        .add(
                                                new BigDecimal(part.group("years"))
                                                        .multiply(BigDecimal.valueOf(12)))),
                        TimeField.MONTH);
            } else if (unit == null || unit.isEmpty()) {
                bare = sign.multiply(new BigDecimal(part.group("number")));
            } else {
                TimeField field = TimeField.find(unit);
                if (field == null || field == TimeField.QUARTER) {
                    throw bad();
                }
                add(sign.multiply(new BigDecimal(part.group("number"))), field);
            }
        }
        if (bare != null) {
            add(bare, last);
        }
    }

    /** Two numbers are hours and minutes, but minutes and seconds if they have a fraction. */
    private void addTime(Matcher time, BigDecimal sign) {
        String third = time.group("third");
        String fraction = time.group("fraction") == null ? "" : time.group("fraction");
        if (third == null && (!fraction.isEmpty() || fields.equals("minute_to_second"))) {
            add(BigDecimal.ZERO, TimeField.HOUR);
            add(sign.multiply(below(60, time.group("first"))), TimeField.MINUTE);
            add(sign.multiply(below(61, time.group("second") + fraction)), TimeField.SECOND);
        } else {
            add(sign.multiply(new BigDecimal(time.group("first"))), TimeField.HOUR);
            add(sign.multiply(below(60, time.group("second"))), TimeField.MINUTE);
            add(sign.multiply(below(61, third == null ? "0" : third + fraction)), TimeField.SECOND);
        }
    }

    private BigDecimal below(int limit, String digits) {
        BigDecimal number = new BigDecimal(digits);
        if (number.compareTo(BigDecimal.valueOf(limit)) >= 0) {
            throw TimeErrors.badIntervalField(text);
        }
        return number;
    }

    private void add(BigDecimal number, TimeField unit) {
        if (!seen.add(unit)) {
            throw bad();
        }
        if (unit == TimeField.MONTH) {
            BigDecimal whole = number.setScale(0, RoundingMode.DOWN);
            months = Math.addExact(months, whole.longValueExact());
            addDays(
                    number.subtract(whole)
                            .multiply(BigDecimal.valueOf(IntervalValue.DAYS_PER_MONTH)));
        } else if (unit.months() > 0) {
            months = Math.addExact(months, rounded(number, unit.months()));
        } else if (unit == TimeField.WEEK || unit == TimeField.DAY) {
            addDays(number.multiply(BigDecimal.valueOf(unit == TimeField.WEEK ? 7 : 1)));
        } else if (unit.micros() > 0) {
            micros = Math.addExact(micros, rounded(number, unit.micros()));
        } else {
            throw bad();
        }
    }

    private void addDays(BigDecimal number) {
        BigDecimal whole = number.setScale(0, RoundingMode.DOWN);
        days = Math.addExact(days, whole.longValueExact());
        micros =
                Math.addExact(
                        micros, rounded(number.subtract(whole), IntervalValue.MICROS_PER_DAY));
    }

    private static long rounded(BigDecimal number, long factor) {
        return number.multiply(BigDecimal.valueOf(factor))
                .setScale(0, RoundingMode.HALF_EVEN)
                .longValueExact();
    }

    private ValueException bad() {
        return TimeErrors.badText(TypeNames.INTERVAL, text);
    }
}
