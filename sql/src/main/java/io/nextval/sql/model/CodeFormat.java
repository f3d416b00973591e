package io.nextval.sql.model;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.temporal.IsoFields;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The FORMAT of a sequence, such as {@code INV/{YY}-{EE}/{N:6}}: literal text with fields in
 * braces. The state machine calls it, so its results and messages are part of the replicated state.
 * Immutable.
 *
 * <p>{@link FormatRules} ensures that two numbers never have the same text.
 */
public final class CodeFormat {
    /** UTF-8 bytes of a format. */
    public static final int BYTES_MAX = 255;

    /** The digits of the largest bigint. */
    private static final int WIDTH_MAX = 19;

    /** Crockford's alphabet, which lacks I, L, O and U. */
    static final String BASE32 = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

    /** Formats by their hash. Every draw needs its format; threads may overwrite each other's. */
    private static final @Nullable CodeFormat[] PARSED = new CodeFormat[256];

    private static final Pattern SCRAMBLED = Pattern.compile("x:([0-9]{1,2})(:base32)?");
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
        LITERAL(0),
        N(0),
        X(0),
        X32(0),
        SERIES(0),
        YYYY(4),
        YY(2),
        EEEE(4),
        EE(2),
        CYYY(4),
        CY(2),
        IYYY(4),
        IY(2),
        IW(2),
        MM(2),
        DD(2),
        LUHN(1),
        GS1(1),
        MOD97(2),
        BE97(2),
        RF(2);

        /** How many digits it always prints; 0 if that varies. */
        final int digits;

        Field(int digits) {
            this.digits = digits;
        }

        boolean isNumber() {
            return this == N || this == X || this == X32;
        }

        /** The field with all digits of the same part of a date; null if it shows no date. */
        @Nullable Field datePart() {
            return switch (this) {
                case YYYY, YY -> YYYY;
                case EEEE, EE -> EEEE;
                case CYYY, CY -> CYYY;
                case IYYY, IY -> IYYY;
                case IW, MM, DD -> this;
                default -> null;
            };
        }

