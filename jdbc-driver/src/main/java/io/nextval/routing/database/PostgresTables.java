package io.nextval.routing.database;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.routing.text.NameResolver;
import io.nextval.routing.text.NameText;
import io.nextval.routing.text.SqlText;
import io.nextval.routing.text.Tables;
import io.nextval.routing.text.Vendor;
import io.nextval.routing.url.GlobalName;
import io.nextval.routing.url.ListedNames;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;

/** Looks up tables and their sequences in PostgreSQL's catalog. */
public final class PostgresTables implements Tables {
    /** PostgreSQL's limit of 63 bytes for a name, minus {@code _} and {@code _seq}. */
    private static final int PARTS_MAX = 58;

    private final Connection database;
    private final ListedNames listed;

    public PostgresTables(Connection database, ListedNames listed) {
        this.database = database;
        this.listed = listed;
    }

    /**
     * Falls back to the default name {@code table_column_seq} if only that name is listed. The
     * local sequence may have been dropped or renamed when the cluster took over.
     */
    @Override
    public @Nullable String sequenceOf(String table, String column) throws SQLException {
        String sql = "SELECT pg_catalog.pg_get_serial_sequence(?, ?)";
        String sequence = Jdbc.first(database, sql, row -> row.getString(1), table, column);
        boolean global =
                sequence != null
                        && NameResolver.of(sequence, Vendor.POSTGRESQL, Vendor.POSTGRESQL, listed)
                                        .sequence()
                                != null;
        String usual = global ? null : usual(table, column);
        return usual == null ? sequence : usual;
    }

    @Override
    public boolean isTable(String name) throws SQLException {
        return Jdbc.hasRow(
                database,
                "SELECT 1 FROM pg_catalog.pg_class"
                        + " WHERE oid = pg_catalog.to_regclass(?) AND relkind <> 'S'",
                name);
    }

    private @Nullable String usual(String table, String column) {
        SqlText.Name name = NameText.read(table, Vendor.POSTGRESQL);
        if (name == null) {
            return null;
        }
        int ofTable = name.name().length();
        int ofColumn = column.length();
        while (ofTable + ofColumn > PARTS_MAX) {
            if (ofTable > ofColumn) {
                ofTable--;
            } else {
                ofColumn--;
            }
        }
        String usual =
                name.name().substring(0, ofTable) + '_' + column.substring(0, ofColumn) + "_seq";
        GlobalName sequence = listed.find(name.qualifier(), usual);
        return sequence == null ? null : sequence.quoted();
    }
}
