package io.nextval.sql.model;

import io.nextval.rules.FormatField;
import io.nextval.rules.FormatGrammar;
import io.nextval.rules.FormatPart;
import io.nextval.rules.FormatViolation;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * The FORMAT of a sequence, such as {@code INV/{YY}-{EE}/{N:6}}: literal text with fields in
 * braces, see {@link FormatGrammar}. The state machine calls it, so its results and messages are
 * part of the replicated state. Immutable.
 *
 * <p>{@link FormatRules} ensures that two numbers never have the same text.
 */
public final class CodeFormat {
    /** UTF-8 bytes of a format. */
    public static final int BYTES_MAX = 255;

    /** Crockford's alphabet, which lacks I, L, O and U. */
    static final String BASE32 = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

    /** Formats by their hash. Every draw needs its format; threads may overwrite each other's. */
    private static final @Nullable CodeFormat[] PARSED = new CodeFormat[256];

    private final String source;
    private final List<FormatPart> parts;
    private final Set<FormatField> fields = EnumSet.noneOf(FormatField.class);
    private final Set<FormatField> dateParts;
    private final boolean needsFixedWidth;

    private CodeFormat(String source, List<FormatPart> parts) {
        this.source = source;
        this.parts = parts;
        parts.forEach(part -> fields.add(part.field()));
        dateParts = dateParts(parts);
        needsFixedWidth =
                has(FormatField.SERIES)
                        && numberIndex() >= 0
                        && !separates(
                                has(FormatField.BE97) ? c -> false : c -> !CheckDigits.isDigit(c));
    }

    /**
     * Parses a format.
     *
     * @throws FormatViolation for an unknown field or an unmatched brace
     */
    public static CodeFormat of(String format) {
        int slot = format.hashCode() & (PARSED.length - 1);
        CodeFormat known = PARSED[slot];
        if (known == null || !known.source.equals(format)) {
            known = new CodeFormat(format, FormatGrammar.parse(format));
            PARSED[slot] = known;
        }
        return known;
    }

    List<FormatPart> parts() {
        return parts;
    }

    /** The {@linkplain FormatField#datePart parts of a date} that it shows. */
    Set<FormatField> dateParts() {
        return dateParts;
    }

    static Set<FormatField> dateParts(List<FormatPart> parts) {
        Set<FormatField> shown = EnumSet.noneOf(FormatField.class);
        parts.stream()
                .map(part -> part.field().datePart())
                .filter(Objects::nonNull)
                .forEach(shown::add);
        return shown;
    }

    /** Whether two dates of one period can give different texts. */
    boolean variesWithin(Numbering numbering) {
        return dateParts.stream().anyMatch(part -> !isConstant(part, numbering));
    }

    private static boolean isConstant(FormatField datePart, Numbering numbering) {
        boolean isoWeek = datePart == FormatField.IYYY || datePart == FormatField.IW;
        return switch (numbering.per()) {
            case NONE -> false;
            case YEAR ->
                    datePart == FormatField.YYYY
                            || datePart == FormatField.EEEE
                            || (datePart == FormatField.CYYY && !numbering.isFiscal());
            case MONTH -> !isoWeek && datePart != FormatField.DD;
            case WEEK -> isoWeek;
            case DAY -> true;
        };
    }

    boolean has(FormatField field) {
        return fields.contains(field);
    }

    boolean scrambles() {
        return has(FormatField.X) || has(FormatField.X32);
    }

    /** Whether it has a field that release 0.2.0 does not know. */
    boolean hasLaterField() {
        return scrambles()
                || has(FormatField.GS1)
                || has(FormatField.BE97)
                || dateParts.contains(FormatField.CYYY)
                || dateParts.contains(FormatField.IYYY)
                || has(FormatField.IW);
    }

    /** Whether only the width of the number shows where the series ends. */
    boolean needsFixedWidth() {
        return needsFixedWidth;
    }

