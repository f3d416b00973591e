package io.nextval.server.cli.documents.cells;

import io.nextval.server.instruments.LogText;
import io.nextval.sql.model.Days;

import org.jspecify.annotations.Nullable;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.TextStyle;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads one column of dates, in any spelling that can mean only one day. */
public final class Dates {
    private static final Pattern TIME =
            Pattern.compile(
                    "(?i)(?:,? | at |T)(?<hour>[01]?\\d|2[0-3]):(?<minute>[0-5]\\d)(?::(?<second>[0-5]\\d)(?:[.,]\\d+)?)?"
                            + "(?: ?(?<half>[AP])\\.?M\\.?)?(?: ?(?<offset>Z|UTC|GMT|[+-]\\d\\d(?::?\\d\\d)?))?$");
    private static final Pattern SPACES = Pattern.compile("\\h+");

    /** pgjdbc writes a date with the offset of its JVM, which does not change it. */
    private static final Pattern YEAR_FIRST =
            Pattern.compile(
                    "(\\d{4})[-/. 年]+(\\d\\d?|\\p{L}+)[-/. 月]+(\\d\\d?)[.日]?(?: ?[+-]\\d\\d(?::\\d\\d){0,2})?");

    private static final Pattern COMPACT = Pattern.compile("(\\d{4})(\\d\\d)(\\d\\d)");
    private static final Pattern YEAR_LAST =
            Pattern.compile("(\\d\\d?)([-/. ]) ?(\\d\\d?)\\2 ?(\\d{4})");

    private static final String WEEKDAY = "(?:\\p{L}+\\.?,? )?";
    private static final String DAY = "(?<day>\\d\\d?)(?:st|nd|rd|th|er)?";
    private static final String MONTH = "(?<month>\\p{L}{3,})";
    private static final String YEAR = "(?<year>\\d{4})";
    private static final List<Pattern> NAMED =
            List.of(
                    Pattern.compile(
                            WEEKDAY + DAY + "[-/. ]*(?:de )?" + MONTH + "[-/., ]*(?:de )?" + YEAR),
                    Pattern.compile(WEEKDAY + MONTH + "[-/. ]+" + DAY + "[-/, ]+" + YEAR));

    private static final Map<String, Integer> MONTHS = months();
    private static final int CACHED_MAX = 10_000;

    /** The separators for which a cell proves that the day, or the month, comes first. */
    private final Set<String> dayFirst = new HashSet<>();

    private final Set<String> monthFirst = new HashSet<>();

    /** Many rows have the same date. */
    private final Set<String> seen = new HashSet<>();

    private final Map<String, Integer> known = new HashMap<>();

    private final ShortYears shortYears = new ShortYears();
    private final String zone;

    /**
     * @param zone gives a timestamp with an offset its day; empty to take the day as it is written
     */
    public Dates(String zone) {
        this.zone = zone;
    }

    /**
     * Learns from a cell in which order the column has day and month. Call it for all cells first.
     *
     * @param fitsCode whether the row's code is one of a given day
     */
    public void observe(String cell, IntPredicate fitsCode) {
        if (seen.size() == CACHED_MAX) {
            seen.clear();
        }
        if (!seen.add(cell)) {
            return;
        }
        String text = withoutTime(cell);
        shortYears.observe(text, fitsCode);
        Matcher parts = YEAR_LAST.matcher(text);
        if (parts.matches()) {
            Integer byDay = day(parts.group(4), parts.group(3), parts.group(1));
            Integer byMonth = day(parts.group(4), parts.group(1), parts.group(3));
            if ((byDay == null) != (byMonth == null)) {
                (byDay == null ? monthFirst : dayFirst).add(parts.group(2));
            }
        }
    }

    /** No name means different months in two of these languages. */
    private static Map<String, Integer> months() {
        Map<String, Integer> months = new HashMap<>(Map.of("sept", 9, "mrz", 3));
        for (String language : List.of("en", "de", "fr", "es", "it", "nl", "pt")) {
            for (Month month : Month.values()) {
                for (TextStyle style :
                        List.of(TextStyle.FULL, TextStyle.SHORT, TextStyle.SHORT_STANDALONE)) {
                    String name = month.getDisplayName(style, Locale.forLanguageTag(language));
                    months.put(name.toLowerCase(Locale.ROOT).replace(".", ""), month.getValue());
                }
            }
        }
        return Map.copyOf(months);
    }

    private static Matcher time(String cell) {
        return TIME.matcher(SPACES.matcher(cell).replaceAll(" ").strip());
    }

