package io.nextval.server.cli.importing.source;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.function.Consumer;

/**
 * The ids that the columns of one sequence have in a database. One thread.
 *
 * @param connection without auto-commit; each method ends its transaction
 * @param reader quotes the names
 */
public record StoredIds(Connection connection, SourceReader reader, List<IdColumn> columns) {
    private static final int FETCH_ROWS = 10_000;

    /** Null if the columns are empty. */
    public @Nullable IdRange range() throws SQLException {
        IdRange range = null;
        try (Statement query = connection.createStatement()) {
            for (IdColumn column : columns) {
                String name = reader.quoted(column.column());
                try (ResultSet row =
                        query.executeQuery(
                                "SELECT MIN("
                                        + name
                                        + "), MAX("
                                        + name
                                        + ") FROM "
                                        + table(column))) {
                    BigDecimal least = row.next() ? row.getBigDecimal(1) : null;
                    if (least != null) {
                        range =
                                new IdRange(whole(least), whole(row.getBigDecimal(2)))
                                        .spanning(range);
                    }
                }
            }
        } finally {
            connection.rollback();
        }
        return range;
    }

    /** Streams the ids within a range, in any order. An id may come more than once. */
    public void forEach(IdRange range, Consumer<BigInteger> to) throws SQLException {
        try (Statement query = connection.createStatement()) {
            // MySQL's driver streams only with this value.
            query.setFetchSize(
                    connection.getMetaData().getDriverName().startsWith("MySQL")
                            ? Integer.MIN_VALUE
                            : FETCH_ROWS);
            for (IdColumn column : columns) {
                String name = reader.quoted(column.column());
                String sql =
                        "SELECT "
                                + name
                                + " FROM "
                                + table(column)
                                + " WHERE "
                                + name
                                + " BETWEEN "
                                + range.least()
                                + " AND "
                                + range.greatest();
                try (ResultSet rows = query.executeQuery(sql)) {
                    while (rows.next()) {
                        to.accept(whole(rows.getBigDecimal(1)));
                    }
                }
            }
        } finally {
            connection.rollback();
        }
    }

    private String table(IdColumn column) {
        return reader.quoted(column.schema()) + "." + reader.quoted(column.table());
    }

    private static BigInteger whole(BigDecimal id) {
        return id.setScale(0, RoundingMode.FLOOR).toBigInteger();
    }
}
