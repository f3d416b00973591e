package io.nextval.server.cli.documents.source;

import io.nextval.server.cli.documents.ForeignRow;
import io.nextval.server.cli.documents.KnownNames;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.RowMarks;
import io.nextval.server.cli.documents.cells.BadCell;
import io.nextval.server.cli.documents.cells.Dates;
import io.nextval.server.cli.documents.cells.Padding;
import io.nextval.server.cli.documents.cells.Spelling;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.instruments.LogText;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.CodeReading;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Turns the rows of a {@link SourceRows} into documents of one sequence. One thread. */
final class DocumentCells {

    // The positions in a row.
    private static final int KEY = 0;
    private static final int NUMBER = 1;
    private static final int SERIES = 2;
    private static final int DATE = 3;
    private static final int STATE = 4;
    private static final int REASON = 5;
    private static final int LINE = 6;
    private static final int ROW_KEY = 7;
    private static final int MARKS = 8;

    private static final String DEFAULT_REASON = "void in the application";

    private final Numbering numbering;
    private final boolean needsDate;
    private final Header header;
    private final Dates dates;
    private final KnownNames known;
    private final String source;
    private final int sourceIndex;
    private final @Nullable DescribedTable table;
    private final boolean lineItems;
    private final Spelling seriesSpelling = new Spelling("series");
    private final Spelling keySpelling = new Spelling("key");
    private final int today = Days.of(LocalDate.now(ZoneOffset.UTC));
    private long unreadDates;
    private String firstUnreadDate = "";

    DocumentCells(
            Numbering numbering,
            Header header,
            Dates dates,
            KnownNames known,
            String source,
            int sourceIndex,
            @Nullable DescribedTable table,
            boolean lineItems) {
        this.numbering = numbering;
        this.needsDate = numbering.needsDate();
        this.header = header;
        this.dates = dates;
        this.known = known;
        this.source = source;
        this.sourceIndex = sourceIndex;
        this.table = table;
        this.lineItems = lineItems;
    }

    /** The row, as messages name it. */
    String where(List<String> row) {
        return NumberedDocument.where(source, Long.parseLong(row.get(LINE)), marks(row).label());
    }

    private RowMarks marks(List<String> row) {
        return RowMarks.of(row.subList(MARKS, MARKS + RowMarks.CELLS), sourceIndex, lineItems);
    }

    /** A column that the user has not named may have no dates, which alone refuses no source. */
    private int statedDay(List<String> row) throws BadCell {
        if (table != null && row.get(DATE).isEmpty()) {
            return Days.NONE; // its text gives its counter
        }
        try {
            return needsDate && header.date >= 0 ? dates.day(row.get(DATE)) : Days.NONE;
        } catch (BadCell e) {
            if (!header.isDateGuessed || header.requiresDate(numbering)) {
                throw e;
            } else if (unreadDates++ == 0) {
                firstUnreadDate = where(row) + ": " + e.getMessage();
            }
            return Days.NONE;
        }
    }

    /** Whether the key column has the id of a row that the numbering has drawn a number for. */
    boolean hasRowId(List<String> row) {
        return known.isRowId(row.get(KEY));
    }

    void observeSeries(List<String> row) {
        seriesSpelling.observe(row.get(SERIES), known::hasSeries);
    }

    /** A key is known only with its series, so all series are observed first. */
    void observeKey(List<String> row) throws BadCell {
        if (!Spelling.isCanonical(row.get(KEY))) {
            String given = series(row, true);
            CodeReading reading =
                    numbering.series() && given.isEmpty()
                            ? respelledReading(row, given, Days.NONE)
                            : null;
            String series = reading == null ? given : reading.series();
            keySpelling.observe(row.get(KEY), key -> known.hasKey(series, key));
        }
    }

    /** Empty if the sequence has no series, or if the code decides. */
    private String series(List<String> row, boolean respells) throws BadCell {
        if (!numbering.series()) {
            return "";
        }
        String series =
                respells
                        ? withKnownAccents(seriesSpelling.read(row.get(SERIES), known::hasSeries))
                        : row.get(SERIES);
        String problem =
                header.isCode && series.isEmpty() && numbering.printsSeries()
                        ? null
                        : Numbering.problemOfSeries(series);
        if (problem != null) {
            throw new BadCell(problem.replaceAll("\\p{Cntrl}", " "));
        }
        return series;
    }

    /**
     * An export may compose or decompose accents. Only a series that the sequence has shows that.
     */
    private String withKnownAccents(String series) {
        return known.hasSeries(series)
                ? series
                : accentForms(series).filter(known::hasSeries).findFirst().orElse(series);
    }

    private static Stream<String> accentForms(String text) {
        return Stream.of(Normalizer.Form.NFC, Normalizer.Form.NFD)
                .map(form -> Normalizer.normalize(text, form))
                .filter(other -> !other.equals(text));
    }

