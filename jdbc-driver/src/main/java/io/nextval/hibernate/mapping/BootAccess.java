package io.nextval.hibernate.mapping;

import org.hibernate.boot.model.relational.QualifiedTableName;
import org.hibernate.boot.model.relational.SqlStringGenerationContext;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.engine.jdbc.connections.spi.JdbcConnectionAccess;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.mapping.Table;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.stream.Stream;

/** Reads from the entities' database while a factory is built. */
public final class BootAccess {
    /** Work that only reads. */
    public interface Reading<T> {
        T from(Connection connection) throws SQLException;
    }

    private BootAccess() {}

    /** Returns whether the settings let Hibernate connect during its start. */
    public static boolean isAllowed(SessionFactoryImplementor factory) {
        Map<String, Object> settings =
                factory.getServiceRegistry()
                        .requireService(ConfigurationService.class)
                        .getSettings();
        return Stream.of(
                        "hibernate.boot.allow_jdbc_metadata_access",
                        "hibernate.temp.use_jdbc_metadata_defaults")
                .noneMatch(each -> "false".equalsIgnoreCase(String.valueOf(settings.get(each))));
    }

    /** Returns a table's name with the default catalog and schema of the settings. */
    public static QualifiedTableName nameOf(Table table, SessionFactoryImplementor factory) {
        SqlStringGenerationContext defaults = factory.getSqlStringGenerationContext();
        QualifiedTableName name = table.getQualifiedTableName();
        return new QualifiedTableName(
                defaults.catalogWithDefault(name.getCatalogName()),
                defaults.schemaWithDefault(name.getSchemaName()),
                name.getTableName());
    }

    /** Reads with a connection of its own, and leaves no transaction open. */
    public static <T> T read(SessionFactoryImplementor factory, Reading<T> reading)
            throws SQLException {
        JdbcConnectionAccess access = factory.getJdbcServices().getBootstrapJdbcConnectionAccess();
        Connection connection = access.obtainConnection();
        try {
            return reading.from(connection);
        } finally {
            try {
                if (!connection.getAutoCommit()) {
                    connection.rollback();
                }
            } finally {
                access.releaseConnection(connection);
            }
        }
    }
}
