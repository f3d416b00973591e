package io.nextval.sql.model;

import static java.util.Objects.requireNonNull;

import io.nextval.rules.FormatField;
import io.nextval.rules.FormatPart;
import io.nextval.rules.FormatViolation;

import org.jspecify.annotations.Nullable;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;

/**
 * The series, date and number parsed from a code: the inverse of {@link Numbering#code}. A text
 * with a year of two digits has one reading for each century. Uses no clock, so the state machine
 * may call it.
 *
 * @param series empty if the sequence has none
 * @param day the first date that gives the text; {@link Days#NONE} if the text has no date
 * @param text as the sequence prints it. Base32 may have been given in lower case, or with I, L or
 *     O
 */
public record CodeReading(String series, int day, long number, String text) {
    /** No format gives a longer text. */
    public static final int CHARS_MAX = 512;

    private static final int DIGITS_MAX = 19;
    private static final int LEAP_YEAR = 2000;

    /** So many years have every combination of a week and a date. */
    private static final int CALENDAR_YEARS = 28;

    private static final List<FormatField> YEARS =
            List.of(
                    FormatField.YYYY,
                    FormatField.EEEE,
                    FormatField.CYYY,
                    FormatField.IYYY,
                    FormatField.YY,
                    FormatField.EE,
                    FormatField.CY,
                    FormatField.IY);

    /**
     * The reading whose date is closest to another one.
     *
     * @param series the series that the text must have; empty to take it from the text
     * @return null if the sequence gives no number this text
     */
    public static @Nullable CodeReading nearest(
            Numbering numbering, String series, String code, int day) {
        if (numbering.format().isEmpty()) {
            Long number = number(code);
            return number == null || !number.toString().equals(code)
                    ? null
                    : new CodeReading(series, Days.NONE, number, code);
        }
        int year = Days.date(day).getYear();
        List<Candidate> candidates = candidates(numbering, series, code);
        candidates.sort(Comparator.comparingInt(candidate -> Math.abs(candidate.year() - year)));
        for (Candidate candidate : candidates) {
            CodeReading reading = candidate.read((name, first) -> true);
            if (reading != null) {
                return reading;
            }
        }
        return null;
    }

    /** The readings of a formatted text whose series and date pass a test. */
    public static List<CodeReading> all(
            Numbering numbering, String series, String code, BiPredicate<String, Integer> wanted) {
        return candidates(numbering, series, code).stream()
                .map(candidate -> candidate.read(wanted))
                .filter(Objects::nonNull)
                .toList();
    }

    private static List<Candidate> candidates(Numbering numbering, String series, String code) {
        List<Candidate> candidates = new ArrayList<>();
        if (code.length() <= CHARS_MAX) {
            for (String format : new LinkedHashSet<>(numbering.formats())) {
                new Splitter(numbering, format, series, code, candidates).from(0, 0);
            }
        }
        return candidates;
    }

