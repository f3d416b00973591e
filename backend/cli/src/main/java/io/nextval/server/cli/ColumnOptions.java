package io.nextval.server.cli;

import io.nextval.server.cli.documents.DocumentColumns;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

/** A picocli mixin with the query and the columns of one sequence's documents. */
final class ColumnOptions {
    @Option(
            names = "--query",
            paramLabel = "SQL",
            description = "SELECT that returns the documents, if their source is a JDBC URL.")
    private @Nullable String query;

    @Option(
            names = "--key-column",
            paramLabel = "COLUMN",
            description =
                    "Column of the keys: a header name, or a position starting at 1."
                            + " Default: key.")
    private @Nullable String key;

    @Option(
            names = "--number-column",
            paramLabel = "COLUMN",
            description = "Column of the numbers. Default: number.")
    private @Nullable String number;

    @Option(
            names = "--code-column",
            paramLabel = "COLUMN",
            description =
                    "Column of the formatted numbers that nextcode returned, instead of"
                            + " --number-column. Default: code.")
    private @Nullable String code;

    @Option(
            names = "--series-column",
            paramLabel = "COLUMN",
            description = "Column of the series, for a sequence WITH SERIES. Default: series.")
    private @Nullable String series;

    @Option(
            names = "--date-column",
            paramLabel = "COLUMN",
            description =
                    "Column of the documents' dates, as in 2026-03-31, for a sequence with"
                            + " PER or a date in its FORMAT. Default: on_date or date.")
    private @Nullable String date;

    @Option(
            names = "--state-column",
            paramLabel = "COLUMN",
            description =
                    "Column that says settled, open or void. Default: state, except when"
                            + " reconcile reads a file.")
    private @Nullable String state;

    @Option(
            names = "--reason-column",
            paramLabel = "COLUMN",
            description = "Column of the reasons of void numbers. Default: reason.")
    private @Nullable String reason;

    @Nullable String query() {
        return query;
    }

    DocumentColumns columns() {
        if (code != null && number != null) {
            throw DatabaseOptions.usage(
                    "--code-column replaces --number-column; give only one of them");
        }
        return new DocumentColumns(key, number, code, series, date, state, reason);
    }
}
