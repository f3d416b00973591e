package io.nextval.jdbc.metadata;

import io.nextval.jdbc.connection.ConnectionOwner;
import io.nextval.jdbc.connection.NextvalConnection;
import io.nextval.jdbc.connection.NextvalPreparedStatement;
import io.nextval.jdbc.connection.NextvalStatement;
import io.nextval.jdbc.results.NextvalResultSet;
import io.nextval.jdbc.rows.ListedRows;
import io.nextval.jdbc.rows.PagedRows;
import io.nextval.jdbc.rows.Rows;
import io.nextval.jdbc.rows.Session;

import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/** Runs the catalog queries of DatabaseMetaData. */
public final class CatalogSearch {
    private static final String ANY = "%";

    /**
     * Rows of one result. A server gives 100,000 rows and 12 MB at most, which is enough for this
     * many unless names are very long.
     */
    private static final int PAGE_ROWS = 10_000;

    /** More than a table has columns. */
    private static final int PAGE_ROWS_MIN = 1_000;

    private static final String RESULT_TOO_LARGE = "54000";

    private final NextvalConnection connection;
    private int pageRows = PAGE_ROWS;

    public CatalogSearch(NextvalConnection connection) {
        this.connection = connection;
    }

    /**
     * All rows of a query, however many, in the order of some columns. They are asked for in pages,
     * each of what comes after the last row of the one before: what is created or dropped meanwhile
     * may be in it or not, and all else is there once. Several rows with the same keys, such as the
     * columns of a table, stay together, and must be few.
     *
     * @param sql ends with a condition
     * @param first where these columns begin in a row
     * @param keys their names, one after the other as in the row; all are texts
     * @param parameters of the query
     */
    public List<List<@Nullable Object>> rows(
            String sql, int first, List<String> keys, String... parameters) throws SQLException {
        PagedRows.Pages pages = pages(sql, first, keys, parameters);
        List<List<@Nullable Object>> all = new ArrayList<>();
        for (List<List<@Nullable Object>> page = pages.next();
                !page.isEmpty();
                page = pages.next()) {
            all.addAll(page);
        }
        return all;
    }

    /** The same, page by page. */
    PagedRows.Pages pages(String sql, int first, List<String> keys, String... parameters) {
        return new Pages(sql, first, keys, List.of(parameters));
    }

    private final class Pages implements PagedRows.Pages {
        private final String sql;
        private final int first;
        private final List<String> keys;
        private final List<String> parameters;
        private final String order;
        private String next;
        private List<String> values;
        private int wanted = PAGE_ROWS_MIN;
        private boolean complete;

        Pages(String sql, int first, List<String> keys, List<String> parameters) {
            this.sql = sql;
            this.first = first;
            this.keys = keys;
            this.parameters = parameters;
            this.order = " ORDER BY " + String.join(", ", keys);
            this.next = sql;
            this.values = parameters;
        }

        @Override
        public List<List<@Nullable Object>> next() throws SQLException {
            if (complete) {
                return List.of();
            }
            int most = Math.min(wanted, pageRows);
            List<List<@Nullable Object>> page = page(next + order, values, most);
            wanted = PAGE_ROWS;
            if (page.size() < Math.min(most, pageRows)) {
                complete = true;
                return page;
            }
            List<@Nullable Object> cut = keysOf(page.get(page.size() - 1));
            int whole = page.size() - 1;
            while (whole > 0 && keysOf(page.get(whole - 1)).equals(cut)) {
                whole--;
            }
            next = sql + " AND (" + from(keys) + ")";
            values = new ArrayList<>(parameters);
            for (int i = 0; i < keys.size(); i++) {
                String key = String.valueOf(cut.get(i));
                values.add(key);
                if (i < keys.size() - 1) {
                    values.add(key);
                }
            }
            return page.subList(0, whole);
        }

        private List<@Nullable Object> keysOf(List<@Nullable Object> row) {
            return row.subList(first, first + keys.size());
        }
    }

