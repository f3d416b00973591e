package io.nextval.routing.text;

import io.nextval.routing.url.GlobalName;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;

/**
 * Routes {@code SELECT last_value, is_called FROM s}, which reads a PostgreSQL sequence as a table.
 * A real table may have the same name and column, so the database is asked first.
 */
final class SequenceState {
    private SequenceState() {}

    /** The route of such a query, or null for any other statement. */
    static @Nullable Route route(SqlText sql, NameResolver names) throws SQLException {
        int from = sql.vendor() == Vendor.POSTGRESQL ? CatalogQuery.from(sql, 0) : -1;
        SqlText.Name table = from < 0 || !sql.isWord(0, "select") ? null : sql.name(from + 1);
        boolean function = table != null && sql.isSymbol(table.next(), "(");
        if (table == null || function || !readsState(sql, from)) {
            return null;
        }
        GlobalName sequence = names.identifier(table.qualifier(), table.name()).sequence();
        if (sequence == null || names.isTable(sql.text(from + 1, table.next()))) {
            return null;
        }
        return isAlone(sql, from, table.next())
                ? new Route.ToCluster(sql.text(0, from + 1) + ' ' + sequence.quoted(), false)
                : new Route.Refused(
                        "reading the state of the global sequence "
                                + sequence
                                + " inside another query is not supported; use SELECT"
                                + " last_value, is_called FROM s");
    }

    private static boolean readsState(SqlText sql, int from) {
        for (int i = 1; i < from; i++) {
            if (sql.isWord(i, "last_value") && !sql.isSymbol(i + 1, "(")) {
                return true;
            }
        }
        return false;
    }

    private static boolean isAlone(SqlText sql, int from, int after) {
        int at = 1;
        while (at < from
                && (sql.isWord(at, "last_value")
                        || sql.isWord(at, "is_called")
                        || sql.isWord(at, "log_cnt"))) {
            at += sql.isSymbol(at + 1, ",") ? 2 : 1;
        }
        boolean ends = after >= sql.size() || (after == sql.size() - 1 && sql.isSymbol(after, ";"));
        return at == from && ends;
    }
}
