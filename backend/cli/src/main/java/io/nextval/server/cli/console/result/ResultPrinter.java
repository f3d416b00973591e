package io.nextval.server.cli.console.result;

import java.io.PrintWriter;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;

/** Prints the rows of one result in one format. */
public interface ResultPrinter {
    /** Prints all rows that are left. */
    void print(ResultSet rows) throws SQLException;

    /**
     * Returns the printer for the display's format.
     *
     * @param width the width of the terminal; {@link Integer#MAX_VALUE} if the output is not one
     */
    static ResultPrinter of(Display display, PrintWriter out, int width) {
        return switch (display.format()) {
            case TABLE ->
                    switch (display.expanded()) {
                        case OFF -> new ResultTable(out);
                        case ON -> new ExpandedTable(out);
                        case AUTO -> new ResultTable(out, width);
                    };
            case CSV -> new CsvRows(out, false);
            case RAW_CSV -> new CsvRows(out, true);
            case JSON -> new JsonRows(out);
        };
    }

    /** Whether a constant of {@link Types} is numeric. */
    static boolean isNumeric(int type) {
        return switch (type) {
            case Types.TINYINT,
                    Types.SMALLINT,
                    Types.INTEGER,
                    Types.BIGINT,
                    Types.NUMERIC,
                    Types.DECIMAL,
                    Types.REAL,
                    Types.FLOAT,
                    Types.DOUBLE ->
                    true;
            default -> false;
        };
    }
}