    /** As {@link #reading}, but the text may have its accents in another form. */
    private @Nullable CodeReading respelledReading(List<String> row, String series, int day) {
        CodeReading asWritten = reading(row.get(NUMBER), series, day);
        Predicate<CodeReading> isKnown =
                each -> each != null && (!numbering.series() || known.hasSeries(each.series()));
        return asWritten != null && isKnown.test(asWritten)
                ? asWritten
                : accentForms(row.get(NUMBER))
                        .map(code -> reading(code, series, day))
                        .filter(isKnown)
                        .findFirst()
                        .orElse(asWritten);
    }

    /** Null if the sequence gives no number the row's text. */
    private @Nullable CodeReading reading(String code, String series, int day) {
        if (!header.isCode) {
            return new CodeReading(series, day, Long.parseLong(code), "");
        }
        int near = day == Days.NONE ? today : day;
        CodeReading reading = CodeReading.nearest(numbering, series, Padding.strip(code), near);
        return reading != null ? reading : CodeReading.nearest(numbering, series, code, near);
    }

    void read(List<String> row, boolean respells, boolean dateMustFit, Documents.Sink to)
            throws BadCell {
        String series = series(row, respells);
        int stated = statedDay(row);
        CodeReading reading =
                respells
                        ? respelledReading(row, series, stated)
                        : reading(row.get(NUMBER), series, stated);
        if (reading == null) {
            if (passForeign(row, series, stated, to)) {
                return;
            }
            throw new BadCell(
                    LogText.quoted(row.get(NUMBER))
                            + " is not a text that the sequence's FORMAT gives"
                            + (series.isEmpty() ? "" : " for series " + LogText.quoted(series))
                            + ". Keep the row, or its number can be issued again. "
                            + (dateMustFit
                                    ? "If the cluster lacks a newer FORMAT, run its ALTER SEQUENCE first"
                                    : "If the FORMAT is newer than the dump or the surviving logs, write its ALTER SEQUENCE statement to a file, and add --changes FILE")
                            + ". Correct the text if it is mistyped, or name it with --placeholder if it marks a draft. For an export of bare numbers, use --number-column");
        }
        // If the date gives another text, the text decides: a retry may have stored a later date.
        boolean fits =
                header.isCode
                        && stated != Days.NONE
                        && reading.text()
                                .equals(
                                        numbering.codeIfKnown(
                                                reading.series(),
                                                stated,
                                                stated,
                                                reading.number()));
        if (dateMustFit && header.isCode && stated != Days.NONE && !fits) {
            throw new BadCell(
                    LogText.quoted(reading.text())
                            + " is not a text that the sequence's FORMAT gives on "
                            + Days.text(stated)
                            + "; correct the date");
        }
        String key =
                respells
                        ? keySpelling.read(
                                row.get(KEY), text -> known.hasKey(reading.series(), text))
                        : row.get(KEY);
        Account.State state = Account.State.valueOf(row.get(STATE));
        String reason =
                state != Account.State.VOID
                        ? ""
                        : row.get(REASON).isBlank()
                                ? DEFAULT_REASON
                                : row.get(REASON).stripTrailing();
        to.document(
                new NumberedDocument(
                        limited("key", key, CommandLimits.KEY_BYTES_MAX),
                        reading.number(),
                        Long.parseLong(row.get(LINE)),
                        reading.series(),
                        fits ? stated : reading.day(),
                        stated,
                        reading.text(),
                        state,
                        limited("reason", reason, CommandLimits.REASON_BYTES_MAX),
                        source,
                        marks(row),
                        "",
                        row.get(ROW_KEY),
                        NumberedDocument.EXPORT));
    }

    private boolean passForeign(List<String> row, String series, int day, Documents.Sink to) {
        if (table == null) {
            return to.foreignCode(where(row), series, day, row.get(NUMBER), row.get(KEY));
        }
        String rowKey = row.get(ROW_KEY);
        return to.foreignRow(
                new ForeignRow(
                        where(row),
                        series,
                        day,
                        row.get(NUMBER),
                        row.get(KEY),
                        rowKey,
                        table.hasKeyColumn() && rowKey.isEmpty(),
                        NumberedDocument.EXPORT));
    }

    private static String limited(String what, String text, int bytesMax) throws BadCell {
        if (text.getBytes(StandardCharsets.UTF_8).length > bytesMax) {
            throw new BadCell("the " + what + " has more than " + bytesMax + " bytes");
        }
        return text;
    }

    List<String> warnings() {
        Stream<String> unread =
                unreadDates == 0
                        ? Stream.empty()
                        : Stream.of(
                                "warning: rows that count as undated, because the column "
                                        + LogText.quoted(header.names.get(header.date))
                                        + " has no readable date: "
                                        + unreadDates
                                        + ". The first is "
                                        + firstUnreadDate);
        return Stream.of(
                        seriesSpelling.warnings(source).stream(),
                        keySpelling.warnings(source).stream(),
                        unread)
                .flatMap(lines -> lines)
                .toList();
    }
}
