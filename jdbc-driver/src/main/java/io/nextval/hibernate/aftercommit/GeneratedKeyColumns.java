package io.nextval.hibernate.aftercommit;

import io.nextval.hibernate.cluster.SchemaAction;
import io.nextval.hibernate.mapping.MappedKey;
import io.nextval.numbering.sql.columns.TableDescription;

import org.hibernate.boot.Metadata;
import org.hibernate.boot.model.relational.internal.SqlStringGenerationContextImpl;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.H2Dialect;
import org.hibernate.dialect.MySQLDialect;
import org.hibernate.dialect.OracleDialect;
import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.dialect.SQLServerDialect;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.engine.jdbc.connections.spi.JdbcConnectionAccess;
import org.hibernate.engine.jdbc.spi.JdbcServices;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Property;
import org.hibernate.mapping.Table;
import org.hibernate.mapping.UnionSubclass;
import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Adds the column {@code nextval_key} to the tables that Hibernate creates, unless an attribute
 * maps it. So an application whose schema is generated needs no {@code nextval attach}. Used while
 * the session factory is built.
 *
 * <p>It never extends a table that exists. The column's default would give a key to each row there,
 * although the row may have drawn its number without one.
 */
public final class GeneratedKeyColumns {
    private final Metadata metadata;
    private final Map<String, Object> settings;
    private final JdbcServices jdbc;

    public GeneratedKeyColumns(Metadata metadata, SessionFactoryImplementor factory) {
        this.metadata = metadata;
        this.settings =
                factory.getServiceRegistry()
                        .requireService(ConfigurationService.class)
                        .getSettings();
        this.jdbc = factory.getServiceRegistry().requireService(JdbcServices.class);
    }

    /** Adds the key column to each table that has the number's column. */
    public void add(MappedKey key, Property number) {
        if (SchemaAction.of(settings) != SchemaAction.CREATE
                || !key.name().equals(TableDescription.DEFAULT_KEY)) {
            return;
        }
        List<Table> tables = new ArrayList<>(List.of(number.getValue().getTable()));
        key.entity().getSubclasses().stream()
                .filter(UnionSubclass.class::isInstance)
                .forEach(each -> tables.add(each.getTable()));
        tables.removeIf(table -> !table.isPhysicalTable() || key.isIn(table));
        String definition = tables.isEmpty() ? null : definition(product());
        if (definition == null) {
            return;
        }
        for (Table table : tables) {
            if (!SchemaAction.inspects(settings) || isMissing(table)) {
                Column column = new Column(key.name());
                column.setValue(number.getValue()); // Hibernate needs one, but uses the definition
                column.setSqlType(definition);
                table.addColumn(column);
            }
        }
    }

    /** Returns null for a database whose function for UUIDs is unknown. */
    private static @Nullable String definition(String product) {
        return switch (product) {
            case "H2" -> "uuid default random_uuid() unique";
            case "PostgreSQL" -> "uuid default gen_random_uuid() unique";
            case "MySQL", "MariaDB" -> "char(36) default (uuid()) unique";
            case "Microsoft SQL Server" -> "uniqueidentifier default newid() unique";
            case "Oracle" -> "raw(16) default sys_guid() unique";
            case "SQLite" -> "char(32) default (lower(hex(randomblob(16)))) unique";
            default -> null;
        };
    }

    /** Asks the database if it can, because tests often keep the dialect of another one. */
    private String product() {
        JdbcConnectionAccess access = jdbc.getBootstrapJdbcConnectionAccess();
        try {
            Connection connection = access.obtainConnection();
            try {
                return connection.getMetaData().getDatabaseProductName();
            } finally {
                access.releaseConnection(connection);
            }
        } catch (SQLException | UnsupportedOperationException e) {
            return productOf(jdbc.getDialect());
        }
    }

    private static String productOf(Dialect dialect) {
        if (dialect instanceof H2Dialect) {
            return "H2";
        } else if (dialect instanceof PostgreSQLDialect) {
            return "PostgreSQL";
        } else if (dialect instanceof MySQLDialect) {
            return "MySQL";
        } else if (dialect instanceof SQLServerDialect) {
            return "Microsoft SQL Server";
        } else if (dialect instanceof OracleDialect) {
            return "Oracle";
        }
        // This dialect is in a library of its own.
        return dialect.getClass().getSimpleName().equals("SQLiteDialect") ? "SQLite" : "";
    }

    /** Any other error than the database's word that there is no such table counts as false. */
    private boolean isMissing(Table table) {
        String name =
                table.getQualifiedName(
                        SqlStringGenerationContextImpl.fromConfigurationMap(
                                jdbc.getJdbcEnvironment(), metadata.getDatabase(), settings));
        JdbcConnectionAccess access = jdbc.getBootstrapJdbcConnectionAccess();
        try {
            Connection connection = access.obtainConnection();
            try (Statement statement = connection.createStatement()) {
                statement.execute("SELECT 1 FROM " + name + " WHERE 1 = 0");
                return false;
            } finally {
                try {
                    if (!connection.getAutoCommit()) {
                        connection.rollback();
                    }
                } finally {
                    access.releaseConnection(connection);
                }
            }
        } catch (SQLException e) {
            return String.valueOf(e.getSQLState()).matches("42P01|42S0[234]|S0002|3F000|90079")
                    || String.valueOf(e.getMessage()).matches("(?s).*(no such table|ORA-00942).*");
        }
    }
}
