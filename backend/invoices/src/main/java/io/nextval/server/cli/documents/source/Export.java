package io.nextval.server.cli.documents.source;

import io.nextval.server.cli.documents.cells.BadCell;
import io.nextval.server.cli.documents.cells.Cells;
import io.nextval.server.cli.documents.cells.Padding;
import io.nextval.server.config.StartupException;
import io.nextval.server.instruments.LogText;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds the table of documents in the rows of a CSV file or of a sheet, among titles, totals and
 * footers. Whatever could be misread is refused. One thread.
 */
final class Export {

    /** The header is among so many rows. */
    static final int HEAD_ROWS = 50;

    /** The search for the header ends early after so much text, which it holds in the heap. */
    private static final int HEAD_CHARS_MAX = 1 << 24;

    private final SourceRows table;
    private final Padding padding = new Padding();
    private final Set<String> thousands = new HashSet<>();
    private final Map<String, Long> ambiguousLines = new HashMap<>();
    private @Nullable ExportRow last;
    private boolean lastIsDocument;

    /** Where the row begins that is being read. */
    private long line;

    /** The rows of a file, in order. */
    interface Rows {
        /** Returns null after the last row, and on every call from then on. */
        @Nullable ExportRow next() throws IOException;
    }

    Export(SourceRows table) {
        this.table = table;
    }

    /**
     * Reads all rows into the table.
     *
     * @throws StartupException naming the line, if a row cannot be understood
     */
    void read(Rows rows) throws IOException {
        try {
            readRows(rows);
        } catch (BadCell e) {
            throw table.wrong(line, e);
        }
    }

    private void readRows(Rows rows) throws BadCell, IOException {
        List<ExportRow> head = new ArrayList<>();
        long chars = 0;
        for (ExportRow row = rows.next();
                row != null;
                row = head.size() < HEAD_ROWS && chars < HEAD_CHARS_MAX ? rows.next() : null) {
            head.add(row);
            chars += row.cells().stream().mapToLong(String::length).sum();
        }
        if (head.isEmpty()) {
            throw new BadCell("the file is empty, and has no row of headers");
        }
        int first = firstOfTable(head);
        line = head.get(first).line();
        Header header = table.begin(head.get(first).names(), true);
        for (ExportRow title : head.subList(0, first)) {
            skipTitle(title, header);
        }
        if (header.isNamed) {
            padding.header(head.get(first++).cells());
        }
        ExportNotes notes = new ExportNotes(header, table::isCode);
        for (ExportRow row : head.subList(first, head.size())) {
            take(row, header, notes);
        }
        for (ExportRow row = rows.next(); row != null; row = rows.next()) {
            take(row, header, notes);
        }
        ambiguousLines.keySet().removeAll(thousands);
        if (!ambiguousLines.isEmpty()) {
            line = Collections.min(ambiguousLines.values());
            throw new BadCell(
                    "the number may have a thousands separator or three decimals; save the column as plain digits");
        }
        table.warnAbout(padding);
    }

    /** Notes that the last row had no line ending, so that the file may be truncated. */
    void lacksLineEnding() {
        if (last != null && (lastIsDocument || !ExportNotes.isLabelled(last.cells()))) {
            Header header = table.header();
            int cells = last.cells().size();
            table.lacksLineEnding(
                    last.line(),
                    cells < header.names.size() || (!lastIsDocument && cells == header.number + 1));
        }
    }

    /** Whether a row is the header, given how many rows precede it. */
    static boolean isHeader(ExportRow row, long index, DocumentColumns columns) {
        return Header.isHeader(row.names(), columns)
                && (index == 0 || row.width() > 2 || !row.hasNumber());
    }

