package io.nextval.server.cli.documents.source;

import io.nextval.server.cli.documents.cells.BadCell;
import io.nextval.server.cli.documents.cells.Cells;
import io.nextval.server.cli.documents.cells.Padding;

import java.util.List;

/** A row of a CSV file or of a sheet. At least one of its cells is not blank. */
interface ExportRow {
    List<String> cells();

    /** Where the row begins, from 1. */
    long line();

    /** The cells of a row below the header, which may be a document or a note. */
    List<String> cellsBelow(Header header) throws BadCell;

    /** Refuses a row that is no note, if its cells could be misread. */
    void requireReadable(Header header) throws BadCell;

    /** The count of cells without the blank ones at the end. */
    default int width() {
        List<String> cells = cells();
        int used = cells.size();
        while (cells.get(used - 1).isBlank()) {
            used--;
        }
        return used;
    }

    /** The cells as the names of a header. */
    default List<String> names() {
        return cells().stream().limit(width()).map(Cells::text).map(Padding::unpadded).toList();
    }

    default long filled() {
        return cells().stream().filter(cell -> !cell.isBlank()).count();
    }

    default boolean hasNumber() {
        return cells().stream().anyMatch(cell -> Cells.number(cell) != null);
    }
}
