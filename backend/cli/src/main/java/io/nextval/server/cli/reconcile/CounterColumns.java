package io.nextval.server.cli.reconcile;

import io.nextval.server.monitoring.instruments.LogText;
import io.nextval.sql.Days;
import io.nextval.sql.Numbering;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The columns of a {@link PairFile} that select a counter, and the formatted text that may stand
 * for the number. Their cells are kept as text until the sequence is known, because a sequence
 * without counters ignores columns with these headers.
 */
public final class CounterColumns {
    private final @Nullable String seriesColumn;
    private final @Nullable String dateColumn;
    private final @Nullable String codeColumn;

    // One cell for each pair, or none if the file lacks the column.
    private final List<String> series = new ArrayList<>();
    private final List<String> dates = new ArrayList<>();
    private final List<String> codes = new ArrayList<>();

    private final Map<String, String> shared = new HashMap<>();
    private int seriesAt = -1;
    private int dateAt = -1;
    private @Nullable Dates spellings;

    // How many characters stood before and after the number in the last text.
    private int before;
    private int after;

    /** Finds a column by what the user said, or else by its usual header; -1 if there is none. */
    interface Finder {
        int find(@Nullable String said, String usual);
    }

    /** A cell that cannot be used; the message says why. */
    static final class BadCell extends Exception {
        BadCell(String message) {
            super(message);
        }
    }

    /** Each is a header or a position from 1, or null. */
    public CounterColumns(
            @Nullable String seriesColumn,
            @Nullable String dateColumn,
            @Nullable String codeColumn) {
        this.seriesColumn = seriesColumn;
        this.dateColumn = dateColumn;
        this.codeColumn = codeColumn;
    }

    @Nullable String codeColumn() {
        return codeColumn;
    }

    void choose(Finder finder) {
        seriesAt = finder.find(seriesColumn, "series");
        dateAt = finder.find(dateColumn, "on_date");
        dateAt = dateAt < 0 ? finder.find(null, "date") : dateAt;
    }

    /** Keeps the cells of the next pair. */
    void take(List<String> cells, String number) {
        take(cells, seriesAt, series);
        take(cells, dateAt, dates);
        if (codeColumn != null) {
            codes.add(number);
        }
    }

    private void take(List<String> cells, int at, List<String> to) {
        if (at >= 0) {
            to.add(shared.computeIfAbsent(at < cells.size() ? cells.get(at) : "", cell -> cell));
        }
    }

    /** Why these columns do not fit the sequence; null if they do. */
    @Nullable String problem(Numbering numbering) {
        if (numbering.series() && seriesAt < 0) {
            return "the sequence has series; name their column with --series-column";
        } else if (numbering.needsDate() && dateAt < 0) {
            return "the sequence needs each document's date; name that column with --date-column";
        } else if (!numbering.series() && seriesColumn != null) {
            return "the sequence has no series; omit --series-column";
        }
        return !numbering.needsDate() && dateColumn != null
                ? "the sequence uses no dates; omit --date-column"
                : null;
    }

    /** The pair with this index, in its counter. */
    Pair resolve(Pair pair, int index, Numbering numbering) throws BadCell {
        String name = numbering.series() ? series.get(index) : "";
        String problem = numbering.series() ? Numbering.problemOfSeries(name) : null;
        if (problem != null) {
            throw new BadCell(problem.replaceAll("\\p{Cntrl}", " "));
        }
        int day = numbering.needsDate() ? day(dates.get(index)) : Days.NONE;
        long number =
                codeColumn == null ? pair.number() : number(codes.get(index), numbering, name, day);
        return new Pair(pair.key(), number, pair.line(), name, day);
    }

    private int day(String cell) throws BadCell {
        if (spellings == null) {
            spellings = new Dates(dates);
        }
        return spellings.day(cell);
    }

    /** Where the series are; -1 if the file has none. */
    int seriesAt() {
        return seriesAt;
    }

    /** The number that the sequence prints as this text; there is at most one. */
    private long number(String code, Numbering numbering, String name, int day) throws BadCell {
        Long number = candidate(code, before, code.length() - after);
        if (number != null && code.equals(numbering.codeIfKnown(name, day, day, number))) {
            return number;
        }
        for (int from = 0; from < code.length(); from++) {
            for (int to = from + 1; (number = candidate(code, from, to)) != null; to++) {
                if (code.equals(numbering.codeIfKnown(name, day, day, number))) {
                    before = from;
                    after = code.length() - to;
                    return number;
                }
            }
        }
        throw new BadCell(
                LogText.quoted(code)
                        + " is not a text that the sequence's FORMAT gives for this series and date");
    }

    private static @Nullable Long candidate(String code, int from, int to) {
        if (from >= to
                || to > code.length()
                || !code.substring(from, to).chars().allMatch(c -> c >= '0' && c <= '9')) {
            return null;
        }
        return Cells.number(code.substring(from, to));
    }
}
