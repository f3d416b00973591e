package io.nextval.server.cli.console.result;

import io.nextval.server.text.TextTable;

import java.io.PrintWriter;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Prints a result set as psql does: a header, aligned columns, numbers to the right, a count. */
final class ResultTable implements ResultPrinter {
    /**
     * The number of rows that are buffered to compute the column widths. The limit lets the first
     * rows of a long result appear early; later rows may widen the columns.
     */
    private static final int BLOCK_ROWS = 1_000;

    private final PrintWriter out;
    private final int widthMax;

    ResultTable(PrintWriter out) {
        this(out, Integer.MAX_VALUE);
    }

    /** Creates a printer that expands a result whose first rows are wider than {@code widthMax}. */
    ResultTable(PrintWriter out, int widthMax) {
        this.out = out;
        this.widthMax = widthMax;
    }

    @Override
    public void print(ResultSet rows) throws SQLException {
        ResultSetMetaData metaData = rows.getMetaData();
        int columns = metaData.getColumnCount();
        TextTable table = new TextTable(TextTable.Style.PSQL);
        List<String> labels = labels(metaData);
        for (int i = 1; i <= columns; i++) {
            table.addColumn(labels.get(i - 1), ResultPrinter.isNumeric(metaData.getColumnType(i)));
        }
        List<List<String>> block = read(rows, BLOCK_ROWS);
        block.forEach(table::fit);
        if (columns > 1 && table.rule().length() > widthMax) {
            new ExpandedTable(out).print(labels, block, block.size() == BLOCK_ROWS ? rows : null);
            return;
        }
        out.println(table.centeredHeader());
        out.println(table.rule());
        long count = 0;
        while (!block.isEmpty()) {
            block.forEach(row -> out.println(table.line(row)));
            count += block.size();
            if (block.size() < BLOCK_ROWS) {
                break;
            }
            out.flush();
            block = read(rows, BLOCK_ROWS);
            block.forEach(table::fit);
        }
        out.println(count == 1 ? "(1 row)" : "(" + count + " rows)");
        out.println();
    }

    static List<String> labels(ResultSetMetaData metaData) throws SQLException {
        List<String> labels = new ArrayList<>();
        for (int i = 1; i <= metaData.getColumnCount(); i++) {
            labels.add(metaData.getColumnLabel(i));
        }
        return labels;
    }

    /** Reads the next rows as text, in which NULL is empty. */
    static List<List<String>> read(ResultSet rows, int rowsMax) throws SQLException {
        int columns = rows.getMetaData().getColumnCount();
        List<List<String>> block = new ArrayList<>();
        while (block.size() < rowsMax && rows.next()) {
            List<String> row = new ArrayList<>(columns);
            for (int i = 1; i <= columns; i++) {
                String value = rows.getString(i);
                row.add(value == null ? "" : value);
            }
            block.add(row);
        }
        return block;
    }
}