    /** The index of the header, or of the first document in a file without one. */
    private int firstOfTable(List<ExportRow> head) {
        for (int i = 0; i < head.size(); i++) {
            if (isHeader(head.get(i), i, table.columns())) {
                return i;
            }
        }
        int first =
                IntStream.range(0, head.size())
                        .filter(i -> head.get(i).filled() > 1)
                        .findFirst()
                        .orElse(0);
        // A wider record, such as DATEV's description of the file, may precede the header.
        boolean described =
                first + 1 < head.size()
                        && head.get(first).hasNumber()
                        && !head.get(first + 1).hasNumber()
                        && head.get(first + 1).filled() > 2
                        && head.get(first).width() > head.get(first + 1).width();
        return described ? first + 1 : first;
    }

    /** A spreadsheet may have sorted the header into the rows. */
    private void skipTitle(ExportRow title, Header header) throws BadCell {
        line = title.line();
        String cell = Header.cell(title.names(), header.number);
        if (title.width() <= header.names.size() && isNumber(cell, header)) {
            throw new BadCell(
                    "the row is above the table, but may be a document; move it below the header, or delete it if it is a title");
        }
        table.skipNote(line);
    }

    private void take(ExportRow row, Header header, ExportNotes notes) throws BadCell {
        line = row.line();
        List<String> cells = withoutNulls(row.cellsBelow(header), header);
        boolean note = !cells.stream().allMatch(String::isBlank) && notes.isNote(cells);
        last = row;
        lastIsDocument = !note && !Header.cell(cells, header.number).isBlank();
        if (note) {
            table.skipNote(line);
            return;
        }
        row.requireReadable(header);
        List<String> values = padding.values(cells.stream().map(Cells::text).toList(), line);
        String number = values.get(header.number);
        String key = Header.cell(values, header.key);
        if (number.isBlank()) {
            requireDraft(values, header);
        } else if (Cells.isRounded(key)) {
            throw new BadCell(
                    "a spreadsheet has rounded the key to " + key + "; export it again, as text");
        }
        table.add(values, line, this::number);
    }

    /**
     * Empties the cells in which a database has written NULL, except where that text has a meaning:
     * as a state that is mapped, or as a key or series with {@code --verbatim}.
     */
    private List<String> withoutNulls(List<String> cells, Header header) {
        List<String> values = new ArrayList<>(cells);
        for (int i = 0; i < cells.size(); i++) {
            String cell = Padding.strip(cells.get(i));
            boolean isName = i == header.key || i == header.series;
            boolean isNull =
                    cell.equals("\\N")
                            || (isName ? cell.equals("NULL") : cell.equalsIgnoreCase("NULL"));
            if (isNull
                    && !(isName && table.columns().verbatim())
                    && !(i == header.state && table.columns().states().maps(cell))) {
                values.set(i, "");
            }
        }
        return values;
    }

    boolean isNumber(String cell, Header header) {
        return header.isCode ? table.isCode(cell) : Cells.number(cell) != null;
    }

    /** A row without a number is left out, so nothing in it may suggest that it had one. */
    private void requireDraft(List<String> cells, Header header) throws BadCell {
        String state = Header.cell(cells, header.state);
        if (table.columns().states().mapsToSettled(state)) {
            throw new BadCell(
                    "the row has no number, but its state "
                            + LogText.quoted(state)
                            + " means settled; enter the number, or delete the row if it has none yet");
        }
        for (String cell : header.isCode ? cells : List.<String>of()) {
            if (Cells.number(cell) == null && table.isCode(Padding.strip(cell))) {
                throw new BadCell(
                        "the row has no number, but another column has "
                                + LogText.quoted(cell)
                                + "; move its cells to their columns, or delete the row if it is a draft");
            }
        }
    }

    private long number(String cell) throws BadCell {
        Long number = Cells.number(cell);
        if (number == null) {
            throw Cells.isRounded(cell)
                    ? new BadCell(
                            "a spreadsheet has rounded the number to "
                                    + cell
                                    + "; export it again, with all digits")
                    : BadCell.noInteger(cell);
        }
        String proven = Cells.thousandsSeparator(cell);
        String ambiguous = Cells.ambiguousSeparator(cell);
        if (proven != null) {
            thousands.add(proven);
        } else if (ambiguous != null) {
            ambiguousLines.putIfAbsent(ambiguous, line);
        }
        return number;
    }
}
