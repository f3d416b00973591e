package io.nextval.server.text;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/**
 * Lays out the lines of a table with aligned columns. It keeps only the columns' widths, so the
 * caller can stream any number of rows. Not thread-safe.
 */
public final class TextTable {
    /** What precedes the first column, and what separates the columns. */
    public enum Style {
        /** The aligned format of psql. */
        PSQL(" ", " | "),
        /** The expanded format of psql. */
        EXPANDED("", " | "),
        PLAIN("", "  "),
        INDENTED("  ", "  ");

        private final String margin;
        private final String separator;

        Style(String margin, String separator) {
            this.margin = margin;
            this.separator = separator;
        }

        /** Returns the distance between two columns. */
        public int gap() {
            return separator.length();
        }
    }

    private final Style style;
    private final List<Column> columns = new ArrayList<>();

    private static final class Column {
        final String title;
        final boolean rightAligned;
        int width;

        Column(String title, boolean rightAligned, int width) {
            this.title = title;
            this.rightAligned = rightAligned;
            this.width = width;
        }
    }

    public TextTable(Style style) {
        this.style = style;
    }

    /** Returns the width of a text, in code points. */
    public static int width(String text) {
        return text.codePointCount(0, text.length());
    }

    /** Adds a column that is as wide as its title. */
    public void addColumn(String title, boolean rightAligned) {
        addColumn(title, rightAligned, 0);
    }

    /** Adds a column that is as wide as its title, and at least {@code widthMin}. */
    public void addColumn(String title, boolean rightAligned, int widthMin) {
        columns.add(new Column(title, rightAligned, Math.max(widthMin, width(title))));
    }

    /** Widens the columns so that the row's cells fit. */
    public void fit(List<String> row) {
        for (int i = 0; i < row.size(); i++) {
            Column column = columns.get(i);
            column.width = Math.max(column.width, width(row.get(i)));
        }
    }

    /** Returns the titles, aligned like the cells below them. */
    public String header() {
        return line(columns.stream().map(column -> column.title).toList());
    }

    /** Returns the titles as psql prints them: centered, and with a trailing space. */
    public String centeredHeader() {
        StringJoiner line = new StringJoiner(style.separator, style.margin, " ");
        line.setEmptyValue(" ");
        for (Column column : columns) {
            int spaces = column.width - width(column.title);
            line.add(" ".repeat(spaces / 2) + column.title + " ".repeat(spaces - spaces / 2));
        }
        return line.toString();
    }

    /** Returns the line below the header of {@link Style#PSQL}. */
    public String rule() {
        StringJoiner line = new StringJoiner("+");
        columns.forEach(column -> line.add("-".repeat(column.width + 2)));
        return line.toString();
    }

    /**
     * Returns a row without trailing spaces. The row may lack its last cells. A cell that is wider
     * than its column shifts the following cells.
     */
    public String line(List<String> row) {
        StringJoiner line = new StringJoiner(style.separator, style.margin, "");
        for (int i = 0; i < row.size(); i++) {
            Column column = columns.get(i);
            String cell = row.get(i);
            String padding = " ".repeat(Math.max(0, column.width - width(cell)));
            line.add(column.rightAligned ? padding + cell : cell + padding);
        }
        return line.toString().stripTrailing();
    }
}
