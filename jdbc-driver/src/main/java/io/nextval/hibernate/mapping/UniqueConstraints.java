package io.nextval.hibernate.mapping;

import static java.util.Objects.requireNonNull;

import org.hibernate.boot.model.naming.Identifier;
import org.hibernate.boot.model.relational.QualifiedTableName;
import org.hibernate.engine.jdbc.env.spi.IdentifierHelper;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Table;
import org.hibernate.mapping.Value;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Looks for a unique constraint on a document's number or on its key: in the mapping, and then in
 * the database, where a migration may have added one that the mapping does not declare.
 */
final class UniqueConstraints {
    private UniqueConstraints() {}

    /** Returns true only if the database has shown that there is none. */
    static boolean areMissing(MappedAttribute attribute, SessionFactoryImplementor factory) {
        PersistentClass entity = requireNonNull(attribute.entity());
        List<Value> values =
                Stream.of(attribute.name(), attribute.definition().key())
                        .map(name -> entity.getProperty(name).getValue())
                        .filter(value -> !value.hasFormula())
                        .toList();
        if (values.stream().anyMatch(UniqueConstraints::isDeclared)) {
            return false;
        } else if (!BootAccess.isAllowed(factory) || EntitySessions.hasDatabasePerTenant(factory)) {
            Advice.unseenConstraints(
                    attribute.definition(), "the start has no access to the table");
            return false;
        }
        try {
            return BootAccess.read(
                    factory,
                    connection -> {
                        for (Value value : values) {
                            if (isIndexed(connection, value, factory)) {
                                return false;
                            }
                        }
                        return true;
                    });
        } catch (SQLException | RuntimeException e) {
            Advice.unseenConstraints(attribute.definition(), String.valueOf(e.getMessage()));
            return false;
        }
    }

    private static boolean isDeclared(Value value) {
        Table table = value.getTable();
        return value.getColumns().stream()
                .anyMatch(
                        column ->
                                column.isUnique()
                                        || (table.getPrimaryKey() != null
                                                && table.getPrimaryKey().containsColumn(column))
                                        || table.getUniqueKeys().values().stream()
                                                .anyMatch(key -> key.containsColumn(column)));
    }

    /** An index on an expression has that expression in place of a column's name. */
    private static boolean isIndexed(
            Connection connection, Value value, SessionFactoryImplementor factory)
            throws SQLException {
        IdentifierHelper names =
                factory.getJdbcServices().getJdbcEnvironment().getIdentifierHelper();
        QualifiedTableName table = BootAccess.nameOf(value.getTable(), factory);
        Identifier schema = table.getSchemaName();
        Identifier catalog = table.getCatalogName();
        DatabaseMetaData database = connection.getMetaData();
        boolean hasIndex = false;
        try (ResultSet rows =
                database.getIndexInfo(
                        catalog == null
                                ? connection.getCatalog()
                                : names.toMetaDataCatalogName(catalog),
                        schema == null
                                ? connection.getSchema()
                                : names.toMetaDataSchemaName(schema),
                        names.toMetaDataObjectName(table.getTableName()),
                        true,
                        true)) {
            while (rows.next()) {
                String indexed = rows.getString("COLUMN_NAME");
                hasIndex |= indexed != null;
                for (Column column : value.getColumns()) {
                    if (indexed != null && mentions(indexed, column.getName())) {
                        return true;
                    }
                }
            }
        }
        if (!hasIndex) {
            throw new SQLException("the database shows no primary key of " + table);
        }
        return false;
    }

    private static boolean mentions(String expression, String column) {
        return Pattern.compile("(?iU)(?<!\\w)" + Pattern.quote(column) + "(?!\\w)")
                .matcher(expression)
                .find();
    }
}