    /**
     * Builds a keyset condition: the row is not before the one with the given keys. Each key but
     * the last takes two parameters.
     */
    private static String from(List<String> keys) {
        String key = keys.get(0);
        return keys.size() == 1
                ? key + " >= ?"
                : key + " > ? OR " + key + " = ? AND (" + from(keys.subList(1, keys.size())) + ")";
    }

    private List<List<@Nullable Object>> page(String sql, List<String> parameters, int most)
            throws SQLException {
        while (true) {
            try {
                return run(sql + " LIMIT " + Math.min(most, pageRows), parameters);
            } catch (SQLException e) {
                if (!RESULT_TOO_LARGE.equals(e.getSQLState()) || pageRows <= PAGE_ROWS_MIN) {
                    throw e;
                }
                pageRows /= 2;
            }
        }
    }

    private List<List<@Nullable Object>> run(String sql, List<String> parameters)
            throws SQLException {
        try (PreparedStatement query =
                connection.opened(
                        new NextvalPreparedStatement(connection, sql, ConnectionOwner.NOBODY))) {
            for (int i = 0; i < parameters.size(); i++) {
                query.setString(i + 1, parameters.get(i));
            }
            try (ResultSet rows = query.executeQuery()) {
                return rows.unwrap(NextvalResultSet.class).readAll();
            }
        }
    }

    /** A result of its own, which closes its statement when it is closed. */
    ResultSet result(MetaDataResult kind, List<List<@Nullable Object>> rows) throws SQLException {
        return result(kind, new ListedRows(rows));
    }

    ResultSet result(MetaDataResult kind, Rows rows) throws SQLException {
        NextvalStatement statement = connection.opened(new NextvalStatement(connection));
        connection.checkOpen();
        statement.closeOnCompletion();
        return statement.show(kind.columns(), rows);
    }

    /** Sorted by texts, in the order of these columns. */
    ResultSet sorted(MetaDataResult kind, List<List<@Nullable Object>> rows, int... columns)
            throws SQLException {
        rows.sort(
                (a, b) -> {
                    int order = 0;
                    for (int i = 0; i < columns.length && order == 0; i++) {
                        order = compare(a.get(columns[i]), b.get(columns[i]));
                    }
                    return order;
                });
        return result(kind, rows);
    }

    private static int compare(@Nullable Object a, @Nullable Object b) {
        return a instanceof Long x && b instanceof Long y
                ? Long.compare(x, y)
                : String.valueOf(a).compareTo(String.valueOf(b));
    }

    /** Null matches any catalog. So does an empty name, which tools without catalogs pass. */
    static boolean isCatalog(@Nullable String catalog) {
        return catalog == null || catalog.isEmpty() || catalog.equals(Session.DATABASE);
    }

    /** A pattern of JDBC is one of LIKE; null stands for all. */
    static String like(@Nullable String pattern) {
        return pattern == null ? ANY : pattern;
    }

    /** Whether the name matches a LIKE pattern with {@code %}, {@code _} and backslash. */
    static boolean matches(@Nullable String pattern, String name) {
        if (pattern == null || pattern.equals(ANY)) {
            return true;
        }
        StringBuilder regex = new StringBuilder();
        for (int i = 0; i < pattern.length(); i++) {
            char c = pattern.charAt(i);
            if (c == '\\' && i + 1 < pattern.length()) {
                i++;
                regex.append(Pattern.quote(String.valueOf(pattern.charAt(i))));
            } else if (c == '%') {
                regex.append(".*");
            } else if (c == '_') {
                regex.append('.');
            } else {
                regex.append(Pattern.quote(String.valueOf(c)));
            }
        }
        return Pattern.compile(regex.toString(), Pattern.DOTALL).matcher(name).matches();
    }

    static List<@Nullable Object> row(@Nullable Object... cells) {
        List<@Nullable Object> row = new ArrayList<>(cells.length);
        Collections.addAll(row, cells);
        return row;
    }
}
