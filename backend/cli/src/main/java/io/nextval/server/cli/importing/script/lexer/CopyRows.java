package io.nextval.server.cli.importing.script.lexer;

import java.io.IOException;
import java.util.List;

/** Reads the rows after PostgreSQL's COPY: tabs between values, up to a line with {@code \.}. */
final class CopyRows {
    /** Longer than any number. */
    private static final int KEPT_CHARS = 64;

    private static final String NULL = "\\N";
    private static final String WHAT = "the rows of COPY";

    private final Characters in;
    private final String file;
    private final Spaces spaces;
    private final List<? extends CopyColumn> columns;
    private final Runnable rowEnd;
    private final StringBuilder value = new StringBuilder();

    /**
     * Creates a reader.
     *
     * @param columns the target columns, in order
     * @param rowEnd runs after each row
     */
    CopyRows(
            Characters in,
            String file,
            Spaces spaces,
            List<? extends CopyColumn> columns,
            Runnable rowEnd) {
        this.rowEnd = rowEnd;
        this.in = in;
        this.file = file;
        this.spaces = spaces;
        this.columns = columns;
    }

    /** Starts reading after the semicolon. */
    void read() throws IOException {
        if (in.begins("\\.")) { // the statement lacks its semicolon, and has run over its rows
            in.skip(2);
            return;
        }
        spaces.begin();
        for (char c = spaces.readInside(WHAT); c != '\n'; c = spaces.readInside(WHAT)) {
            // The rows begin on the next line.
        }
        while (!(in.peek() == '\\' && in.peek(1) == '.' && in.restIsBlank(2))) {
            readRow();
        }
        in.skip(2);
    }

    private void readRow() throws IOException {
        Line line = new Line(file, in.line());
        int column = 0;
        value.setLength(0);
        while (true) {
            char c = spaces.readInside(WHAT);
            if (c != '\t' && c != '\n') {
                if (value.length() < KEPT_CHARS) {
                    value.append(c);
                }
                continue;
            }
            if (column < columns.size() && !NULL.contentEquals(value)) {
                columns.get(column).take(value, line);
            }
            if (c == '\n') {
                rowEnd.run();
                return;
            }
            value.setLength(0);
            column++;
        }
    }
}
