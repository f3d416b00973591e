package io.nextval.server.cli.status;

import java.util.ArrayList;
import java.util.List;

/**
 * A text table with aligned columns. A row with fewer values than columns may end in a value of any
 * length. If the table is too wide, the least important columns are omitted.
 */
final class Columns {
    private static final int GAP = 2;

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
        List<String> lines = new ArrayList<>();
        lines.add(line(columns.stream().map(Column::title).toList(), shown));
        rows.forEach(row -> lines.add(line(row, shown)));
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
                width = Math.max(width, length(row.get(column)));
            }
        }
        return width;
    }

    private String line(List<String> values, List<Integer> shown) {
        StringBuilder line = new StringBuilder();
        for (int i : shown) {
            if (i >= values.size()) {
                break;
            }
            String value = values.get(i);
            String padding = " ".repeat(Math.max(0, width(i) - length(value)));
            line.append(line.isEmpty() ? "" : " ".repeat(GAP))
                    .append(columns.get(i).right ? padding + value : value + padding);
        }
        return line.toString().stripTrailing();
    }

    static int length(String text) {
        return text.codePointCount(0, text.length());
    }
}
