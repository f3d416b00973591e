package io.nextval.server.cli.documents.source;

import io.nextval.numbering.Document;
import io.nextval.numbering.sql.RowQueries;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.QuestionMarks;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.cells.BadCell;
import io.nextval.server.cli.documents.cells.Padding;
import io.nextval.server.cli.spill.Codec;
import io.nextval.server.cli.spill.SpillFile;
import io.nextval.server.instruments.LogText;
import io.nextval.server.text.PlainText;
import io.nextval.sql.model.CodeReading;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;

/**
 * Sorts the rows of a {@link DescribedTable} into documents, drafts and the rest. One thread.
 *
 * <p>Several sequences may share a table, and be told apart by {@code when} alone. So a numbered
 * row that fits neither {@code when} nor the format counts as another sequence's. That does not
 * hold if a row with a text of this sequence fails {@code when} too, as a paid invoice may.
 */
final class DescribedRows {
    private static final String IS_FINAL = "nextval_final";

    private final TableDescription table;
    private final RowQueries queries;
    private final SourceRows into;
    private final UnnumberedRows unnumbered;

    DescribedRows(SqlTable table, SourceRows into, UnnumberedRows unnumbered) {
        this.table = table.description();
        this.queries = table.queries();
        this.into = into;
        this.unnumbered = unnumbered;
    }

    String query() {
        return QuestionMarks.unescaped(
                "SELECT %s%s FROM %s%s"
                        .formatted(
                                queries.columns(false),
                                readsCondition()
                                        ? ", CASE WHEN "
                                                + table.isFinal()
                                                + " THEN 1 ELSE 0 END AS "
                                                + IS_FINAL
                                        : "",
                                table.table(),
                                table.scope().equals(TableDescription.ALL)
                                        ? ""
                                        : " WHERE (" + table.scope() + ")"));
    }

    private boolean readsCondition() {
        return table.shape().storesText()
                && into.hasFormat()
                && !table.isFinal().equals("(" + TableDescription.ALL + ")");
    }

    /** Reads the result of {@link #query}. */
    void read(ResultSet rows) throws SQLException {
        boolean needsDate = begin();
        boolean readsCondition = readsCondition();
        boolean conditionSelects = true;
        try (SpillFile<List<String>> others = new SpillFile<>(Codec.ROW)) {
            for (long line = 1; rows.next(); line++) {
                Document row = queries.document(rows);
                String number = row.number();
                if (number == null || isBlank(number)) {
                    addUnnumbered(row);
                } else if (isReadable(row, needsDate)) {
                    List<String> cells = cells(row, number, line);
                    boolean isFinal = !readsCondition || rows.getInt(IS_FINAL) == 1;
                    if (isFinal || mayFitFormat(row, number)) {
                        conditionSelects &= isFinal;
                        add(cells);
                    } else {
                        others.add(cells);
                    }
                }
            }
            for (List<String> cells : others) {
                if (conditionSelects) {
                    addOfOtherSequence(cells);
                } else {
                    add(cells);
                }
            }
        }
    }

