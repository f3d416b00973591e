package io.nextval.server.cli.console.result;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/** How rows are printed. */
public enum OutputFormat {
    /** Aligned columns with a header and a count, as psql prints them. */
    TABLE,
    /**
     * A header and one line for each row, fields with commas between them (RFC 4180). A text that a
     * spreadsheet would take for a formula has an apostrophe in front.
     */
    CSV,
    /** The same with every text unchanged. */
    RAW_CSV,
    /** An array with one object for each row. */
    JSON;

    /** The format names that a user may specify. */
    public static final String ALLOWED = "table, csv, raw-csv, json";

    /** The format of this name, or null; psql's {@code aligned} is the table. */
    public static @Nullable OutputFormat of(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "table", "aligned" -> TABLE;
            case "csv" -> CSV;
            case "raw-csv" -> RAW_CSV;
            case "json" -> JSON;
            default -> null;
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
