package io.nextval.numbering.sql;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.columns.TableName;
import io.nextval.numbering.sql.columns.ValueType;
import io.nextval.numbering.sql.database.Database;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gives the spellings of a series one counter if the database takes them for equal, as MySQL does
 * with {@code acme} and {@code Acme}. Thread-safe.
 *
 * <p>A spelling that has numbers keeps its counter. A due row with any other takes the spelling of
 * a numbered row, or else of the oldest due row. {@link NumberUpdates} stores that spelling with
 * the number. So a numbered row always names its counter exactly, and no reader needs this class.
 */
final class Spellings {
    private static final int KNOWN_MAX = 100_000;

    /** In a version, it separates the stored spelling from the rest. No database's text has it. */
    private static final char SEPARATOR = '\uffff';

    private final Database database;
    private final TableDescription table;

    /** The counter of each spelling, once a numbered row has shown it. */
    private final Map<String, String> known = new ConcurrentHashMap<>();

    private volatile @Nullable Boolean ignoresCase;

    Spellings(Database database, TableDescription table) {
        this.database = database;
        this.table = table;
    }

    /** Whether {@link #unified} has changed the row's series. */
    static boolean isRespelled(Document row) {
        return row.version().indexOf(SEPARATOR) >= 0;
    }

    /** The row as the table has it. */
    static Document asStored(Document row) {
        int end = row.version().lastIndexOf(SEPARATOR);
        return end < 0
                ? row
                : with(row, row.version().substring(0, end), row.version().substring(end + 1));
    }

    /**
     * Returns the rows, with the spellings of their counters if they are due.
     *
     * @param looksUp whether to ask the database about a spelling that is not known yet
     */
    List<Document> unified(List<Document> rows, boolean looksUp) throws SQLException {
        if (rows.isEmpty() || !ignoresCase()) {
            return rows;
        }
        Map<String, String> counters = new HashMap<>();
        List<Document> unified = new ArrayList<>();
        for (Document row : rows) {
            String series = row.series();
            String counter = series;
            if (series != null && row.isDue() && row.problem() == null) {
                counter = counters.getOrDefault(series, known.get(series));
                if (counter == null) {
                    counter = looksUp ? lookUp(row.id(), series) : series;
                    counters.put(series, counter);
                }
            }
            unified.add(
                    counter == null || counter.equals(series)
                            ? row
                            : with(row, counter, series + SEPARATOR + row.version()));
        }
        return unified;
    }

    private static Document with(Document row, String series, String version) {
        return new Document(
                row.id(),
                row.key(),
                row.tenant(),
                series,
                row.date(),
                row.number(),
                row.isFinal(),
                version,
                row.problem());
    }

    /** Only a plain column can be updated, and an id that is an expression may contain it. */
    private boolean ignoresCase() throws SQLException {
        Boolean result = ignoresCase;
        if (result == null) {
            TableDescription.Column series = table.series();
            result =
                    series != null
                            && series.type() == ValueType.TEXT
                            && TableName.parse(series.sql()) != null
                            && TableName.parse(table.id().sql()) != null
                            && equatesCases(series.sql());
            ignoresCase = result;
        }
        return result;
    }

    private boolean equatesCases(String column) throws SQLException {
        try {
            return database.probes()
                    .holds(
                            "SELECT count(*) FROM (%s UNION SELECT 'a' UNION SELECT 'A') spellings"
                                    .formatted(database.probes().select(column)));
        } catch (SQLException e) {
            if ("22P02".equals(e.getSQLState())) {
                return false; // PostgreSQL reports an enum as a text, but it takes only its labels
            }
            throw e;
        }
    }

    private String lookUp(Object id, String series) throws SQLException {
        String column = requireNonNull(table.series()).sql();
        String exact = exact(column);
        // It finds nothing if the row's series has changed since the row was read.
        String equal =
                "%1$s = (SELECT %1$s FROM %2$s WHERE %3$s = ? AND RTRIM(%1$s) = ?)"
                        .formatted(column, table.table(), table.id().sql());
        String start = "SELECT %s FROM %s WHERE %s AND ".formatted(column, table.table(), equal);
        String numbered = start + table.hasNumber() + " AND (" + table.scope() + ")";
        return database.onPrimary(
                connection -> {
                    String counter = first(connection, numbered, id, series, false);
                    if (counter == null) {
                        String oldest = start + table.isFinal() + " ORDER BY " + table.orderBy();
                        counter = first(connection, oldest, id, series, false);
                        return counter == null ? series : counter;
                    } else if (!counter.equals(series)
                            && first(connection, numbered + " AND " + exact, id, series, true)
                                    != null) {
                        counter = series;
                    }
                    if (known.size() >= KNOWN_MAX) {
                        known.clear();
                    }
                    known.put(series, counter);
                    return counter;
                });
    }

    /** Compares a text with a parameter, whatever its collation. */
    private String exact(String column) throws SQLException {
        String bytes =
                switch (database.product()) {
                    case "PostgreSQL" -> "convert_to(RTRIM(%s), 'UTF8')";
                    case "MySQL", "MariaDB" -> "HEX(CONVERT(RTRIM(%s) USING utf8mb4))";
                    case "SQLite" -> "HEX(RTRIM(%s))";
                    case "H2" -> "STRINGTOUTF8(RTRIM(%s))";
                    default -> "CAST(CAST(RTRIM(%s) AS nvarchar(1000)) AS varbinary(2000))";
                };
        return bytes.replace("%s", column) + " = " + bytes.replace("%s", "?");
    }

    private @Nullable String first(
            Connection connection, String sql, Object id, String series, boolean isExact)
            throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setMaxRows(1);
            table.id().type().bind(query, 1, id);
            query.setString(2, series);
            if (isExact) {
                query.setString(3, series);
            }
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? Document.text(row.getString(1)) : null;
            }
        }
    }
}
