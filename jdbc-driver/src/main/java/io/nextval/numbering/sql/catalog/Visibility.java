package io.nextval.numbering.sql.catalog;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.numbering.sql.columns.TableName;
import io.nextval.numbering.sql.database.Database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Tells whether a view or a policy may stand between the queries and a table's rows. Stateless. */
public final class Visibility {
    private static final String POSTGRES =
            "SELECT relkind NOT IN ('r', 'p') OR row_security_active(oid) FROM pg_class WHERE oid = to_regclass(?)";

    private Visibility() {}

    /** True unless the catalog shows the opposite. Oracle and SQL Server have hidden policies. */
    public static boolean mayHideRows(Database database, String table) throws SQLException {
        TableName name = TableName.parse(table);
        if (name == null) {
            return true;
        }
        try {
            return database.isPostgres()
                    ? database.onPrimary(connection -> isFiltered(connection, name))
                    : !database.product().matches("MySQL|MariaDB|H2|SQLite")
                            || !database.onPrimary(connection -> isBaseTable(connection, name));
        } catch (SQLException e) {
            if (!database.isUnsupported(e)) {
                throw e;
            }
            return true;
        }
    }

    private static boolean isFiltered(Connection connection, TableName name) throws SQLException {
        return Jdbc.query(
                connection, POSTGRES, row -> !row.next() || row.getBoolean(1), name.sql());
    }

    /** Only if everything of that name is a table. */
    private static boolean isBaseTable(Connection connection, TableName table) throws SQLException {
        String name = table.name();
        Set<String> types = new HashSet<>();
        for (String spelling :
                new HashSet<>(
                        List.of(
                                name,
                                name.toUpperCase(Locale.ROOT),
                                name.toLowerCase(Locale.ROOT)))) {
            try (ResultSet row = connection.getMetaData().getTables(null, null, spelling, null)) {
                while (row.next()) {
                    if (name.equalsIgnoreCase(row.getString("TABLE_NAME"))) {
                        types.add(row.getString("TABLE_TYPE"));
                    }
                }
            }
        }
        return !types.isEmpty() && Set.of("TABLE", "BASE TABLE").containsAll(types);
    }
}
