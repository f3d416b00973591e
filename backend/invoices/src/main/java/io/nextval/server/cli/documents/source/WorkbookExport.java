package io.nextval.server.cli.documents.source;

import io.nextval.server.cli.documents.cells.BadCell;
import io.nextval.server.cli.documents.cells.Padding;
import io.nextval.server.cli.workbook.Cell;
import io.nextval.server.cli.workbook.SheetReader;
import io.nextval.server.cli.workbook.UnreadableWorkbook;
import io.nextval.server.cli.workbook.Workbook;
import io.nextval.server.cli.workbook.Workbook.Sheet;
import io.nextval.server.config.StartupException;
import io.nextval.server.instruments.LogText;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Reads the documents on one sheet of a workbook. Unless the user names the sheet, no other sheet
 * may have anything that looks like a document. One thread.
 */
final class WorkbookExport {
    private final SourceRows table;
    private final Workbook workbook;

    private WorkbookExport(SourceRows table, Workbook workbook) {
        this.table = table;
        this.workbook = workbook;
    }

    /**
     * Reads a sheet into the table.
     *
     * @param selection null to find the sheet with the documents
     * @throws StartupException naming the row, if it cannot be understood
     */
    static void read(Path file, @Nullable SheetSelection selection, SourceRows table)
            throws IOException {
        try (Workbook workbook = Workbook.open(file)) {
            WorkbookExport export = new WorkbookExport(table, workbook);
            if (selection == null) {
                export.readOnlyTable();
            } else {
                export.readSelected(selection);
            }
        } catch (UnreadableWorkbook e) {
            throw table.wrong(0, new BadCell(String.valueOf(e.getMessage())));
        }
    }

    private void readSelected(SheetSelection selection) throws IOException {
        Sheet sheet =
                workbook.sheets().stream()
                        .filter(each -> each.name().equalsIgnoreCase(selection.name()))
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        refusal(
                                                "the workbook has no such sheet; give --sheet one of "
                                                        + names(workbook.sheets())));
        readSheet(sheet);
        List<Sheet> others = new ArrayList<>(having(workbook.sheets(), row -> true));
        others.removeIf(other -> selection.includes(other.name()));
        if (selection.isFirst() && !others.isEmpty()) {
            table.remark("sheets that --sheet does not select, left out: " + names(others));
        }
    }

    private void readOnlyTable() throws IOException {
        List<Sheet> filled = having(workbook.sheets(), row -> true);
        if (filled.isEmpty()) {
            throw refusal("the workbook is empty; export it again");
        }
        Sheet sheet = filled.size() == 1 ? filled.get(0) : choose(filled);
        readSheet(sheet);
        List<Sheet> others = filled.stream().filter(other -> !other.equals(sheet)).toList();
        // A table may continue on another sheet, without its header or with other names.
        boolean bare = !table.header().isCode || !table.hasFormat();
        List<Sheet> continued = having(others, row -> row.hasCode() || (bare && row.hasNumber()));
        if (!continued.isEmpty()) {
            throw several(
                    filled.stream()
                            .filter(each -> each.equals(sheet) || continued.contains(each))
                            .toList());
        } else if (!others.isEmpty()) {
            table.remark(
                    "the documents are on the sheet "
                            + names(List.of(sheet))
                            + "; sheets without documents, left out: "
                            + names(others));
        }
    }

    private Sheet choose(List<Sheet> filled) throws IOException {
        List<Sheet> found = new ArrayList<>();
        for (Sheet sheet : filled) {
            if (hasHeader(sheet)) {
                found.add(sheet);
            }
        }
        List<Sheet> candidates =
                found.isEmpty() ? having(filled, row -> row.hasCode() || row.hasNumber()) : found;
        if (candidates.size() != 1) {
            throw several(candidates.isEmpty() ? filled : candidates);
        }
        return candidates.get(0);
    }

    private boolean hasHeader(Sheet sheet) throws IOException {
        try (SheetReader rows = workbook.rows(sheet)) {
            for (int i = 0; i < Export.HEAD_ROWS; i++) {
                Row row = next(rows);
                if (row != null && Export.isHeader(row, i, table.columns())) {
                    return true;
                }
            }
            return false;
        }
    }

    /** The sheets that have such a row. */
    private List<Sheet> having(List<Sheet> sheets, Predicate<Row> test) throws IOException {
        List<Sheet> found = new ArrayList<>();
        for (Sheet sheet : sheets) {
            try (SheetReader rows = workbook.rows(sheet)) {
                for (Row row = next(rows); row != null; row = next(rows)) {
                    if (test.test(row)) {
                        found.add(sheet);
                        break;
                    }
                }
            }
        }
        return found;
    }

    private void readSheet(Sheet sheet) throws IOException {
        try (SheetReader rows = workbook.rows(sheet)) {
            new Export(table).read(() -> next(rows));
        }
    }

    private @Nullable Row next(SheetReader rows) throws IOException {
        SheetReader.Row row = rows.next();
        return row == null ? null : new Row(row);
    }

    private StartupException several(List<Sheet> sheets) {
        return refusal(
                "several sheets may have documents: "
                        + names(sheets)
                        + "; add --sheet NAME for each sheet that has documents of this sequence");
    }

    private StartupException refusal(String message) {
        return table.wrong(0, new BadCell(message));
    }

    private static String names(List<Sheet> sheets) {
        return sheets.stream()
                .map(sheet -> LogText.quoted(sheet.name()) + (sheet.isHidden() ? " (hidden)" : ""))
                .collect(Collectors.joining(", "));
    }

    private final class Row implements ExportRow {
        private final SheetReader.Row row;
        private final List<String> texts;

        Row(SheetReader.Row row) {
            this.row = row;
            this.texts = row.cells().stream().map(Cell::text).toList();
        }

        @Override
        public List<String> cells() {
            return texts;
        }

        @Override
        public long line() {
            return row.number();
        }

        /** A number counts by its value. A key, a series or a code is what the sheet shows. */
        @Override
        public List<String> cellsBelow(Header header) {
            List<String> cells = new ArrayList<>();
            for (int i = 0; i < Math.max(texts.size(), header.names.size()); i++) {
                Cell cell = cell(i);
                boolean isName = i == header.key || i == header.series;
                boolean isCode =
                        i == header.number
                                && header.isCode
                                && !cell.label().equals(cell.text())
                                && table.isCode(cell.label());
                cells.add(isName || isCode ? cell.label() : cell.text());
            }
            return cells;
        }

        @Override
        public void requireReadable(Header header) throws BadCell {
            for (int at :
                    List.of(header.number, header.key, header.series, header.date, header.state)) {
                String problem = cell(at).problem();
                // A draft's other cells are not used, and often depend on its number.
                if (problem != null && !cell(header.number).text().isEmpty()) {
                    throw new BadCell("the cell " + row.address(at) + " " + problem);
                }
            }
        }

        private Cell cell(int at) {
            return at >= 0 && at < texts.size() ? row.cells().get(at) : Cell.EMPTY;
        }

        /** Whether a cell has a text of the sequence's format. */
        boolean hasCode() {
            return table.hasFormat()
                    && row.cells().stream()
                            .anyMatch(cell -> table.isCode(Padding.strip(cell.label())));
        }
    }
}
