package io.nextval.numbering.sql;

import io.nextval.numbering.Batches;
import io.nextval.numbering.Document;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.columns.TableDescription.Column;
import io.nextval.numbering.sql.columns.TableName;
import io.nextval.numbering.sql.database.Database;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Gives rows without a number their own values, in a transaction that has locked them. Thread-safe.
 *
 * <p>PostgreSQL, MySQL and MariaDB get one UPDATE for all rows. Other databases get a JDBC batch.
 *
 * <p><b>The UPDATE must wait for no other row.</b> MySQL and MariaDB lock every row that they read,
 * and prefer to scan a table if the ids are a large part of it. One uncommitted INSERT would then
 * stop the numbering. So the statement forces an index on the id. A view has none to name, and gets
 * the batch.
 */
final class RowUpdates {
    private static final int MYSQL_NO_SUCH_INDEX = 1176;

    private final Database database;
    private final TableDescription table;
    private final RowQueries queries;

    /** MySQL's hint for the index on the id; null until one was found. */
    private volatile @Nullable String indexHint;

    /** A column, and the value that a row gets in it. */
    record Assignment(Column column, Function<Document, Object> value) {}

    RowUpdates(Database database, TableDescription table, RowQueries queries) {
        this.database = database;
        this.table = table;
        this.queries = queries;
    }

    /** Whether an error says only that the index has gone. The next update looks for another. */
    boolean hasLostIndex(SQLException error) {
        if (indexHint == null || error.getErrorCode() != MYSQL_NO_SUCH_INDEX) {
            return false;
        }
        indexHint = null;
        return true;
    }

    /**
     * Changes each row, or throws.
     *
     * @param suffix text for the end of the SET clause
     */
    void update(
            Connection connection, List<Document> rows, List<Assignment> assignments, String suffix)
            throws SQLException {
        String hint = rows.size() == 1 ? null : hint(connection);
        if (hint == null) {
            updateEach(connection, rows, assignments, suffix);
        } else {
            updateAll(connection, hint, rows, assignments, suffix);
        }
    }

    /**
     * The CASE in the condition keeps the planner from searching the number's index for NULL. Each
     * ELSE gives the parameters their column's type.
     */
    private void updateAll(
            Connection connection,
            String hint,
            List<Document> rows,
            List<Assignment> assignments,
            String suffix)
            throws SQLException {
        List<Document> padded = Batches.padded(rows);
        String cases = "CASE " + table.id().sql() + " WHEN ? THEN ?".repeat(padded.size());
        String sql =
                "UPDATE %s%s SET %s%s WHERE %s AND CASE WHEN %s THEN 1 END = 1"
                        .formatted(
                                table.table(),
                                hint,
                                setClause(
                                        assignments, column -> cases + " ELSE " + column + " END"),
                                suffix,
                                queries.idIn(padded.size()),
                                table.lacksNumber());
        try (PreparedStatement update = connection.prepareStatement(sql)) {
            int index = 1;
            for (Assignment each : assignments) {
                for (Document row : padded) {
                    table.id().type().bind(update, index++, row.id());
                    each.column.type().bind(update, index++, each.value.apply(row));
                }
            }
            for (Document row : padded) {
                table.id().type().bind(update, index++, row.id());
            }
            requireCount(update.executeUpdate(), rows.size());
        }
    }

    private void updateEach(
            Connection connection, List<Document> rows, List<Assignment> assignments, String suffix)
            throws SQLException {
        String sql =
                "UPDATE %s SET %s%s WHERE %s = ? AND %s"
                        .formatted(
                                table.table(),
                                setClause(assignments, column -> "?"),
                                suffix,
                                table.id().sql(),
                                table.lacksNumber());
        try (PreparedStatement update = connection.prepareStatement(sql)) {
            for (Document row : rows) {
                int index = 1;
                for (Assignment each : assignments) {
                    each.column.type().bind(update, index++, each.value.apply(row));
                }
                table.id().type().bind(update, index, row.id());
                update.addBatch();
            }
            for (int count : update.executeBatch()) {
                if (count != Statement.SUCCESS_NO_INFO) {
                    requireCount(count, 1);
                }
            }
        }
    }

    private static String setClause(List<Assignment> assignments, UnaryOperator<String> value) {
        return assignments.stream()
                .map(each -> each.column.assignment(value.apply(each.column.sql())))
                .collect(Collectors.joining(", "));
    }

    private static void requireCount(int count, int wanted) throws SQLException {
        if (count != wanted) {
            throw new SQLException(
                    "the UPDATE changed %d rows instead of %s; check that the id is unique, and the table's triggers and policies"
                            .formatted(count, wanted == 1 ? "one" : wanted),
                    "27000");
        }
    }

    /** What follows the table's name in one UPDATE of several rows; null if there can be none. */
    private @Nullable String hint(Connection connection) throws SQLException {
        return switch (database.product()) {
            case "PostgreSQL" -> "";
            case "MySQL", "MariaDB" -> {
                String known = indexHint;
                if (known == null) {
                    known = findIndexHint(connection);
                    indexHint = known;
                }
                yield known;
            }
            default -> null;
        };
    }

    /** The server lists the primary key first, and then the unique indexes. */
    private @Nullable String findIndexHint(Connection connection) throws SQLException {
        TableName id = TableName.parse(table.id().sql());
        if (id == null) {
            return null;
        }
        try (Statement query = connection.createStatement();
                ResultSet part = query.executeQuery("SHOW INDEX FROM " + table.table())) {
            while (part.next()) {
                if (part.getInt("Seq_in_index") == 1
                        && id.name().equalsIgnoreCase(part.getString("Column_name"))
                        && isUsable(part)) {
                    return " FORCE INDEX (`" + part.getString("Key_name").replace("`", "``") + "`)";
                }
            }
        } catch (SQLException e) {
            if (!database.isUnsupported(e)) {
                throw e;
            }
        }
        return null;
    }

    /** Each product has its own column for a hidden index, and old versions have none. */
    private static boolean isUsable(ResultSet part) throws SQLException {
        for (int i = 1; i <= part.getMetaData().getColumnCount(); i++) {
            String property = part.getMetaData().getColumnLabel(i) + '=' + part.getString(i);
            if (property.matches("(?i)Visible=NO|Ignored=YES|Index_type=FULLTEXT")) {
                return false;
            }
        }
        return true;
    }
}
