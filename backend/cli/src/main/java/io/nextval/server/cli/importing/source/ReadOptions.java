package io.nextval.server.cli.importing.source;

import java.util.function.Predicate;

/**
 * Selects what to read from a source.
 *
 * @param wanted selects sequences by their name in the cluster; the others are not read
 * @param columnNames the name template for an auto-increment column without a sequence, with {@code
 *     {table}} and {@code {column}}
 * @param compareColumns whether to advance a sequence past the values in its column
 * @param assumeUnused whether a script's sequence without a position is at its start
 */
public record ReadOptions(
        Predicate<String> wanted,
        String columnNames,
        boolean compareColumns,
        boolean assumeUnused) {
    /** PostgreSQL's name for the sequence of a serial or identity column. */
    public static final String COLUMN_NAMES = "{table}_{column}_seq";

    /** Options that assume nothing about a sequence without a position. */
    public ReadOptions(Predicate<String> wanted, String columnNames, boolean compareColumns) {
        this(wanted, columnNames, compareColumns, false);
    }

    String columnName(String table, String column) {
        return columnNames.replace("{table}", table).replace("{column}", column);
    }
}
