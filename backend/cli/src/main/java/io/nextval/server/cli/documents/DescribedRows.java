package io.nextval.server.cli.documents;

import io.nextval.numbering.Document;
import io.nextval.numbering.sql.QuestionMarks;
import io.nextval.numbering.sql.RowQueries;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.TableDescription;
import io.nextval.server.instruments.LogText;
import io.nextval.server.text.PlainText;
import io.nextval.sql.Days;
import io.nextval.sql.SequenceDefinition;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;

/** Sorts the rows of a {@link DescribedTable} into documents, drafts and the rest. One thread. */
final class DescribedRows {
    private final TableDescription table;
    private final RowQueries queries;
    private final DocumentTable into;
    private final UnnumberedRows unnumbered;

    DescribedRows(SqlTable table, DocumentTable into, UnnumberedRows unnumbered) {
        this.table = table.description();
        this.queries = table.queries();
        this.into = into;
        this.unnumbered = unnumbered;
    }

    String query() {
        return QuestionMarks.unescaped(
                "SELECT %s FROM %s%s"
                        .formatted(
                                queries.columns(false),
                                table.table(),
                                table.scope().equals(TableDescription.ALL)
                                        ? ""
                                        : " WHERE (" + table.scope() + ")"));
    }

    /** Reads the result of {@link #query}. */
    void read(ResultSet rows) throws SQLException {
        boolean needsDate = begin();

        for (long line = 1; rows.next(); line++) {
            Document row = queries.document(rows);
            String number = row.number();
            if (number == null || isBlank(number)) {
                addUnnumbered(row);
            } else if (row.problem() != null && !hasOnlyInvalidId(row)) {
                addUnreadable(row, row.problem());
            } else if (needsDate && row.date() == null) {
                addUnreadable(row, "no date, which the sequence needs; set it");
            } else {
                add(row, number, line);
            }
        }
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

    /** The numbering needs an id to store a number. A row that has its number does not. */
    private static boolean hasOnlyInvalidId(Document row) {
        return row.id() instanceof RowQueries.InvalidId;
    }

    private void add(Document row, String number, long line) {
        String id = id(row);
        try {
            into.add(
                    List.of(id, id, number, row.seriesOrEmpty(), Objects.toString(row.date(), "")),
                    rowKey(row),
                    line,
                    DocumentSource.Query::number);
        } catch (BadCell e) {
            throw into.wrong(line, e);
        }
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

    private void addUnreadable(Document row, String cause) {
        into.addUnreadable(
                other(
                        row,
                        "it has the number "
                                + LogText.quoted(String.valueOf(row.number()))
                                + ", but "
                                + cause));
    }

    private static UnnumberedRows.Row other(Document row, String problem) {
        LocalDate date = row.date();
        return new UnnumberedRows.Row(
                id(row),
                rowKey(row),
                row.seriesOrEmpty(),
                date != null
                                && !date.isBefore(Days.date(Days.MIN))
                                && !date.isAfter(Days.date(Days.MAX))
                        ? Days.of(date)
                        : Days.NONE,
                PlainText.oneLine(problem));
    }

    private static String id(Document row) {
        return row.id() instanceof RowQueries.InvalidId ? "" : row.id().toString();
    }

    private static String rowKey(Document row) {
        return io.nextval.server.cli.documents.Document.rowKeyOf(row.key());
    }
}
