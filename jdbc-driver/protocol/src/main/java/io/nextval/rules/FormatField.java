package io.nextval.rules;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.time.LocalDate;
import java.time.temporal.IsoFields;
import java.util.Locale;

/** The kinds of the parts of a FORMAT. Most have the name that a format writes in braces. */
public enum FormatField {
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

    private final int digits;

    FormatField(int digits) {
        this.digits = digits;
    }

    /** The field that is written as just this name, in any case; null if there is none. */
    static @Nullable FormatField named(String name) {
        if (name.chars().anyMatch(c -> c > 0x7F)) {
            return null; // some letters of other scripts have an ASCII capital
        }
        String capitals = name.toUpperCase(Locale.ROOT);
        for (FormatField field : values()) {
            if (field != LITERAL && !field.isScrambled() && field.name().equals(capitals)) {
                return field;
            }
        }
        return null;
    }

    /** How many digits it always prints; 0 if that varies. */
    public int digits() {
        return digits;
    }

    public boolean isNumber() {
        return this == N || isScrambled();
    }

    public boolean isScrambled() {
        return this == X || this == X32;
    }

    /** The field with all digits of the same part of a date; null if it shows no date. */
    public @Nullable FormatField datePart() {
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
    public int of(PeriodCalendar calendar, LocalDate date) {
        int whole =
                switch (requireNonNull(datePart())) {
                    case YYYY -> calendar.fiscalYear(date);
                    case EEEE -> calendar.fiscalYear(date) + (calendar.isFiscal() ? 1 : 0);
                    case CYYY -> date.getYear();
                    case IYYY -> date.get(IsoFields.WEEK_BASED_YEAR);
                    case IW -> date.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
                    case MM -> date.getMonthValue();
                    default -> date.getDayOfMonth();
                };
        return digits == 2 ? whole % 100 : whole;
    }
}
