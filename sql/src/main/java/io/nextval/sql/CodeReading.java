package io.nextval.sql;

import io.nextval.sql.CodeFormat.Field;
import io.nextval.sql.CodeFormat.Part;

import org.jspecify.annotations.Nullable;

import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * What the text of a number says: the inverse of {@link Numbering#code}. Uses no clock, so the
 * state machine may call it.
 *
 * @param series empty if the sequence has none
 * @param days for each century that fits, the first date that gives the text, ascending. Only
 *     {@link Days#NONE} if the text has no date
 */
public record CodeReading(String series, List<Integer> days, long number) {
    /** No format gives a longer text. */
    public static final int CHARS_MAX = 512;

    private static final int DIGITS_MAX = 19;
    private static final int LEAP_YEAR = 2000;

    /**
     * Reads a text.
     *
     * @param series the series that the text must have; empty to take it from the text
     * @return null if the sequence gives no number this text
     */
    public static @Nullable CodeReading of(Numbering numbering, String series, String code) {
        if (!numbering.format().isEmpty()) {
            return code.length() > CHARS_MAX
                    ? null
                    : new Search(numbering, series, code).from(0, 0);
        }
        Long number = number(code);
        return number == null || !number.toString().equals(code)
                ? null
                : new CodeReading(series, List.of(Days.NONE), number);
    }

    /** The date among {@link #days} that is closest to another one. */
    public int dayNearest(int day) {
        return Collections.min(days, Comparator.comparingInt(one -> Math.abs(one - day)));
    }

    private static @Nullable Long number(String digits) {
        try {
            return Long.valueOf(digits);
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** Tries the lengths of the series and the number, and keeps the split that prints the text. */
    private static final class Search {
        private final Numbering numbering;
        private final CodeFormat format;
        private final String series;
        private final String code;
        private final Map<Field, String> fields = new EnumMap<>(Field.class);

        Search(Numbering numbering, String series, String code) {
            this.numbering = numbering;
            this.format = CodeFormat.of(numbering.format());
            this.series = series;
            this.code = code;
        }

        @Nullable CodeReading from(int index, int at) {
            if (index == format.parts().size()) {
                return at == code.length() ? verified() : null;
            }
            Part part = format.parts().get(index);
            if (part.field() == Field.LITERAL
                    || (part.field() == Field.SERIES && !series.isEmpty())) {
                String text = part.field() == Field.LITERAL ? part.text() : series;
                return code.startsWith(text, at) ? from(index + 1, at + text.length()) : null;
            }
            int shortest =
                    switch (part.field()) {
                        case N, SERIES, LUHN -> part.width();
                        case YYYY, EEEE -> 4;
                        default -> 2;
                    };
            int longest =
                    switch (part.field()) {
                        case N -> DIGITS_MAX;
                        case SERIES -> Numbering.SERIES_BYTES_MAX;
                        default -> shortest;
                    };
            for (int end = at + shortest; end <= Math.min(at + longest, code.length()); end++) {
                String text = code.substring(at, end);
                if (part.field() == Field.SERIES
                        || text.chars().allMatch(c -> c >= '0' && c <= '9')) {
                    fields.put(part.field(), text);
                    CodeReading found = from(index + 1, end);
                    if (found != null) {
                        return found;
                    }
                }
            }
            return null;
        }

        private @Nullable CodeReading verified() {
            String name = fields.getOrDefault(Field.SERIES, series);
            Long number = CodeReading.number(fields.getOrDefault(Field.N, ""));
            List<Integer> days = format.hasDate() ? days() : List.of(Days.NONE);
            try {
                return number != null
                                && !days.isEmpty()
                                && (name.isEmpty() || Numbering.problemOfSeries(name) == null)
                                && format.text(numbering, name, days.get(0), number).equals(code)
                        ? new CodeReading(name, days, number)
                        : null;
            } catch (CodeFormat.Violation e) {
                return null;
            }
        }

        private List<Integer> days() {
            int span = numbering.startMonth() == 1 ? 0 : 1;
            int whole =
                    fields.containsKey(Field.EEEE)
                            ? value(Field.EEEE, 0) - span
                            : value(Field.YYYY, LEAP_YEAR);
            int inCentury = value(Field.YY, value(Field.EE, 0) - span);
            boolean ambiguous =
                    !fields.containsKey(Field.YYYY)
                            && !fields.containsKey(Field.EEEE)
                            && (fields.containsKey(Field.YY) || fields.containsKey(Field.EE));
            List<Integer> days = new ArrayList<>();
            for (int year = ambiguous ? 900 + inCentury : whole;
                    year <= (ambiguous ? 9998 : whole);
                    year += 100) {
                int day = firstDay(year);
                if (day != Days.NONE) {
                    days.add(day);
                }
            }
            return days;
        }

        /** The first date of a fiscal year that has the text's month and day. */
        private int firstDay(int fiscalYear) {
            for (int i = 0; i < 12; i++) {
                YearMonth month = YearMonth.of(fiscalYear, numbering.startMonth()).plusMonths(i);
                int date = value(Field.DD, 1);
                if (value(Field.MM, month.getMonthValue()) == month.getMonthValue()
                        && month.isValidDay(date)) {
                    int day = Days.of(month.atDay(date));
                    if (day >= Days.MIN && day <= Days.MAX) {
                        return day;
                    }
                }
            }
            return Days.NONE;
        }

        private int value(Field field, int otherwise) {
            String digits = fields.get(field);
            return digits == null ? otherwise : Integer.parseInt(digits);
        }
    }
}
