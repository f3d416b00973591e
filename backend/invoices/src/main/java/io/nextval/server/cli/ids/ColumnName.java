package io.nextval.server.cli.ids;

import io.nextval.rules.SqlQuotes;
import io.nextval.server.cli.tables.SettingsFile;

import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A column with its table, and perhaps its schema. Every part is quoted in a query, so it may be a
 * reserved word, and cannot be anything but a name.
 *
 * @param parts as they were written, with their quotes
 */
record ColumnName(List<String> parts) {
    private static final Pattern PART =
            Pattern.compile(
                    "\\s*+([\\p{L}\\p{N}_$]++|\"(?:[^\"\\p{Cc}]|\"\")++\"|`(?:[^`\\p{Cc}]|``)++`)\\s*+([.,]|$)");
    private static final Pattern PLAIN = Pattern.compile("[a-z0-9_]+");
    private static final Pattern ASCII_CAPITALS = Pattern.compile("[A-Z]+");

    static ColumnName of(LocalColumn column) {
        return new ColumnName(
                Stream.of(column.schema(), column.table(), column.name())
                        .map(
                                part ->
                                        PLAIN.matcher(part).matches()
                                                ? part
                                                : SqlQuotes.identifier(part))
                        .toList());
    }

    /** Reads a list that is separated by commas. */
    static List<ColumnName> parseAll(SettingsFile.Line line) {
        List<ColumnName> columns = new ArrayList<>();
        List<String> parts = new ArrayList<>();
        Matcher part = PART.matcher(line.value());
        while (part.lookingAt()) {
            parts.add(part.group(1));
            if (!part.group(2).equals(".")) {
                if (parts.size() < 2 || parts.size() > 3) {
                    break;
                }
                columns.add(new ColumnName(List.copyOf(parts)));
                parts.clear();
            }
            if (part.group(2).isEmpty()) {
                return columns;
            }
            part.region(part.end(), line.value().length());
        }
        throw line.refusal(
                "bad value for columns: write TABLE.COLUMN or SCHEMA.TABLE.COLUMN, with commas between several, as in orders.id, \"Order Lines\".id");
    }

    String table(DatabaseMetaData database) throws SQLException {
        List<String> quoted = new ArrayList<>();
        for (String part : parts.subList(0, parts.size() - 1)) {
            quoted.add(quoted(part, database));
        }
        return String.join(".", quoted);
    }

    String column(DatabaseMetaData database) throws SQLException {
        return quoted(parts.get(parts.size() - 1), database);
    }

    /** Returns the parts as the database stores them. */
    List<String> stored(DatabaseMetaData database) throws SQLException {
        List<String> stored = new ArrayList<>();
        for (String part : parts) {
            stored.add(stored(part, database));
        }
        return stored;
    }

    private static String quoted(String part, DatabaseMetaData database) throws SQLException {
        return SqlQuotes.identifier(stored(part, database), database.getIdentifierQuoteString());
    }

    /** A name without quotes is folded as the database folds it. */
    private static String stored(String part, DatabaseMetaData database) throws SQLException {
        String first = part.substring(0, 1);
        if (first.equals("\"") || first.equals("`")) {
            return part.substring(1, part.length() - 1).replace(first + first, first);
        } else if (database.storesLowerCaseIdentifiers()) {
            return ASCII_CAPITALS
                    .matcher(part)
                    .replaceAll(capitals -> capitals.group().toLowerCase(Locale.ROOT));
        }
        return database.storesUpperCaseIdentifiers() ? part.toUpperCase(Locale.ROOT) : part;
    }

    @Override
    public String toString() {
        return String.join(".", parts);
    }
}