    public static String withoutTime(String cell) {
        return cell.isEmpty() ? cell : time(cell).replaceFirst("");
    }

    /** The date in a cell of the column; see {@link Days}. */
    public int day(String cell) throws BadCell {
        Integer day = known.get(cell);
        if (day == null) {
            day = parse(cell);
            if (known.size() < CACHED_MAX) {
                known.put(cell, day);
            }
        }
        return day;
    }

    private int parse(String cell) throws BadCell {
        String text = withoutTime(cell);
        Matcher parts = YEAR_LAST.matcher(text);
        Integer day = parts.matches() ? yearLast(cell, parts) : otherSpelling(text);
        day = day == null ? shortYear(cell, text) : day;
        if (day == null) {
            throw invalid(
                    cell,
                    "; write a day of the calendar with a year of four digits, as in 2026-03-31");
        }
        Matcher time = time(cell);
        return !zone.isEmpty() && time.find() && time.group("offset") != null
                ? inZone(cell, day, time)
                : day;
    }

    /** The day of an instant in the zone. Midnight is how programs write a bare date. */
    private int inZone(String cell, int day, Matcher time) throws BadCell {
        int hour = Integer.parseInt(time.group("hour"));
        String half = time.group("half");
        LocalTime at =
                LocalTime.of(
                        half == null ? hour : hour % 12 + (half.equalsIgnoreCase("P") ? 12 : 0),
                        Integer.parseInt(time.group("minute")),
                        Integer.parseInt(Objects.requireNonNullElse(time.group("second"), "0")));
        try {
            ZonedDateTime written =
                    Days.date(day)
                            .atTime(at)
                            .atZone(ZoneId.of(time.group("offset").toUpperCase(Locale.ROOT)));
            return at.equals(LocalTime.MIDNIGHT)
                    ? day
                    : Days.of(written.withZoneSameInstant(ZoneId.of(zone)).toLocalDate());
        } catch (DateTimeException e) {
            throw invalid(cell, " in the time zone " + zone + "; export it without a time");
        }
    }

    private @Nullable Integer yearLast(String cell, Matcher parts) throws BadCell {
        Integer byDay = day(parts.group(4), parts.group(3), parts.group(1));
        Integer byMonth = day(parts.group(4), parts.group(1), parts.group(3));
        if (byDay == null || byMonth == null || byDay.equals(byMonth)) {
            return byDay == null ? byMonth : byDay;
        }
        boolean days = dayFirst.contains(parts.group(2));
        if (days == monthFirst.contains(parts.group(2))) {
            throw invalid(
                    cell,
                    ": it may mean "
                            + Days.text(byDay)
                            + " or "
                            + Days.text(byMonth)
                            + ", and the other rows do not show which; write the year first");
        }
        return days ? byDay : byMonth;
    }

    private @Nullable Integer shortYear(String cell, String text) throws BadCell {
        SortedSet<Integer> days = shortYears.days(text);
        if (days.size() > 1) {
            throw invalid(
                    cell,
                    ": it may mean "
                            + days.stream().map(Days::text).collect(Collectors.joining(" or "))
                            + ", and neither the codes nor the other rows show which; write a year of four digits first, as in 2026-03-31");
        }
        return days.isEmpty() ? null : days.first();
    }

    private static @Nullable Integer otherSpelling(String text) {
        for (Pattern pattern : List.of(YEAR_FIRST, COMPACT)) {
            Matcher parts = pattern.matcher(text);
            if (parts.matches()) {
                return day(parts.group(1), parts.group(2), parts.group(3));
            }
        }
        for (Pattern pattern : NAMED) {
            Matcher parts = pattern.matcher(text);
            if (parts.matches()) {
                return day(parts.group("year"), parts.group("month"), parts.group("day"));
            }
        }
        return null;
    }

    /** Null if no document can have this date. */
    static @Nullable Integer day(String year, String month, String day) {
        int number =
                Character.isDigit(month.charAt(0))
                        ? Integer.parseInt(month)
                        : MONTHS.getOrDefault(month.toLowerCase(Locale.ROOT), 0);
        try {
            int found =
                    Days.of(LocalDate.of(Integer.parseInt(year), number, Integer.parseInt(day)));
            return found >= Days.MIN && found <= Days.MAX ? found : null;
        } catch (DateTimeException noSuchDay) {
            return null;
        }
    }

    private static BadCell invalid(String cell, String rest) {
        return new BadCell(LogText.quoted(cell) + " is not a valid date" + rest);
    }
}