    private static @Nullable Long number(String digits) {
        try {
            return Long.valueOf(digits);
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** Tries the lengths of the series and the number. */
    private static final class Splitter {
        private final Numbering numbering;
        private final String format;
        private final List<FormatPart> parts;
        private final String series;
        private final String code;
        private final List<Candidate> found;
        private final Map<FormatField, String> fields = new EnumMap<>(FormatField.class);
        private int numberAt;

        Splitter(
                Numbering numbering,
                String format,
                String series,
                String code,
                List<Candidate> found) {
            this.numbering = numbering;
            this.format = format;
            this.parts = CodeFormat.of(format).parts();
            this.series = series;
            this.code = code;
            this.found = found;
        }

        void from(int index, int at) {
            if (index == parts.size()) {
                if (at == code.length()) {
                    addYears();
                }
                return;
            }
            FormatPart part = parts.get(index);
            FormatField field = part.field();
            if (field == FormatField.LITERAL
                    || (field == FormatField.SERIES && !series.isEmpty())) {
                String text = field == FormatField.LITERAL ? part.text() : series;
                if (code.startsWith(text, at)) {
                    from(index + 1, at + text.length());
                }
                return;
            }
            int shortest = field.digits() == 0 ? part.width() : field.digits();
            int longest =
                    field == FormatField.SERIES
                            ? Numbering.SERIES_BYTES_MAX
                            : field == FormatField.N && !CodeFormat.of(format).needsFixedWidth()
                                    ? DIGITS_MAX
                                    : shortest;
            numberAt = field.isNumber() ? at : numberAt;
            for (int end = at + shortest; end <= Math.min(at + longest, code.length()); end++) {
                String text =
                        field == FormatField.X32
                                ? base32(code.substring(at, end))
                                : code.substring(at, end);
                if (field == FormatField.SERIES || hasOnlyDigits(field, text)) {
                    fields.put(field, text);
                    from(index + 1, end);
                }
            }
        }

        private static boolean hasOnlyDigits(FormatField field, String text) {
            for (int i = 0; i < text.length(); i++) {
                char c = text.charAt(i);
                if (field == FormatField.X32
                        ? CodeFormat.BASE32.indexOf(c) < 0
                        : !CheckDigits.isDigit(c)) {
                    return false;
                }
            }
            return true;
        }

        /** The most informative field that has a year; null if there is none. */
        private @Nullable FormatField yearField() {
            for (FormatField year : YEARS) {
                if (fields.containsKey(year)) {
                    return year;
                }
            }
            return null;
        }

        /** Crockford's alphabet ignores case, and reads letters that resemble digits as those. */
        private static String base32(String typed) {
            StringBuilder text = new StringBuilder();
            typed.chars()
                    .map(c -> c >= 'a' && c <= 'z' ? c - 'a' + 'A' : c)
                    .forEach(
                            c ->
                                    text.append(
                                            c == 'O'
                                                    ? '0'
                                                    : c == 'I' || c == 'L' ? '1' : (char) c));
            return text.toString();
        }

        private void addYears() {
            String base32 = fields.get(FormatField.X32);
            Split split =
                    new Split(
                            numbering,
                            format,
                            fields.getOrDefault(FormatField.SERIES, series),
                            new EnumMap<>(fields),
                            base32 == null
                                    ? code
                                    : code.substring(0, numberAt)
                                            + base32
                                            + code.substring(numberAt + base32.length()));
            FormatField named = yearField();
            if (named == null) {
                for (int i = 0;
                        i < (fields.containsKey(FormatField.IW) ? CALENDAR_YEARS : 1);
                        i++) {
                    found.add(new Candidate(split, FormatField.CYYY, LEAP_YEAR + i));
                }
            } else if (named.digits() == 4) {
                found.add(new Candidate(split, named, split.value(named)));
            } else {
                for (int year = 900 + split.value(named); year <= 9999; year += 100) {
                    found.add(new Candidate(split, requireNonNull(named.datePart()), year));
                }
            }
        }
    }

    /** A text, divided into the fields of one format. */
    private record Split(
            Numbering numbering,
            String format,
            String series,
            Map<FormatField, String> fields,
            String text) {
        int value(FormatField field) {
            return Integer.parseInt(requireNonNull(fields.get(field)));
        }

        /** For how many days from this date on a field of the text differs; 0 if none does. */
        int daysToSkip(LocalDate date) {
            int skip = 0;
            for (FormatField field : fields.keySet()) {
                if (field.datePart() != null
                        && field.of(numbering.calendar(), date) != value(field)) {
                    skip =
                            Math.max(
                                    skip,
                                    field == FormatField.MM
                                            ? date.lengthOfMonth() - date.getDayOfMonth() + 1
                                            : field == FormatField.IW
                                                    ? 8 - date.getDayOfWeek().getValue()
                                                    : 1);
                }
            }
            return skip;
        }

        @Nullable Long number(CodeFormat parsed, int day) {
            FormatField field = parsed.number().field();
            String digits = requireNonNull(fields.get(field));
            if (field == FormatField.N) {
                return CodeReading.number(digits);
            }
            long scrambled = 0;
            for (int i = 0; i < digits.length(); i++) {
                scrambled =
                        scrambled * parsed.number().radix()
                                + CodeFormat.BASE32.indexOf(digits.charAt(i));
            }
            return parsed.permutation(numbering, series, day).decrypt(scrambled);
        }
    }

    /** A split in one year of the given kind. It holds if the format prints the text again. */
    private record Candidate(Split split, FormatField kind, int year) {
        @Nullable CodeReading read(BiPredicate<String, Integer> wanted) {
            Numbering numbering = split.numbering();
            CodeFormat format = CodeFormat.of(split.format());
            String series = split.series();
            int day = format.dateParts().isEmpty() ? Days.NONE : firstDay();
            if ((day == Days.NONE && !format.dateParts().isEmpty())
                    || !numbering.formatOn(day).equals(split.format())
                    || (!series.isEmpty() && Numbering.problemOfSeries(series) != null)
                    || !wanted.test(series, day)) {
                return null;
            }
            try {
                Long number = split.number(format, day);
                return number != null
                                && format.text(numbering, series, day, number).equals(split.text())
                        ? new CodeReading(series, day, number, split.text())
                        : null;
            } catch (FormatViolation e) {
                return null;
            }
        }

        private int firstDay() {
            int last = Math.min(Days.MAX, start(year + 1) - 1);
            for (int day = Math.max(Days.MIN, start(year)); day <= last; ) {
                int skip = split.daysToSkip(Days.date(day));
                if (skip == 0) {
                    return day;
                }
                day += skip;
            }
            return Days.NONE;
        }

        private int start(int ofYear) {
            Numbering numbering = split.numbering();
            return Days.of(
                    switch (kind) {
                        case YYYY -> numbering.calendar().yearStart(ofYear);
                        case EEEE ->
                                numbering
                                        .calendar()
                                        .yearStart(ofYear - (numbering.isFiscal() ? 1 : 0));
                        case IYYY -> LocalDate.of(ofYear, 1, 4).with(DayOfWeek.MONDAY);
                        default -> LocalDate.of(ofYear, 1, 1);
                    });
        }
    }
}
