package io.nextval.server.cli.number;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.sql.columns.KeyType;
import io.nextval.numbering.sql.columns.TableDescription;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/** Replaces the keys of rows that have no number. */
record NewKeys(TableDescription table) {

    /** The statements around a change that the guard trigger would refuse. */
    private record Correction(List<String> begin, List<String> end) {
        static Correction of(Connection connection) throws SQLException {
            DatabaseMetaData database = connection.getMetaData();
            String product = database.getDatabaseProductName();
            if (product.equals("PostgreSQL")) {
                return new Correction(List.of("SET LOCAL nextval.correction = 'on'"), List.of());
            } else if (product.matches("MySQL|MariaDB")) {
                return new Correction(
                        List.of("SET @nextval_correction = 1"),
                        List.of("SET @nextval_correction = NULL"));
            } else if (product.equals("SQLite")) {
                try (ResultSet found = database.getTables(null, null, "nextval_correction", null)) {
                    if (found.next()) {
                        return new Correction(
                                List.of("INSERT INTO nextval_correction DEFAULT VALUES"),
                                List.of("DELETE FROM nextval_correction"));
                    }
                }
            }
            return new Correction(List.of(), List.of());
        }
    }

    /** Whether the key is the id, to which other tables may refer. */
    boolean areIds() {
        return bare(requireNonNull(table.key())).equalsIgnoreCase(bare(table.id().sql()));
    }

    private static String bare(String column) {
        return column.replaceAll("[\"`\\[\\]\\s]", "");
    }

    /** Returns whether the row has the new key. It does not if it has changed since it was read. */
    boolean replace(Connection connection, Document row, UUID key) throws SQLException {
        Correction correction = Correction.of(connection);
        connection.setAutoCommit(false); // the pool rolls back, and resets this
        try (Statement statement = connection.createStatement()) {
            for (String sql : correction.begin) {
                statement.execute(sql);
            }
            boolean isReplaced = update(connection, row, key);
            for (String sql : correction.end) {
                statement.execute(sql);
            }
            connection.commit();
            return isReplaced;
        }
    }

    private boolean update(Connection connection, Document row, UUID key) throws SQLException {
        Object old = stored(connection, row.id(), requireNonNull(row.key()));
        if (old == null) {
            return false;
        }
        String sql =
                "UPDATE %1$s SET %2$s = ? WHERE %3$s = ? AND %2$s = ? AND %4$s"
                        .formatted(
                                table.table(), table.key(), table.id().sql(), table.lacksNumber());
        try (PreparedStatement update = connection.prepareStatement(sql)) {
            update.setObject(1, inFormOf(old, key));
            table.id().type().bind(update, 2, row.id());
            update.setObject(3, old);
            update.executeUpdate();
        }
        return stored(connection, row.id(), key) != null; // a trigger may have kept the old key
    }

    /** Returns the value of a row's key column; null unless that is this key. */
    private @Nullable Object stored(Connection connection, Object id, UUID key)
            throws SQLException {
        String sql =
                "SELECT %s FROM %s WHERE %s = ?"
                        .formatted(table.key(), table.table(), table.id().sql());
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            table.id().type().bind(query, 1, id);
            try (ResultSet row = query.executeQuery()) {
                return row.next() && key.equals(KeyType.read(row, 1)) ? row.getObject(1) : null;
            }
        }
    }

    /** The application must still be able to read the column, and to find the row by it. */
    private static Object inFormOf(Object old, UUID key) {
        String digits = key.toString().replace("-", "");
        if (old instanceof String text) {
            String spelled = text.contains("-") ? key.toString() : digits;
            return text.matches(".*[A-F].*") ? spelled.toUpperCase(Locale.ROOT) : spelled;
        }
        return old instanceof byte[] ? HexFormat.of().parseHex(digits) : key;
    }
}