    /** Tries every spelling that {@link DocumentCells} may choose for the row. */
    private boolean mayFitFormat(Document row, String text) {
        Numbering numbering = into.definition().numbering();
        int day =
                day(row.date()) == Days.NONE
                        ? Days.of(LocalDate.now(ZoneOffset.UTC))
                        : day(row.date());
        for (String series : List.of("", row.seriesOrEmpty(), Padding.strip(row.seriesOrEmpty()))) {
            if (CodeReading.nearest(numbering, series, text, day) != null
                    || CodeReading.nearest(numbering, series, Padding.strip(text), day) != null) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a numbered row gives a document, and records it otherwise. */
    private boolean isReadable(Document row, boolean needsDate) {
        String problem = Objects.requireNonNullElse(row.problem(), "");
        boolean hasOnlyInvalidDate = problem.startsWith(RowQueries.UNREADABLE_DATE);
        if (!problem.isEmpty() && !hasOnlyInvalidId(row) && !hasOnlyInvalidDate) {
            into.addUnreadable(numbered(row, problem));
        } else if (needsDate && row.date() == null) {
            unnumbered.addUnplaced(
                    numbered(
                            row,
                            hasOnlyInvalidDate
                                    ? problem
                                    : "no date, which the sequence needs; set it"));
        } else if (lacksSeries(row)) {
            unnumbered.addUnplaced(numbered(row, "no series, which the sequence needs; set it"));
        } else {
            return true;
        }
        return false;
    }

    /** Returns whether the sequence cannot place a row without its date. */
    private boolean begin() {
        // The id names the row in messages, and passes through the column of the keys unchanged.
        List<String> labels =
                List.of(
                        "id",
                        "key",
                        table.shape().storesText() ? "code" : "number",
                        table.series() == null ? "" : "series",
                        table.date() == null ? "" : "on_date");
        try {
            return into.begin(labels, false).requiresDate(into.definition().numbering());
        } catch (BadCell e) {
            throw into.wrong(0, e);
        }
    }

    private boolean isBlank(String number) {
        SequenceDefinition sequence = into.definition();
        boolean isIssuable =
                number.equals("0")
                        && sequence.minValue() <= 0
                        && sequence.maxValue() >= 0
                        && (!table.shape().storesText() || into.isCode(number));
        return Document.BLANKS.contains(number) && !isIssuable;
    }

    private boolean lacksSeries(Document row) {
        Numbering numbering = into.definition().numbering();
        return numbering.series()
                && row.seriesOrEmpty().isEmpty()
                && !(table.shape().storesText() && numbering.printsSeries());
    }

    /** The numbering needs an id to store a number. A row that has its number does not. */
    private static boolean hasOnlyInvalidId(Document row) {
        return row.id() instanceof RowQueries.InvalidId;
    }

    /** The cells under the labels of {@link #begin}, and then the row's key and its position. */
    private static List<String> cells(Document row, String number, long line) {
        String id = id(row);
        return List.of(
                id,
                id,
                number,
                row.seriesOrEmpty(),
                Objects.toString(row.date(), ""),
                rowKey(row),
                Long.toString(line));
    }

    private void add(List<String> cells) {
        long line = Long.parseLong(cells.get(6));
        try {
            into.add(cells.subList(0, 5), cells.get(5), line, DocumentSource.Query::number);
        } catch (BadCell e) {
            throw into.wrong(line, e);
        }
    }

    private void addOfOtherSequence(List<String> cells) {
        unnumbered.addOfOtherSequence(
                new UnnumberedRows.Row(
                        cells.get(0),
                        cells.get(5),
                        cells.get(3),
                        day(cells.get(4).isEmpty() ? null : LocalDate.parse(cells.get(4))),
                        LogText.quoted(cells.get(2))
                                + " is not a text that the sequence's FORMAT gives. If it is another sequence's, exclude the row with where in the table's description. If the FORMAT is newer than the records, add its ALTER SEQUENCE statement with --changes FILE"));
    }

    private void addUnnumbered(Document row) {
        String blank = row.number();
        if (!row.isFinal()) {
            unnumbered.addDraft();
        } else if (blank == null) {
            unnumbered.addWaiting(other(row, Objects.requireNonNullElse(row.problem(), "")));
        } else {
            String problem =
                    table.placeholder() == null
                            ? "its number is '%1$s', so the numbering never sees the row; if that stands for no number, add placeholder = %2$s to the table's description"
                                    .formatted(blank, blank.isEmpty() ? "''" : blank)
                            : "its number is '%s', so the numbering never sees the row; set it to the placeholder %s"
                                    .formatted(blank, table.placeholder());
            unnumbered.addBlank(other(row, problem));
        }
    }

    private static UnnumberedRows.Row numbered(Document row, String cause) {
        return other(
                row,
                "it has the number "
                        + LogText.quoted(String.valueOf(row.number()))
                        + ", but "
                        + cause);
    }

    private static UnnumberedRows.Row other(Document row, String problem) {
        return new UnnumberedRows.Row(
                id(row),
                rowKey(row),
                row.seriesOrEmpty(),
                day(row.date()),
                PlainText.oneLine(problem));
    }

    private static int day(@Nullable LocalDate date) {
        return date != null
                        && !date.isBefore(Days.date(Days.MIN))
                        && !date.isAfter(Days.date(Days.MAX))
                ? Days.of(date)
                : Days.NONE;
    }

    private static String id(Document row) {
        return row.id() instanceof RowQueries.InvalidId ? "" : row.id().toString();
    }

    private static String rowKey(Document row) {
        return NumberedDocument.rowKeyOf(row.key());
    }
}
