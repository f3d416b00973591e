package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Dialect;

/**
 * Decides whether a sequence without a position in the file is unused. Some tools write positions
 * only for used sequences, and some never do.
 *
 * @param exported see {@link Dialect#isExport}
 * @param rows whether the file has table data
 * @param positions whether the file gives the position of any auto-increment column
 */
record Doubts(Dialect dialect, boolean exported, boolean rows, boolean positions) {
    static final String NO_ROWS = "its table has no rows";
    static final String ASSUMED_UNUSED =
            "assumed unused, because the file does not give its current position";

    /**
     * The decision.
     *
     * @param atStart whether the sequence is taken to be at its start
     * @param doubt a warning for the user; empty if the file is clear
     */
    record Answer(boolean atStart, String doubt) {}

    Answer about(Counter counter) {
        if (!counter.defined) {
            return new Answer(false, "the file does not define it; dump definitions and data");
        }
        boolean column = counter.place.column() != null;
        boolean seen = counter.values.least() != null;
        if (seen || dialect.startIsPosition()) {
            return new Answer(true, "");
        }
        if (column && rows) {
            return new Answer(true, dialect == Dialect.MYSQL ? "" : NO_ROWS);
        }
        if (dialect == Dialect.MYSQL && column && positions) {
            return new Answer(true, "");
        }
        if (exported) {
            return new Answer(
                    false,
                    "the file gives its start value but not its current position; "
                            + wayOut(column));
        }
        return new Answer(true, ASSUMED_UNUSED);
    }

    /** A remedy that works in every dialect. */
    private static String wayOut(boolean column) {
        return "add ALTER "
                + (column ? "TABLE … ALTER COLUMN …" : "SEQUENCE …")
                + " RESTART WITH n; at the end of the file";
    }
}
