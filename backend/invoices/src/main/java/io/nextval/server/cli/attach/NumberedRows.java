package io.nextval.server.cli.attach;

import io.nextval.numbering.Document;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.catalog.Triggers;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.Connections;
import io.nextval.numbering.sql.database.Database;
import io.nextval.numbering.sql.database.QuestionMarks;

import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.function.Consumer;

/** Reads all numbered rows of a table in pages, so that no transaction lasts long. One thread. */
final class NumberedRows {
    private static final int PAGE_ROWS = 20_000;

    private final SqlTable rows;
    private final String scope;
    private @Nullable Object last;
    private boolean descends;

    private NumberedRows(SqlTable rows, String scope) {
        this.rows = rows;
        this.scope = scope;
    }

    /** Reads the rows that neither {@code where} nor the guard of another sequence selects. */
    static void forEachOutside(SqlTable rows, Consumer<Document> sink) throws SQLException {
        TableDescription table = rows.description();
        if (table.scope().equals(TableDescription.ALL)) {
            return;
        }
        StringBuilder claimed = new StringBuilder('(' + table.scope() + ')');
        for (String other : new Triggers(rows.database(), table).read().otherScopes().values()) {
            String scope = rows.database().isPostgres() ? QuestionMarks.escaped(other) : other;
            if (!other.equals(TableDescription.ALL) && isValid(rows, scope)) {
                claimed.append(" OR (").append(scope).append(')');
            }
        }
        try {
            forEach(rows, "CASE WHEN " + claimed + " THEN 1 ELSE 0 END = 0", sink);
        } catch (SQLException e) {
            if (!String.valueOf(e.getSQLState()).startsWith("22")) {
                throw e;
            }
            throw new SQLException(
                    "cannot read the numbered rows outside where. Make series-column and date-column valid for every row, for example with CASE: "
                            + e.getMessage(),
                    e.getSQLState(),
                    e);
        }
    }

    /** Whether another guard's condition still runs. One of its columns may have been renamed. */
    private static boolean isValid(SqlTable rows, String scope) throws SQLException {
        try {
            return !new NumberedRows(rows, scope).read("1 = 0", null, 1, row -> {});
        } catch (SQLException e) {
            if (Database.isOfServer(e)) {
                throw e;
            }
            return false;
        }
    }

    static void forEach(SqlTable rows, String scope, Consumer<Document> sink) throws SQLException {
        NumberedRows pages = new NumberedRows(rows, scope);
        String id = rows.description().id().sql();
        boolean hasMore = pages.read(id + " IS NOT NULL", null, PAGE_ROWS, sink);
        while (hasMore) {
            hasMore = pages.read(id + " > ?", pages.last, PAGE_ROWS, sink);
        }
        boolean unused = pages.read(id + " IS NULL", null, Integer.MAX_VALUE, sink);
    }

    /** Reads one page, from the greatest id down. */
    static void forEachNewest(SqlTable rows, Consumer<Document> sink) throws SQLException {
        NumberedRows page = new NumberedRows(rows, rows.description().scope());
        page.descends = true;
        boolean unused =
                page.read(rows.description().id().sql() + " IS NOT NULL", null, PAGE_ROWS, sink);
    }

    /** Returns whether the page was full. */
    private boolean read(
            String condition, @Nullable Object after, int limit, Consumer<Document> sink)
            throws SQLException {
        TableDescription table = rows.description();
        boolean hasLimit = rows.database().product().matches("PostgreSQL|MySQL|MariaDB|SQLite");
        String select = "SELECT " + rows.queries().columns(false) + " FROM " + table.table();
        String where = " WHERE " + table.hasNumber() + " AND (" + scope + ") AND " + condition;
        String sql =
                select
                        + where
                        + " ORDER BY "
                        + table.id().sql()
                        + (descends ? " DESC" : "")
                        + (hasLimit ? " LIMIT " + limit : "");
        Connections.Work<Integer> page =
                connection -> {
                    try (PreparedStatement query = connection.prepareStatement(sql)) {
                        query.setMaxRows(hasLimit ? 0 : limit);
                        if (after != null) {
                            table.id().type().bind(query, 1, after);
                        }
                        return read(query, sink);
                    }
                };
        int count = rows.database().statement(false, page);
        if (count == PAGE_ROWS && limit == PAGE_ROWS && (last == null || last.equals(after))) {
            throw new SQLException("the ids must be integers of 64 bits, texts or UUIDs", "22003");
        }
        return count == limit;
    }

    private int read(PreparedStatement query, Consumer<Document> sink) throws SQLException {
        int count = 0;
        try (ResultSet row = query.executeQuery()) {
            for (; row.next(); count++) {
                sink.accept(rows.queries().document(row));
                Object id = rows.description().id().type().read(row, 1);
                last = id == null ? last : id;
            }
        }
        return count;
    }
}
