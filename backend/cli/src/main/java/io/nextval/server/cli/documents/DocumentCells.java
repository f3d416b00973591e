package io.nextval.server.cli.documents;

import io.nextval.server.command.CommandLimits;
import io.nextval.server.monitoring.instruments.LogText;
import io.nextval.server.state.view.Account;
import io.nextval.sql.CodeReading;
import io.nextval.sql.Days;
import io.nextval.sql.Numbering;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;

/** Turns the cells of a row into a {@link Document} of one sequence. One thread. */
final class DocumentCells {
    /** The positions in a row of cells. */
    static final int KEY = 0;

    static final int NUMBER = 1;
    static final int SERIES = 2;
    static final int DATE = 3;
    static final int STATE = 4;
    static final int REASON = 5;
    static final int LINE = 6;

    private static final String DEFAULT_REASON = "void in the application";

    private final Numbering numbering;
    private final boolean isCode;
    private final @Nullable Dates dates;
    private final boolean datesMustFit;
    private final String source;
    private final int today = Days.of(LocalDate.now(ZoneOffset.UTC));

    /**
     * Creates a reader.
     *
     * @param dates null if the rows have none
     * @param datesMustFit whether a date that gives another text than the row's is an error.
     *     Otherwise the text decides, since a retry may have stored a later date
     */
    DocumentCells(
            Numbering numbering,
            boolean isCode,
            @Nullable Dates dates,
            boolean datesMustFit,
            String source) {
        this.numbering = numbering;
        this.isCode = isCode;
        this.dates = dates;
        this.datesMustFit = datesMustFit;
        this.source = source;
    }

    /** Returns null if the sequence gives no number the row's text. */
    @Nullable Document read(List<String> cells) throws BadCell {
        String series = numbering.series() ? cells.get(SERIES) : "";
        boolean seriesFromText = isCode && series.isEmpty() && numbering.printsSeries();
        String problem =
                numbering.series() && !seriesFromText ? Numbering.problemOfSeries(series) : null;
        if (problem != null) {
            throw new BadCell(problem.replaceAll("\\p{Cntrl}", " "));
        }
        int day = numbering.needsDate() && dates != null ? dates.day(cells.get(DATE)) : Days.NONE;
        if (!isCode) {
            return document(cells, series, day, Long.parseLong(cells.get(NUMBER)), "");
        }
        String code = cells.get(NUMBER);
        CodeReading reading =
                CodeReading.nearest(numbering, series, code, day == Days.NONE ? today : day);
        if (reading == null) {
            return null;
        }
        boolean fits =
                (day != Days.NONE || !numbering.needsDate())
                        && reading.text()
                                .equals(
                                        numbering.codeIfKnown(
                                                reading.series(), day, day, reading.number()));
        if (!fits && day != Days.NONE && datesMustFit) {
            return null;
        }
        return document(
                cells,
                reading.series(),
                fits ? day : reading.day(),
                reading.number(),
                reading.text());
    }

    private Document document(List<String> cells, String series, int day, long number, String code)
            throws BadCell {
        Account.State state = state(cells.get(STATE));
        String reason =
                state != Account.State.VOID
                        ? ""
                        : cells.get(REASON).isBlank() ? DEFAULT_REASON : cells.get(REASON);
        if (reason.getBytes(StandardCharsets.UTF_8).length > CommandLimits.REASON_BYTES_MAX) {
            throw new BadCell(
                    "the reason has more than " + CommandLimits.REASON_BYTES_MAX + " bytes");
        }
        return new Document(
                cells.get(KEY),
                number,
                Long.parseLong(cells.get(LINE)),
                series,
                day,
                code,
                state,
                reason,
                source);
    }

    private static Account.State state(String cell) throws BadCell {
        return switch (cell.strip().toLowerCase(Locale.ROOT)) {
            case "", "settled" -> Account.State.SETTLED;
            case "open" -> Account.State.OPEN;
            case "void" -> Account.State.VOID;
            default ->
                    throw new BadCell(
                            "the state "
                                    + LogText.quoted(cell)
                                    + " is not settled, open or void; translate the application's states, or rename the column if it means something else");
        };
    }
}