        /** What a date field prints. */
        int of(Numbering numbering, LocalDate date) {
            int whole =
                    switch (requireNonNull(datePart())) {
                        case YYYY -> numbering.fiscalYear(date);
                        case EEEE -> numbering.fiscalYear(date) + (numbering.isFiscal() ? 1 : 0);
                        case CYYY -> date.getYear();
                        case IYYY -> date.get(IsoFields.WEEK_BASED_YEAR);
                        case IW -> date.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
                        case MM -> date.getMonthValue();
                        default -> date.getDayOfMonth();
                    };
            return digits == 2 ? whole % 100 : whole;
        }
    }

    /**
     * @param text of a literal
     * @param width of the number
     */
    record Part(Field field, String text, int width) {
        int radix() {
            return field == Field.X32 ? BASE32.length() : 10;
        }

        /** The largest number that fits into the width. */
        long largest() {
            return width == WIDTH_MAX ? Long.MAX_VALUE : Ff1.power(radix(), width) - 1;
        }
    }

    private final String source;
    private final List<Part> parts;
    private final Set<Field> fields = EnumSet.noneOf(Field.class);
    private final Set<Field> dateParts;
    private final boolean needsFixedWidth;

    private CodeFormat(String source, List<Part> parts) {
        this.source = source;
        this.parts = parts;
        parts.forEach(part -> fields.add(part.field()));
        dateParts = dateParts(parts);
        needsFixedWidth =
                has(Field.SERIES)
                        && numberIndex() >= 0
                        && !separates(has(Field.BE97) ? c -> false : c -> !CheckDigits.isDigit(c));
    }

    /**
     * Parses a format.
     *
     * @throws Violation for an unknown field or an unmatched brace
     */
    public static CodeFormat of(String format) {
        int slot = format.hashCode() & (PARSED.length - 1);
        CodeFormat known = PARSED[slot];
        if (known == null || !known.source.equals(format)) {
            known = parse(format);
            PARSED[slot] = known;
        }
        return known;
    }

    private static CodeFormat parse(String format) {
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
        return new CodeFormat(format, parts);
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
        } else if (name.equals("x") || name.startsWith("x:")) {
            return scrambled(name, written);
        }
        Field field =
                switch (name) {
                    case "n" -> Field.N;
                    case "series" -> Field.SERIES;
                    case "yyyy" -> Field.YYYY;
                    case "yy" -> Field.YY;
                    case "eeee" -> Field.EEEE;
                    case "ee" -> Field.EE;
                    case "cyyy" -> Field.CYYY;
                    case "cy" -> Field.CY;
                    case "iyyy" -> Field.IYYY;
                    case "iy" -> Field.IY;
                    case "iw" -> Field.IW;
                    case "mm" -> Field.MM;
                    case "dd" -> Field.DD;
                    case "luhn" -> Field.LUHN;
                    case "mod97" -> Field.MOD97;
                    case "gs1" -> Field.GS1;
                    case "be97" -> Field.BE97;
                    case "rf" -> Field.RF;
                    default ->
                            throw new Violation(
                                    "FORMAT has the unknown field {"
                                            + written
                                            + "}: the fields are {N:width}, {X:width}, {series}, {YYYY}, {YY},"
                                            + " {EEEE}, {EE}, {CYYY}, {CY}, {IYYY}, {IY}, {IW}, {MM}, {DD},"
                                            + " {luhn}, {gs1}, {mod97}, {be97} and {rf}");
                };
        return new Part(field, "", 1);
    }

    /** NIST requires a domain of a million, and the largest number must be a bigint. */
    private static Part scrambled(String name, String written) {
        Matcher field = SCRAMBLED.matcher(name);
        int width = field.matches() ? Integer.parseInt(field.group(1)) : 0;
        boolean base32 = name.endsWith(":base32");
        if (width < (base32 ? 4 : 6) || width > (base32 ? 12 : 18)) {
            throw new Violation(
                    "FORMAT field {"
                            + written
                            + "} needs digits or base32, and room for a million numbers: write {X:6} to {X:18}, or {X:4:base32} to {X:12:base32}");
        }
        return new Part(base32 ? Field.X32 : Field.X, "", width);
    }

    List<Part> parts() {
        return parts;
    }

    /** The {@linkplain Field#datePart parts of a date} that it shows. */
    Set<Field> dateParts() {
        return dateParts;
    }

    static Set<Field> dateParts(List<Part> parts) {
        Set<Field> shown = EnumSet.noneOf(Field.class);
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

    private static boolean isConstant(Field datePart, Numbering numbering) {
        boolean isoWeek = datePart == Field.IYYY || datePart == Field.IW;
        return switch (numbering.per()) {
            case NONE -> false;
            case YEAR ->
                    datePart == Field.YYYY
                            || datePart == Field.EEEE
                            || (datePart == Field.CYYY && !numbering.isFiscal());
            case MONTH -> !isoWeek && datePart != Field.DD;
            case WEEK -> isoWeek;
            case DAY -> true;
        };
    }

    boolean has(Field field) {
        return fields.contains(field);
    }

    boolean scrambles() {
        return has(Field.X) || has(Field.X32);
    }

    /** Whether it has a field that release 0.2.0 does not know. */
    boolean hasLaterField() {
        return scrambles()
                || has(Field.GS1)
                || has(Field.BE97)
                || dateParts.contains(Field.CYYY)
                || dateParts.contains(Field.IYYY)
                || has(Field.IW);
    }

    /** Whether only the width of the number shows where the series ends. */
    boolean needsFixedWidth() {
        return needsFixedWidth;
    }

    /** Whether a literal character between the series and the number passes a test. */
    boolean separates(IntPredicate test) {
        int series = indexOf(Field.SERIES);
        int number = numberIndex();
        return parts.subList(Math.min(series, number), Math.max(series, number)).stream()
                .anyMatch(part -> part.text().chars().anyMatch(test));
    }

    /** The index of the first such part; -1 if there is none. */
    int indexOf(Field field) {
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i).field() == field) {
                return i;
            }
        }
        return -1;
    }

    int numberIndex() {
        return Math.max(indexOf(Field.N), Math.max(indexOf(Field.X), indexOf(Field.X32)));
    }

    /** The part that prints the number; the format must have one. */
    Part number() {
        return parts.get(numberIndex());
    }

    /** Whether {@link #text} can fail for some series or number. */
    boolean mayRefuse() {
        return needsFixedWidth || has(Field.MOD97) || has(Field.BE97) || has(Field.RF);
    }

    String text(Numbering numbering, String series, int day, long number) {
        if (has(Field.BE97)
                && has(Field.SERIES)
                && !series.chars().allMatch(CheckDigits::isDigit)) {
            throw new Violation("{be97} needs a series of digits, not \"" + series + '"');
        }
        LocalDate date = Days.date(day);
        StringBuilder text = new StringBuilder();
        int rf = -1;
        for (Part part : parts) {
            rf = part.field() == Field.RF ? text.length() : rf;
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
                        default -> padded(part.field().of(numbering, date), part.field().digits);
                    });
        }
        if (rf >= 0) {
            text.insert(rf, CheckDigits.rf(text.substring(rf)));
        }
        return text.toString();
    }

    /** MAXVALUE follows the latest format, so an earlier one may be narrower. */
    private static long fitting(long number, Part part) {
        if (number < 0 || number > part.largest()) {
            throw new Violation("the format of its period ends at " + part.largest());
        }
        return number;
    }

    /**
     * The permutation of one counter. Its tweak is the first day of the period in four bytes, see
     * {@link Days}, followed by the series in UTF-8.
     */
    Ff1 permutation(Numbering numbering, String series, int day) {
        if (numbering.secret().isNone()) {
            throw new Violation("{X} needs the sequence's secret");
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
