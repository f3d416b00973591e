package io.nextval.server.cli.workbook;

import io.nextval.server.cli.spill.IndexedSpill;

import org.apache.poi.ss.SpreadsheetVersion;
import org.apache.poi.ss.util.CellReference;
import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import javax.xml.stream.XMLStreamException;

/** Streams the rows of a sheet, including hidden ones. It evaluates no formula. One thread. */
public final class SheetReader implements Closeable {
    private static final int COLUMNS_MAX = SpreadsheetVersion.EXCEL2007.getMaxColumns();

    private static final Cell NOT_CALCULATED =
            Cell.unusable(
                    "=",
                    "has a formula whose result is not stored; open the workbook in a spreadsheet program and save it, or replace the formula with its value");

    private final PartReader xml;
    private final IndexedSpill strings;
    private final NumberFormats formats;
    private long number;

    /**
     * A row that is not blank.
     *
     * @param number as the spreadsheet shows it, from 1
     * @param cells from column A to the last one that is not blank
     */
    public record Row(long number, List<Cell> cells) {
        /** The name of one of its cells, such as B7. */
        public String address(int column) {
            return CellReference.convertNumToColString(column) + number;
        }
    }

    SheetReader(PartReader xml, IndexedSpill strings, NumberFormats formats) {
        this.xml = xml;
        this.strings = strings;
        this.formats = formats;
    }

    /** Returns null after the last row. */
    public @Nullable Row next() throws UnreadableWorkbook {
        try {
            while (xml.nextWithin("worksheet")) {
                if (!xml.is("row")) {
                    continue;
                }
                String stated = xml.attribute("r");
                number = stated.isEmpty() ? number + 1 : Long.parseLong(stated);
                List<Cell> cells = cells();
                if (!cells.isEmpty()) {
                    return new Row(number, cells);
                }
            }
            return null;
        } catch (XMLStreamException | IllegalArgumentException e) {
            throw UnreadableWorkbook.damaged(e);
        }
    }

    private List<Cell> cells() throws XMLStreamException {
        List<Cell> cells = new ArrayList<>();
        int column = -1;
        long chars = 0;
        while (xml.nextWithin("row")) {
            if (!xml.is("c")) {
                continue;
            }
            String address = xml.attribute("r");
            column = address.isEmpty() ? column + 1 : column(address);
            if (column < 0 || column >= COLUMNS_MAX) {
                throw new XMLStreamException("row " + number + " has a cell outside the sheet");
            }
            Cell cell = cell();
            chars += cell.text().length();
            if (chars > PartReader.ITEM_BYTES_MAX) {
                throw new TooLarge("more than 16 million characters in row " + number);
            }
            if (!cell.text().isBlank()) {
                while (cells.size() <= column) {
                    cells.add(Cell.EMPTY);
                }
                cells.set(column, cell);
            }
        }
        return cells;
    }

    private static int column(String address) {
        int letters = 0;
        while (letters < address.length() && !Character.isDigit(address.charAt(letters))) {
            letters++;
        }
        return CellReference.convertColStringToIndex(address.substring(0, letters));
    }

    private Cell cell() throws XMLStreamException {
        String type = xml.attribute("t");
        String style = xml.attribute("s");
        String value = null;
        boolean formula = false;
        while (xml.nextWithin("c")) {
            formula |= xml.is("f");
            value = xml.is("v") ? xml.text() : xml.is("is") ? xml.richText() : value;
        }
        if (value == null || value.isEmpty()) {
            boolean isEmptyText = value != null && (type.equals("str") || type.equals("inlineStr"));
            return formula && !isEmptyText ? NOT_CALCULATED : Cell.EMPTY;
        }
        return switch (type) {
            case "", "n" -> formats.cell(value, style.isEmpty() ? 0 : Integer.parseInt(style));
            case "s" -> shared(Integer.parseInt(value.strip()));
            case "str", "inlineStr", "d" -> Cell.of(value);
            case "b" -> Cell.of(value.equals("1") || value.equals("true") ? "TRUE" : "FALSE");
            case "e" ->
                    Cell.unusable(
                            value,
                            "has the error " + value + "; correct its formula, or enter the value");
            default -> throw new XMLStreamException("row " + number + " has an unknown cell type");
        };
    }

    private Cell shared(int index) throws XMLStreamException {
        if (index < 0 || index >= strings.size()) {
            throw new XMLStreamException("row " + number + " refers to a text that is missing");
        }
        return Cell.of(strings.get(index));
    }

    @Override
    public void close() throws IOException {
        xml.close();
    }
}
