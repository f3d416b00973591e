package io.nextval.numbering.sql;

import static java.util.Objects.requireNonNull;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.numbering.Batches;
import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.sql.catalog.Guard;
import io.nextval.numbering.sql.catalog.Triggers;
import io.nextval.numbering.sql.columns.KeyType;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.Database;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Finds rows by their keys, on the primary. Thread-safe. */
final class KeyLookups {
    /** With all spellings of each, this stays below Oracle's limit for an IN list. */
    private static final int KEYS_MAX = 128;

    private final Database database;
    private final TableDescription table;
    private final RowQueries queries;
    private final Triggers triggers;
    private volatile @Nullable KeyType type;

    KeyLookups(Database database, TableDescription table, RowQueries queries, Triggers triggers) {
        this.database = database;
        this.table = table;
        this.queries = queries;
        this.triggers = triggers;
    }

    /** Checks the key column once, for a table that could not be read at the start. */
    void checkColumn() throws SQLException {
        String key = table.key();
        if (type == null && key != null) {
            type = database.statement(false, connection -> type(connection, table.table(), key));
        }
    }

    /** See {@link DocumentTable#withKeys}. */
    List<Document> rows(List<UUID> keys, String columns) throws SQLException {
        String key = requireNonNull(table.key());
        return database.onPrimary(
                connection -> {
                    KeyType known = type != null ? type : type(connection, table.table(), key);
                    type = known;
                    List<Document> rows = new ArrayList<>();
                    select(
                            connection,
                            "SELECT " + columns + " FROM " + table.table() + " WHERE " + key,
                            known,
                            keys,
                            row -> rows.add(queries.document(row)));
                    return rows;
                });
    }

    /** See {@link DocumentTable#otherTablesWith}. A table that cannot be read may have any key. */
    Map<UUID, String> otherTables(List<UUID> keys) throws SQLException {
        Map<UUID, String> found = new HashMap<>();
        for (Map.Entry<String, Guard> sibling : triggers.read().siblings().entrySet()) {
            String name = sibling.getKey();
            try {
                keysIn(name, sibling.getValue().key(), keys).forEach(key -> found.put(key, name));
            } catch (SQLException e) {
                if (Database.isOfServer(e) || database.isConflict(e)) {
                    throw e;
                }
                String doubt = name + ", or may have: it cannot be read (" + e.getMessage() + ")";
                keys.forEach(key -> found.putIfAbsent(key, doubt));
            }
        }
        return found;
    }

    private List<UUID> keysIn(String other, String column, List<UUID> keys) throws SQLException {
        return database.onPrimary(
                connection -> {
                    List<UUID> found = new ArrayList<>();
                    select(
                            connection,
                            "SELECT " + column + " FROM " + other + " WHERE " + column,
                            type(connection, other, column),
                            keys,
                            row -> found.add(requireNonNull(KeyType.read(row, 1))));
                    return found;
                });
    }

    private static KeyType type(Connection connection, String table, String column)
            throws SQLException {
        KeyType type = KeyType.of(connection, table, column);
        if (type == null) {
            throw new SQLException(
                    "the key column " + column + " of " + table + " must hold a UUID", "42804");
        }
        return type;
    }

    private static void select(
            Connection connection,
            String start,
            KeyType type,
            List<UUID> keys,
            Jdbc.Visitor visitor)
            throws SQLException {
        List<UUID> distinct = keys.stream().distinct().toList();
        for (int from = 0; from < distinct.size(); from += KEYS_MAX) {
            List<Object> values = new ArrayList<>();
            Batches.padded(distinct.subList(from, Math.min(distinct.size(), from + KEYS_MAX)))
                    .forEach(key -> values.addAll(type.spellings(key)));
            String sql = start + " IN (" + Batches.marks(values.size()) + ")";
            Jdbc.forEach(connection, sql, visitor, values.toArray());
        }
    }
}
