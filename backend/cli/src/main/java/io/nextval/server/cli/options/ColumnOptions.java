package io.nextval.server.cli.options;

import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.cli.tables.TableSettings;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.util.List;

/**
 * A picocli mixin with the sequence and the columns of {@code --table}, for a command that has no
 * other source of documents.
 */
public final class ColumnOptions {
    @Option(names = "--sequence", paramLabel = "NAME", description = "Sequence of --table.")
    private @Nullable String sequence;

    @Option(
            names = "--key-column",
            paramLabel = "COLUMN",
            description =
                    "Column of --table with the UUID that says which document a row is. It may be the id. nextval attach adds it if it is missing, by default as nextval_key.")
    private @Nullable String key;

    @Option(
            names = "--number-column",
            paramLabel = "COLUMN",
            description =
                    "Column of --table that gets the number: the formatted text, or the bare number if it is an integer.")
    private @Nullable String number;

    @Option(
            names = "--series-column",
            paramLabel = "COLUMN",
            description = "Column of --table with the series, for a sequence WITH SERIES.")
    private @Nullable String series;

    @Option(
            names = "--date-column",
            paramLabel = "COLUMN",
            description =
                    "Column of --table with the date that selects the period and fills the format.")
    private @Nullable String date;

    /** Refuses a column option that has no {@code --table}. */
    public void check(TableOptions tables) {
        if (!tables.hasTableOption()
                && (key != null || number != null || series != null || date != null)) {
            throw StartupException.usage(
                    "the column options apply only to --table; add that option, or write their keys into the table file");
        }
    }

    /** Returns the described tables; an empty list if there is none. */
    public List<InvoiceTable> tables(
            TableOptions tables, String schema, TableSettings.Login login) {
        return tables.tables(
                sequence == null ? null : DatabaseOptions.sequence(sequence, schema, "--sequence"),
                schema,
                name -> new TableOptions.Columns(key, number, series, date),
                login);
    }
}
