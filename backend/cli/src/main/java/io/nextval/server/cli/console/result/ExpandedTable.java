package io.nextval.server.cli.console.result;

import io.nextval.server.text.TextTable;

import org.jspecify.annotations.Nullable;

import java.io.PrintWriter;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** Prints rows as psql does after {@code \x}: a block for each row, a line for each value. */
final class ExpandedTable implements ResultPrinter {
    private final PrintWriter out;

    ExpandedTable(PrintWriter out) {
        this.out = out;
    }

    @Override
    public void print(ResultSet rows) throws SQLException {
        print(ResultTable.labels(rows.getMetaData()), ResultTable.read(rows, 1), rows);
    }

    /**
     * Prints the rows that were already read, and then the others.
     *
     * @param rest null if no rows are left
     */
    void print(List<String> labels, List<List<String>> first, @Nullable ResultSet rest)
            throws SQLException {
        int labelWidth = widest(labels);
        TextTable table = new TextTable(TextTable.Style.EXPANDED);
        table.addColumn("", false, labelWidth);
        table.addColumn("", false);
        long count = 0;
        List<List<String>> block = first;
        while (!block.isEmpty()) {
            for (List<String> values : block) {
                out.println(header(++count, labelWidth, widest(values)));
                for (int i = 0; i < labels.size(); i++) {
                    out.println(table.line(List.of(labels.get(i), values.get(i))));
                }
            }
            block = rest == null ? List.of() : ResultTable.read(rest, 1);
        }
        if (count == 0) {
            out.println("(0 rows)");
        }
        out.println();
    }

    private static int widest(List<String> texts) {
        return texts.stream().mapToInt(TextTable::width).max().orElse(0);
    }

    private static String header(long record, int labels, int values) {
        StringBuilder header = new StringBuilder("-[ RECORD ").append(record).append(" ]");
        while (header.length() < labels + 1) {
            header.append('-');
        }
        if (header.length() == labels + 1) {
            header.append('+');
        }
        while (header.length() < labels + 2 + values + 1) {
            header.append('-');
        }
        return header.toString();
    }
}
