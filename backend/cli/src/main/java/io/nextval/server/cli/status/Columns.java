package io.nextval.server.cli.status;

import io.nextval.server.text.TextTable;

import java.util.ArrayList;
import java.util.List;

/**
 * Fits a {@link TextTable} to the screen. A row with fewer values than columns may end in a value
 * of any length. If the table is too wide, the least important columns are omitted.
 */
final class Columns {
    private static final int GAP = TextTable.Style.PLAIN.gap();

    private final List<Column> columns = new ArrayList<>();
    private final List<List<String>> rows = new ArrayList<>();

    /**
     * A column's title and layout.
     *
     * @param right whether its values are right-aligned
     * @param rank columns with the highest rank are omitted first; 0 means never
     */
    private record Column(String title, boolean right, int rank) {}

    Columns text(String title) {
        columns.add(new Column(title, false, 0));
        return this;
    }

    Columns number(String title, int rank) {
        columns.add(new Column(title, true, rank));
        return this;
    }

    void row(List<String> values) {
        rows.add(values);
    }

    /** The lines, with a header; none if there are no rows. */
    List<String> lines(int widthMax) {
        if (rows.isEmpty()) {
            return List.of();
        }
        List<Integer> shown = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            shown.add(i);
        }
        while (width(shown) > widthMax) {
            Integer least = null;
            for (Integer i : shown) {
                int rank = columns.get(i).rank;
                if (rank > 0 && (least == null || rank > columns.get(least).rank)) {
                    least = i;
                }
            }
            if (least == null) {
                break;
            }
            shown.remove(least);
        }
        TextTable table = new TextTable(TextTable.Style.PLAIN);
        for (int i : shown) {
            table.addColumn(columns.get(i).title, columns.get(i).right, width(i));
        }
        List<String> lines = new ArrayList<>();
        lines.add(table.header());
        for (List<String> row : rows) {
            lines.add(
                    table.line(shown.stream().filter(i -> i < row.size()).map(row::get).toList()));
        }
        return lines;
    }

    private int width(List<Integer> shown) {
        return shown.stream().mapToInt(i -> width(i) + GAP).sum() - GAP;
    }

    /** Returns a column's width, ignoring the last value of each short row. */
    private int width(int column) {
        int width = columns.get(column).title.length();
        for (List<String> row : rows) {
            if (column < row.size() - 1 || row.size() == columns.size()) {
                width = Math.max(width, TextTable.width(row.get(column)));
            }
        }
        return width;
    }
}