    /** Whether a literal character between the series and the number passes a test. */
    boolean separates(IntPredicate test) {
        int series = indexOf(FormatField.SERIES);
        int number = numberIndex();
        return parts.subList(Math.min(series, number), Math.max(series, number)).stream()
                .anyMatch(part -> part.text().chars().anyMatch(test));
    }

    /** The index of the first such part; -1 if there is none. */
    int indexOf(FormatField field) {
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i).field() == field) {
                return i;
            }
        }
        return -1;
    }

    int numberIndex() {
        return Math.max(
                indexOf(FormatField.N), Math.max(indexOf(FormatField.X), indexOf(FormatField.X32)));
    }

    /** The part that prints the number; the format must have one. */
    FormatPart number() {
        return parts.get(numberIndex());
    }

    /** Whether {@link #text} can fail for some series or number. */
    boolean mayRefuse() {
        return needsFixedWidth
                || has(FormatField.MOD97)
                || has(FormatField.BE97)
                || has(FormatField.RF);
    }

    String text(Numbering numbering, String series, int day, long number) {
        if (has(FormatField.BE97)
                && has(FormatField.SERIES)
                && !series.chars().allMatch(CheckDigits::isDigit)) {
            throw new FormatViolation("{be97} needs a series of digits, not \"" + series + '"');
        }
        LocalDate date = Days.date(day);
        StringBuilder text = new StringBuilder();
        int rf = -1;
        for (FormatPart part : parts) {
            rf = part.field() == FormatField.RF ? text.length() : rf;
            text.append(
                    switch (part.field()) {
                        case LITERAL, RF -> part.text();
                        case N ->
                                padded(
                                        needsFixedWidth ? fitting(number, part) : number,
                                        part.width());
                        case X ->
                                padded(
                                        permutation(numbering, series, day)
                                                .encrypt(fitting(number, part)),
                                        part.width());
                        case X32 ->
                                base32(
                                        permutation(numbering, series, day)
                                                .encrypt(fitting(number, part)),
                                        part.width());
                        case SERIES -> series;
                        case LUHN -> CheckDigits.luhn(text.toString());
                        case GS1 -> CheckDigits.gs1(text.toString());
                        case MOD97 -> CheckDigits.mod97(text.toString());
                        case BE97 -> CheckDigits.belgian(text.toString());
                        default ->
                                padded(
                                        part.field().of(numbering.calendar(), date),
                                        part.field().digits());
                    });
        }
        if (rf >= 0) {
            text.insert(rf, CheckDigits.rf(text.substring(rf)));
        }
        return text.toString();
    }

    /** MAXVALUE follows the latest format, so an earlier one may be narrower. */
    private static long fitting(long number, FormatPart part) {
        if (number < 0 || number > part.largest()) {
            throw new FormatViolation("the format of its period ends at " + part.largest());
        }
        return number;
    }

    /**
     * The permutation of one counter. Its tweak is the first day of the period in four bytes, see
     * {@link Days}, followed by the series in UTF-8.
     */
    Ff1 permutation(Numbering numbering, String series, int day) {
        if (numbering.secret().isNone()) {
            throw new FormatViolation("{X} needs the sequence's secret");
        }
        byte[] name = series.getBytes(StandardCharsets.UTF_8);
        byte[] tweak =
                ByteBuffer.allocate(Integer.BYTES + name.length)
                        .putInt(numbering.periodStart(day))
                        .put(name)
                        .array();
        return new Ff1(numbering.secret(), number().radix(), number().width(), tweak);
    }

    private static String base32(long value, int width) {
        StringBuilder text = new StringBuilder();
        for (int i = width - 1; i >= 0; i--) {
            text.append(BASE32.charAt((int) (value >>> (5 * i)) & 31));
        }
        return text.toString();
    }

    /** Unlike {@code lpad}, never truncates. */
    private static String padded(long value, int width) {
        String digits = Long.toString(value);
        return "0".repeat(Math.max(0, width - digits.length())) + digits;
    }
}
