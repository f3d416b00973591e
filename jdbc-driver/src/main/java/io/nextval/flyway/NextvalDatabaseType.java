package io.nextval.flyway;

import io.nextval.jdbc.NextvalDriver;

import org.flywaydb.core.api.ResourceProvider;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.base.BaseDatabaseType;
import org.flywaydb.core.internal.database.base.Database;
import org.flywaydb.core.internal.jdbc.JdbcConnectionFactory;
import org.flywaydb.core.internal.jdbc.StatementInterceptor;
import org.flywaydb.core.internal.parser.Parser;
import org.flywaydb.core.internal.parser.ParsingContext;

import java.sql.Connection;
import java.sql.Types;

/**
 * Names the driver of Nextval's URLs to Flyway, and is no database itself: once connected, Flyway
 * asks the connection for its database type, and a wrapping connection reports that of its
 * database. Made and called by Flyway alone.
 */
public final class NextvalDatabaseType extends BaseDatabaseType {
    private static final String NAME = "Nextval";

    /** Called by Flyway. */
    public NextvalDatabaseType() {}

    @Override
    public String getName() {
        return NAME;
    }

    @Override
    public boolean handlesJDBCUrl(String url) {
        return url.startsWith("jdbc:nextval:");
    }

    @Override
    public String getDriverClass(String url, ClassLoader classLoader) {
        return NextvalDriver.class.getName();
    }

    @Override
    public boolean handlesDatabaseProductNameAndVersion(
            String product, String version, Connection connection) {
        return false;
    }

    @Override
    public int getNullType() {
        return Types.NULL;
    }

    @Override
    public Database<?> createDatabase(
            Configuration configuration,
            JdbcConnectionFactory connections,
            StatementInterceptor interceptor) {
        throw notADatabase();
    }

    @Override
    public Parser createParser(
            Configuration configuration, ResourceProvider resources, ParsingContext context) {
        throw notADatabase();
    }

    private static IllegalStateException notADatabase() {
        return new IllegalStateException(
                "this database type only provides the driver; Flyway must use the type"
                        + " of the wrapped database");
    }
}
