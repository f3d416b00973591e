package io.nextval.server.cli.importing.script;

/**
 * What a file means when it defines a sequence and does not say how far it is. Some tools say it
 * only of sequences that were used, and some never.
 *
 * @param exported see {@link Dialect#isExport}
 * @param rows whether the file has data
 * @param positions whether it says of any column how far it is
 */
record Doubts(Dialect dialect, boolean exported, boolean rows, boolean positions) {
    /**
     * An answer.
     *
     * @param atStart whether the sequence is taken to be at its start
     * @param doubt what a person should know; empty if the file is clear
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
            return new Answer(true, dialect == Dialect.MYSQL ? "" : "its table has no rows");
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
        return new Answer(
                true, "assumed unused, because the file does not give its current position");
    }

    /** What any of these files can have at its end, whatever database it is from. */
    private static String wayOut(boolean column) {
        return "add ALTER "
                + (column ? "TABLE … ALTER COLUMN …" : "SEQUENCE …")
                + " RESTART WITH n; at the end of the file";
    }
}
