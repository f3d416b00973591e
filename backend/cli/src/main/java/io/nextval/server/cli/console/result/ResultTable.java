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

    ResultTable(PrintWriter out) {
        this.out = out;
    }

    @Override
    public void print(ResultSet rows) throws SQLException {
        ResultSetMetaData metaData = rows.getMetaData();
        int columns = metaData.getColumnCount();
        TextTable table = new TextTable(TextTable.Style.PSQL);
        for (int i = 1; i <= columns; i++) {
            table.addColumn(
                    metaData.getColumnLabel(i), ResultPrinter.isNumeric(metaData.getColumnType(i)));
        }
        List<List<String>> block = new ArrayList<>();
        long count = 0;
        boolean first = true;
        while (rows.next()) {
            List<String> row = new ArrayList<>(columns);
            for (int i = 1; i <= columns; i++) {
                String value = rows.getString(i);
                row.add(value == null ? "" : value);
            }
            block.add(row);
            count++;
            if (block.size() == BLOCK_ROWS) {
                printBlock(table, block, first);
                out.flush();
                block.clear();
                first = false;
            }
        }
        if (first || !block.isEmpty()) {
            printBlock(table, block, first);
        }
        out.println(count == 1 ? "(1 row)" : "(" + count + " rows)");
        out.println();
    }

    private void printBlock(TextTable table, List<List<String>> rows, boolean withHeader) {
        rows.forEach(table::fit);
        if (withHeader) {
            out.println(table.centeredHeader());
            out.println(table.rule());
        }
        rows.forEach(row -> out.println(table.line(row)));
    }
}
