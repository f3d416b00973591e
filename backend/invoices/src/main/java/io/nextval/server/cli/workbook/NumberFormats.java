package io.nextval.server.cli.workbook;

import org.apache.poi.ss.usermodel.BuiltinFormats;
import org.apache.poi.ss.usermodel.DateUtil;
import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

import javax.xml.stream.XMLStreamException;

/** Interprets a workbook's numbers: only a cell's style shows that it is a date. One thread. */
final class NumberFormats {
    /** A spreadsheet keeps so many digits of a number. */
    private static final int DIGITS_MAX = 15;

    /** Excel allows 255 characters in a format, and 65,490 styles. */
    private static final int CODE_CHARS_MAX = 4_096;

    private static final int STYLES_MAX = 2_000_000;

    private static final MathContext KEPT = new MathContext(DIGITS_MAX);

    /** 10000-01-01 in the date system of 1900. */
    private static final double DAYS_MAX = 2_958_466;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern(" HH:mm:ss", Locale.ROOT);

    private final boolean since1904;
    private final List<Format> byStyle = new ArrayList<>();

    private record Format(boolean isDate, @Nullable LabelFormat label) {
        static final Format GENERAL = new Format(false, null);

        static Format of(int id, String code) {
            // These ids are the dates of East Asian editions, whose codes no workbook stores.
            boolean local = code.isEmpty() || code.startsWith("reserved");
            boolean isDate =
                    DateFormats.isDate(code)
                            || (code.isEmpty() && DateUtil.isInternalDateFormat(id))
                            || (local && ((id >= 27 && id <= 36) || (id >= 50 && id <= 58)));
            return new Format(isDate, LabelFormat.of(code));
        }
    }

    NumberFormats(boolean since1904) {
        this.since1904 = since1904;
    }

    /** Reads the part with the styles. */
    void read(PartReader styles) throws XMLStreamException {
        Map<Integer, Format> byId = new HashMap<>();
        while (styles.nextWithin("styleSheet")) {
            if (styles.is("numFmts")) {
                while (styles.nextWithin("numFmts")) {
                    int id = formatId(styles);
                    String code = styles.attribute("formatCode");
                    if (code.length() > CODE_CHARS_MAX) {
                        throw new TooLarge(
                                "a number format of more than " + CODE_CHARS_MAX + " characters");
                    }
                    byId.put(id, Format.of(id, code));
                    requireFew(byId.size());
                }
            } else if (styles.is("cellXfs")) {
                while (styles.nextWithin("cellXfs")) {
                    if (styles.is("xf")) {
                        byStyle.add(byId.computeIfAbsent(formatId(styles), NumberFormats::builtIn));
                        requireFew(byStyle.size());
                    }
                }
            }
        }
    }

    private static void requireFew(int styles) {
        if (styles > STYLES_MAX) {
            throw new TooLarge("more than " + STYLES_MAX + " styles");
        }
    }

    private static int formatId(PartReader styles) {
        String id = styles.attribute("numFmtId");
        return id.isEmpty() ? 0 : Integer.parseInt(id);
    }

    private static Format builtIn(int id) {
        return Format.of(id, Objects.requireNonNullElse(BuiltinFormats.getBuiltinFormat(id), ""));
    }

    /** The cell for a stored number. */
    Cell cell(String stored, int style) {
        Format format = style >= 0 && style < byStyle.size() ? byStyle.get(style) : Format.GENERAL;
        if (stored.length() > CODE_CHARS_MAX) {
            throw new TooLarge("a number of more than " + CODE_CHARS_MAX + " digits");
        }
        BigDecimal exact = new BigDecimal(stored.strip());
        double value = exact.doubleValue();
        // A value below 1 is a time without a day, or a formula that refers to an empty cell.
        if (format.isDate() && value >= 1 && value < DAYS_MAX) {
            return date(DateUtil.getLocalDateTime(value, since1904));
        }
        BigDecimal number = exact.round(KEPT).stripTrailingZeros();
        if (number.precision() - number.scale() > DIGITS_MAX) {
            return Cell.unusable(
                    exact.toString(),
                    "has a number of more than 15 digits, which a spreadsheet rounds; export the column again, as text");
        } else if (number.scale() > 0) {
            // With three decimals, 1.234 would look like a number with a thousands separator.
            return Cell.of(number + (number.scale() == 3 ? "0" : ""));
        }
        String digits = number.toPlainString();
        LabelFormat label = format.label();
        return new Cell(digits, label == null || value < 0 ? digits : label.apply(digits), null);
    }

    private static Cell date(LocalDateTime time) {
        return Cell.of(
                time.toLocalDate()
                        + (time.toLocalTime().equals(LocalTime.MIDNIGHT) ? "" : TIME.format(time)));
    }
}
