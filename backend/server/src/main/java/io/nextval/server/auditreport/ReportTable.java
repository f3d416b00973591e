package io.nextval.server.auditreport;

import io.nextval.server.text.TextTable;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** One table of a report. It measures its columns while it is filled. One thread. */
final class ReportTable {
    private static final List<Column> COLUMNS = List.of(Column.values());

    private final String label;
    private final String title;
    private final RowStore rows;
    private final Map<Column, Integer> widths = new EnumMap<>(Column.class);
    private long size;
    private List<String> total = List.of();

    /**
     * @param label names the table in each row of CSV
     */
    ReportTable(String label, String title, RowStore rows) {
        this.label = label;
        this.title = title;
        this.rows = rows;
    }

    void add(Map<Column, String> cells) {
        rows.add(measured(cells));
        size++;
    }

    /** Sets the last row, which CSV does not have. */
    void total(Map<Column, String> cells) {
        total = measured(cells);
    }

    /** Empty if the table has none. */
    List<String> total() {
        return total;
    }

    private List<String> measured(Map<Column, String> cells) {
        cells.forEach(
                (column, text) -> {
                    if (!text.isEmpty()) {
                        widths.merge(column, TextTable.width(text), Math::max);
                    }
                });
        return COLUMNS.stream().map(column -> cells.getOrDefault(column, "")).toList();
    }

    String label() {
        return label;
    }

    String title() {
        return title;
    }

    long size() {
        return size;
    }

    /** Each row has a cell for every {@link Column}. */
    Iterable<List<String>> rows() {
        return rows;
    }

    @SuppressWarnings("EnumOrdinal")
    static String cell(List<String> row, Column column) {
        return row.get(column.ordinal());
    }

    /** Without the columns of CSV that another one replaces for a reader. */
    List<Column> usedColumns() {
        return widths.keySet().stream()
                .filter(
                        column ->
                                column != Column.PERIOD_START
                                        && !(column == Column.NUMBER
                                                && widths.containsKey(Column.FIRST_NUMBER)))
                .toList();
    }

    /** The width of a column's longest cell, in characters. */
    int width(Column column) {
        return widths.getOrDefault(column, 0);
    }
}
