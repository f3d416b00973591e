package io.nextval.server.cli.console.result;

import io.nextval.server.text.CsvText;

import java.io.PrintWriter;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;

/**
 * Prints rows as RFC 4180 specifies: a header, fields separated by commas, a field in double quotes
 * if it needs them. Lines end with a line feed alone, as psql's. NULL is an empty field, an empty
 * text is {@code ""}.
 */
final class CsvRows implements ResultPrinter {
    private final PrintWriter out;
    private final boolean raw;

    /**
     * @param raw false to keep spreadsheets from reading texts as formulas, see {@link CsvText}
     */
    CsvRows(PrintWriter out, boolean raw) {
        this.raw = raw;
        this.out = out;
    }

    @Override
    public void print(ResultSet rows) throws SQLException {
        ResultSetMetaData metaData = rows.getMetaData();
        int columns = metaData.getColumnCount();
        boolean[] numeric = new boolean[columns];
        StringBuilder line = new StringBuilder();
        for (int i = 1; i <= columns; i++) {
            append(line, i, text(metaData.getColumnLabel(i)));
            numeric[i - 1] = ResultPrinter.isNumeric(metaData.getColumnType(i));
        }
        out.print(line.append('\n'));
        while (rows.next()) {
            line.setLength(0);
            for (int i = 1; i <= columns; i++) {
                String value = rows.getString(i);
                if (value != null) {
                    append(line, i, numeric[i - 1] ? value : text(value));
                } else if (i > 1) {
                    line.append(',');
                }
            }
            out.print(line.append('\n'));
        }
    }

    private String text(String value) {
        return raw ? value : CsvText.inert(value);
    }

    private static void append(StringBuilder line, int column, String value) {
        if (column > 1) {
            line.append(',');
        }
        if (needsQuotes(value)) {
            line.append('"').append(value.replace("\"", "\"\"")).append('"');
        } else {
            line.append(value);
        }
    }

    private static boolean needsQuotes(String value) {
        return value.isEmpty()
                || value.indexOf(',') >= 0
                || value.indexOf('"') >= 0
                || value.indexOf('\n') >= 0
                || value.indexOf('\r') >= 0;
    }
}
