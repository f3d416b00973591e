package io.nextval.server.cli.documents.cells;

import java.util.ArrayList;
import java.util.List;

/**
 * The spaces around the cells of a file. A column whose header has them is padded, as in {@code
 * number, key}, and loses them. In other columns a leading space is part of the value, and {@link
 * Spelling} decides about trailing ones. The user is told, because a key or series that differs by
 * a space gets another number.
 */
public final class Padding {
    /** The cells of one column that have spaces around them. */
    private static final class Column {
        boolean padded;
        long count;
        long firstLine;
    }

    private final List<Column> columns = new ArrayList<>();

    private Column column(int at) {
        while (columns.size() <= at) {
            columns.add(new Column());
        }
        return columns.get(at);
    }

    public static String strip(String cell) {
        return hasSpace(cell) ? cell.replaceAll("^\\h++|(?<!\\h)\\h++$", "") : cell;
    }

    private static boolean hasSpace(String cell) {
        return !cell.isEmpty()
                && (isSpace(cell.charAt(0)) || isSpace(cell.charAt(cell.length() - 1)));
    }

    static boolean isSpace(char c) {
        return c == '\t' || Character.getType(c) == Character.SPACE_SEPARATOR;
    }

    /** A cell without its padding. The CSV reader has not seen quotes that follow a space. */
    public static String unpadded(String cell) {
        String text = strip(cell);
        return hasSpace(cell) && text.matches("(?s)\".*\"")
                ? text.substring(1, text.length() - 1).replace("\"\"", "\"")
                : text;
    }

    public void header(List<String> cells) {
        for (int i = 0; i < cells.size(); i++) {
            column(i).padded = hasSpace(cells.get(i));
        }
    }

    /** The values of a row. */
    public List<String> values(List<String> cells, long line) {
        List<String> values = new ArrayList<>(cells);
        for (int i = 0; i < cells.size(); i++) {
            if (hasSpace(cells.get(i)) && (column(i).padded || isSpace(cells.get(i).charAt(0)))) {
                Column column = column(i);
                column.firstLine = column.count++ == 0 ? line : column.firstLine;
                values.set(i, column.padded ? unpadded(cells.get(i)) : cells.get(i));
            }
        }
        return values;
    }

    /**
     * What the user should know about a column; nothing if its cells have no such spaces.
     *
     * @param value what a cell is, such as "key"
     */
    public List<String> warnings(String file, int at, String value) {
        Column column = column(at);
        if (column.count == 0) {
            return List.of();
        }
        return List.of(
                file
                        + ":"
                        + column.firstLine
                        + ": warning: check that this is intended: the "
                        + value
                        + " begins or ends with a space (rows like this: "
                        + column.count
                        + "). "
                        + (column.padded
                                ? "The header has such a space too, so the spaces are left out"
                                : "The space counts as part of the "
                                        + value
                                        + "; remove it unless the application passes it too"));
    }
}
