package io.nextval.server.cli.ids;

import io.nextval.rules.SqlQuotes;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

/**
 * A column of a PostgreSQL database. All names are as stored, without quotes.
 *
 * @param type in lower case; that of a domain of numbers is its base type
 * @param defaultSql its default; null if it has none
 */
public record LocalColumn(
        String schema,
        String table,
        String name,
        String type,
        boolean isIdentity,
        @Nullable String defaultSql) {

    public boolean isInteger() {
        return type.matches("smallint|integer|bigint|numeric(\\(\\d+,0\\))?");
    }

    public ColumnRange range() {
        return ColumnRange.of(toString(), type);
    }

    /** The table with its schema, quoted. */
    public String tableSql() {
        return SqlQuotes.identifier(schema) + '.' + SqlQuotes.identifier(table);
    }

    /** The name, quoted. */
    public String sql() {
        return SqlQuotes.identifier(name);
    }

    /** The column as an id file names it. */
    @Override
    public String toString() {
        return new QualifiedName(schema, table).toSql()
                + '.'
                + new QualifiedName(null, name).toSql();
    }
}
