package io.nextval.server.cli.console.result;

import io.nextval.server.text.CsvStyle;
import io.nextval.server.text.CsvText;

import org.jspecify.annotations.Nullable;

import java.io.PrintWriter;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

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
        List<@Nullable String> fields = new ArrayList<>(columns);
        for (int i = 1; i <= columns; i++) {
            fields.add(text(metaData.getColumnLabel(i)));
            numeric[i - 1] = ResultPrinter.isNumeric(metaData.getColumnType(i));
        }
        out.print(CsvStyle.NULLABLE.line(fields) + '\n');
        while (rows.next()) {
            fields.clear();
            for (int i = 1; i <= columns; i++) {
                String value = rows.getString(i);
                fields.add(value == null || numeric[i - 1] ? value : text(value));
            }
            out.print(CsvStyle.NULLABLE.line(fields) + '\n');
        }
    }

    private String text(String value) {
        return raw ? value : CsvText.inert(value);
    }
}
